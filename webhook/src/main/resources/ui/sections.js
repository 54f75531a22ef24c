// The parts of a plan, from its JSON. One that has nothing to say is left out.
import { badge, diff, element, list, signed } from "./elements.js";
import { loser, Matrix } from "./matrix.js";

/** Of a reference to an object, or of a whole one. */
function nameOf({ kind, metadata, namespace = metadata?.namespace, name = metadata?.name }) {
  return `${kind} ${namespace ? `${namespace}/` : ""}${name}`;
}

const section = (title, ...content) => element("section", { "aria-label": title }, element("h2", {}, title), ...content);
const listed = (title, items, item) => items.length > 0 && section(title, list(items, item));
const note = (text) => element("p", { class: "muted" }, text);
const write = (each) => diff(`${each.action} ${each.path ?? nameOf(each.object)}`, each.diff);

function problem(found, showLine) {
  const place = found.file ? `${found.file}:${found.line}` : found.line && element("button", { click: () => showLine(found.line) }, `line ${found.line}`);
  return [badge(found.severity), ` ${nameOf(found.object)} `, place, element("p", {}, found.path && `${found.path}: `, found.message), note(found.fix)];
}

function config({ config: name, objects, files, statuses, omitted }) {
  const left = omitted.objects + omitted.files + omitted.statuses;
  const all = [...objects, ...files, ...statuses];
  return [element("h3", {}, name), all.length ? list(all, write) : !left && note("As before."), left && note(`${left} more are not shown.`)];
}

function set({ config: name, objects = [], unknown, approval }) {
  return [
    element("h3", {}, name),
    unknown && note(`Not known: ${unknown}`),
    list(objects, (row) => [`${row.action} ${nameOf(row.object)}`, row.reason && note(`${row.reason}: ${row.message}`)]),
    approval && element("pre", {}, `${approval.message}; to approve:\n${approval.command}`),
  ];
}

function boundary({ namespace, waitsFor, claims, losses, objects }) {
  return [
    element("h3", {}, namespace),
    ...waitsFor.map((what) => note(`Waits: ${what}`)),
    ...claims.map((claim) => note(`${claim.tenant} is ${claim.reason}: ${claim.message}`)),
    ...losses.map((loss) => element("p", { class: "lose" }, `${nameOf(loss.object)} loses ${loss.loses}`)),
    list(objects, (each) => [`${each.action} ${nameOf(each.object)}`, element("pre", {}, each.facts.map(signed))]),
  ];
}

/** @param showLine leads to a line of the documents */
export function sections({ problems, targets, objects, rendered, writes = [], prunes = [], tenants = [] }, showLine) {
  const losers = targets.flatMap((target) => target.rejected.map((lost) => ({ target, lost })));
  const isBusy = (each) => each.unknown || each.objects.length;
  return [
    listed("Problems", problems, (found) => problem(found, showLine)),
    targets.length > 0 && section("Targets", new Matrix(targets).elements()),
    listed("Prunes", prunes.filter(isBusy), set),
    listed("Rendered", rendered, config),
    listed("Applied", writes.filter(isBusy), set),
    listed("Tenant boundaries", tenants, boundary),
    listed("Your objects", objects, write),
    listed("Losers", losers, ({ target, lost }) => [`On ${target.target}, `, ...loser(target, lost)]),
  ].filter(Boolean);
}
