// Targets by components, as an ARIA grid of which only the cells in view exist.
import { badge, element, list } from "./elements.js";

const ROW = 32;
const COLUMN = 140;
const FIRST_COLUMN = 200;
const PAGE = 10;

/** The column of bindings that lack what it takes to compete for any component. */
const NO_COMPONENT = "(no component)";

const componentOf = (binding) => binding.uniqueName ?? NO_COMPONENT;

function outcome(target, component) {
  const isMeant = (binding) => componentOf(binding) === component;
  const before = target.before.find(isMeant);
  const winner = target.accepted.find(isMeant);
  const losers = target.rejected.filter(isMeant);
  let change = losers.length ? "rejected" : "";
  if (before && winner) change = before.release === winner.release ? "unchanged" : "switch";
  else if (before || winner) change = winner ? "gain" : "lose";
  return { before, winner, losers, change };
}

/** One binding that does not take effect, with what it lost to. */
export function loser(target, lost) {
  const winner = [...target.accepted, ...target.rejected].find((other) => other.binding === lost.by);
  return [`${lost.release} ${winner ? `loses to ${winner.release}` : "is rejected"}`, element("p", { class: "muted" }, `${lost.reason}: ${lost.rule}`)];
}

function reason(target, component) {
  const { before, winner, losers, change } = outcome(target, component);
  const without = losers.length ? "Nothing is deployed." : "Nothing is bound.";
  return [
    element("h3", {}, `${component} on ${target.target} `, change && badge(change)),
    element("p", {}, winner ? `${winner.release} wins with priority ${winner.priority}, by binding ${winner.binding}.` : without,
      before && change !== "unchanged" && ` Before: ${before.release}.`),
    list(losers, (lost) => loser(target, lost)),
  ];
}

/** By name; those that change anywhere first, so that they are in view. */
function components(targets) {
  const all = new Set();
  const changing = new Set();
  for (const { before, accepted, rejected } of targets) {
    const was = new Map(before.map((each) => [each.uniqueName, each.release]));
    for (const each of accepted) {
      (was.get(each.uniqueName) === each.release ? all : changing).add(each.uniqueName);
      was.delete(each.uniqueName);
    }
    was.forEach((_, lost) => changing.add(lost));
    rejected.forEach((each) => all.add(componentOf(each)));
  }
  return [...new Set([...[...changing].sort(), ...[...all].sort().sort((a, b) => (a === NO_COMPONENT) - (b === NO_COMPONENT))])];
}

/** The indexes that are in view, and the selected one, which a screen reader must not lose. */
function inView(offset, length, size, count, selected) {
  const first = Math.floor(offset / size);
  const near = Array.from({ length: Math.ceil(length / size) + 4 }, (_, i) => first - 2 + i);
  return [...new Set([...near, selected])].filter((index) => index >= 0 && index < count).sort((a, b) => a - b);
}

export class Matrix {
  #all;
  #targets;
  #components;
  #row = 0;
  #column = 0;
  #rows = element("div", { role: "rowgroup" });
  #reason = element("div", { id: "reason", "aria-live": "polite" });
  #grid = element("div", {
    role: "grid",
    tabindex: 0,
    "aria-label": "Targets by components; the arrow keys choose a cell",
    scroll: () => this.#draw(),
    keydown: (event) => this.#move(event),
  }, this.#rows);

  constructor(targets) {
    this.#all = targets;
    this.#components = components(targets);
    this.#filter("");
    new ResizeObserver(() => this.#draw()).observe(this.#grid);
  }

  elements() {
    const search = element("input", { type: "search", input: () => this.#filter(search.value) });
    return [element("label", {}, "Find a target ", search), this.#grid, this.#reason];
  }

  #filter(text) {
    this.#targets = this.#all.filter((each) => each.target.includes(text.trim()));
    this.#grid.setAttribute("aria-rowcount", this.#targets.length + 1);
    this.#grid.setAttribute("aria-colcount", this.#components.length + 1);
    this.#rows.style.height = `${(this.#targets.length + 1) * ROW}px`;
    this.#rows.style.width = `${FIRST_COLUMN + this.#components.length * COLUMN}px`;
    this.#grid.scrollTop = 0;
    this.#select(0, 0);
  }

  #move(event) {
    const far = event.ctrlKey ? Infinity : 0;
    const step = {
      ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1],
      PageUp: [-PAGE, 0], PageDown: [PAGE, 0], Home: [-far, -Infinity], End: [far, Infinity],
    }[event.key];
    if (step) {
      event.preventDefault();
      this.#select(this.#row + step[0], this.#column + step[1]);
      this.#rows.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
    }
  }

  #select(row, column) {
    this.#row = Math.min(Math.max(row, 0), this.#targets.length - 1);
    this.#column = Math.min(Math.max(column, 0), this.#components.length - 1);
    const isThere = this.#row >= 0 && this.#column >= 0;
    this.#reason.replaceChildren(...(isThere ? reason(this.#targets[this.#row], this.#components[this.#column]) : ["Nothing to show."]));
    this.#draw();
    this.#grid.setAttribute("aria-activedescendant", isThere ? `cell-${this.#row}-${this.#column}` : "");
  }

  #draw() {
    const { scrollLeft, scrollTop, clientWidth, clientHeight } = this.#grid;
    const columns = inView(scrollLeft, clientWidth, COLUMN, this.#components.length, this.#column);
    const heading = (role, name) => element("div", { role, title: name }, name);
    const line = (index, first, cell) => {
      const cells = columns.map((column) => {
        const placed = cell(column);
        placed.setAttribute("aria-colindex", column + 2);
        placed.style.left = `${FIRST_COLUMN + column * COLUMN}px`;
        return placed;
      });
      const placed = element("div", { role: "row", "aria-rowindex": index + 1 }, first, cells);
      placed.style.top = `${index * ROW}px`;
      return placed;
    };
    this.#rows.replaceChildren(
      line(0, heading("columnheader", "Target"), (column) => heading("columnheader", this.#components[column])),
      ...inView(scrollTop, clientHeight, ROW, this.#targets.length, this.#row)
        .map((row) => line(row + 1, heading("rowheader", this.#targets[row].target), (column) => this.#cell(row, column))));
  }

  #cell(row, column) {
    const { change } = outcome(this.#targets[row], this.#components[column]);
    return element("div", {
      role: "gridcell",
      id: `cell-${row}-${column}`,
      class: change,
      "aria-selected": row === this.#row && column === this.#column,
      click: () => this.#select(row, column),
    }, change);
  }
}
