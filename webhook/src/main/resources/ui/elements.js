// Elements are built, never parsed: whatever an object says stays text.

const AT_ONCE = 50;

/** An attribute whose value is a function is a listener. */
export function element(tag, attributes = {}, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") made.addEventListener(name, value);
    else made.setAttribute(name, value);
  }
  children.flat().filter(Boolean).forEach((child) => made.append(child));
  return made;
}

export const badge = (word) => element("span", { class: `badge ${word}` }, word);

/** A list of any length, of which only the first are built until more are asked for. */
export function list(items, item) {
  const shown = element("ul");
  const more = element("button", { click: () => extend().focus() });
  function extend() {
    const next = items.slice(shown.children.length, shown.children.length + AT_ONCE).map((each) => element("li", { tabindex: -1 }, item(each)));
    shown.append(...next);
    more.hidden = shown.children.length === items.length;
    more.textContent = `Show more (${items.length - shown.children.length} left)`;
    return next[0];
  }
  extend();
  return element("div", {}, shown, more);
}

/** A line that begins with + or -, in the colour of that. */
export function signed(line) {
  const kind = /^(\+\+\+|---|@@) /.test(line) ? "muted" : { "+": "gain", "-": "lose" }[line[0]];
  return element("span", { class: kind ?? "" }, line);
}

/** Its lines are built when it is first opened. */
export function diff(title, text) {
  const details = element("details", {}, element("summary", {}, title));
  details.addEventListener("toggle", () => details.append(element("pre", {}, text.trimEnd().split("\n").map(signed))), { once: true });
  return details;
}
