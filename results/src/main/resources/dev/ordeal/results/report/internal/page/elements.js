/**
 * @param {string} id
 * @returns {HTMLElement}
 */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * Returns the parent of the element with an ID.
 * @param {string} id
 * @returns {HTMLElement}
 */
function parentOf(id) {
  return /** @type {HTMLElement} */ (byId(id).parentElement);
}

/** @typedef {Record<string, string | number | boolean>} Attributes */

/**
 * Sets an element's attributes and appends its children. Strings become text nodes, never markup.
 * @template {Element} T
 * @param {T} element
 * @param {Attributes} attributes
 * @param {(Node | string)[]} children
 * @returns {T}
 */
function filled(element, attributes, children) {
  Object.keys(attributes).forEach((name) => element.setAttribute(name, String(attributes[name])));
  children.forEach((child) =>
    element.append(child instanceof Node ? child : document.createTextNode(String(child))));
  return element;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes} attributes
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function html(tag, attributes, ...children) {
  return filled(document.createElement(tag), attributes, children);
}

/**
 * @param {keyof SVGElementTagNameMap} tag
 * @param {Attributes} attributes
 * @param {...(Node | string)} children
 * @returns {SVGElement}
 */
function svg(tag, attributes, ...children) {
  return filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

/**
 * Fills a description list with pairs of label and text, skipping empty texts.
 * @param {string} id
 * @param {string[][]} pairs
 */
function describe(id, pairs) {
  byId(id).replaceChildren(
    ...pairs.filter((pair) => pair[1]).flatMap((pair) => [html('dt', {}, pair[0]), html('dd', {}, pair[1])]));
}

/** A cache of the style sheet's colours, which is cleared whenever the timeline is drawn. */
const colours = new Map();

/**
 * Returns a colour of the style sheet.
 * @param {string} name
 * @returns {string}
 */
function colour(name) {
  if (!colours.has(name)) {
    colours.set(name, getComputedStyle(document.documentElement).getPropertyValue('--' + name).trim());
  }
  return colours.get(name);
}

/**
 * Adds an event listener. The event's name determines the type of the listener's argument.
 * @template {keyof HTMLElementEventMap} Type
 * @param {EventTarget} target
 * @param {Type} type
 * @param {(event: HTMLElementEventMap[Type]) => void} listener
 * @param {AddEventListenerOptions} [options]
 */
function on(target, type, listener, options) {
  target.addEventListener(type, /** @type {EventListener} */ (listener), options);
}
