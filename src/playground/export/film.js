// @ts-check
// Draws the frames that film.rs recorded. The player starts with this script.
"use strict";

/**
 * @typedef {[string, string[], string, number[]]} SvgNode
 * @typedef {[points: number[][], name: number[]]} Movement
 * @typedef {{ parts: [number, string, number | null][], moves: [string, Movement][] }} Delta
 * @typedef {[item: string, first: number, last: number, corners: [number, number][]]} Target
 * @typedef {{ size: [number, number], class: string, views: string[], namesHeight: number, nodes: SvgNode[], deltas: Delta[], targets: Target[] }} Layout
 */

/**
 * Gives an element attributes and children.
 * @template {Element} E
 * @param {E} element
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} [children]
 */
function fill(element, attributes, children = []) {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/** @type {(name: string, attributes: Record<string, string>, children?: (Node | string)[]) => SVGElement} */
const svgElement = (name, attributes, children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);

/** @type {(partName: string) => boolean} */
const isEvent = (partName) => partName.includes("event-");

/** @type {(layout: Layout) => Layout} */
// oxlint-disable-next-line no-unused-vars
const withoutEvents = (layout) => ({
  ...layout,
  deltas: layout.deltas.map(({ parts, moves }) => ({ parts: parts.filter(([, name]) => !isEvent(name)), moves })),
});

/**
 * Creates a drawing. `show(frame, fraction)` draws a frame, with its moving parts at a fraction of
 * their way. The later events of a diagram are faint.
 * @param {Layout} layout
 */
// oxlint-disable-next-line no-unused-vars
function createStage({ size: [width, height], class: classes, nodes, deltas }) {
  const TAIL_LAYER = 1;
  const ARROW_LAYER = 2;
  const MOVING_LAYER = 3;
  const createLayers = () => Array.from({ length: MOVING_LAYER + 1 }, () => svgElement("g", {}));
  const [layers, laterLayers] = [createLayers(), createLayers()];
  /** Later events fade in groups, so that their labels still cover their dots. */
  const faint = (/** @type {SVGElement[]} */ grouped) => svgElement("g", { class: "later-events" }, grouped);
  const [lines, bars, ...marks] = layers;
  const stacked = [lines, faint(laterLayers.slice(0, ARROW_LAYER)), bars, faint(laterLayers.slice(ARROW_LAYER)), ...marks];
  // The inner element clips what scrolls out of the drawing.
  const clip = svgElement("svg", { width: `${width}`, height: `${height}` }, stacked);
  const element = svgElement("svg", { class: classes, width: `${width}`, viewBox: `0 0 ${width} ${height}` }, [clip]);

  /** @type {(node: number) => SVGElement} */
  function draw(node) {
    const [name, attributes, text, children] = nodes[node];
    const drawn = svgElement(name, {}, [text, ...children.map(draw)]);
    for (let i = 0; i < attributes.length; i += 2) drawn.setAttribute(attributes[i], attributes[i + 1]);
    return drawn;
  }

  /**
   * The parts of a diagram that belong to a step, in the order of their frames and layers.
   * @type {{ frame: number, layer: number, drawn: SVGElement, replaces: string[] }[]}
   */
  const events = [];
  deltas.forEach((delta, frame) => {
    for (const [layer, name, node] of delta.parts) {
      if (node === null || !isEvent(name)) continue;
      const drawn = laterLayers[layer].appendChild(draw(node));
      const removed = delta.parts.filter(([other, , added]) => layer > ARROW_LAYER && other === layer && added === null);
      events.push({ frame, layer, drawn, replaces: removed.map(([, label]) => `${layer} ${label}`) });
    }
  });

  /** @type {Map<string, { layer: number, name: string, node: number, frame: number }>} */
  const parts = new Map();
  /** @type {Map<string, Movement>} */
  const moves = new Map();
  /** @type {Map<string, { node: number, drawn: SVGElement }>} */
  const shown = new Map();
  let applied = -1;

  /** @param {number} frame */
  function applyDeltas(frame) {
    if (frame === applied) return;
    for (const event of events) if (applied < event.frame && event.frame <= frame) layers[event.layer].append(event.drawn);
    for (const event of events.toReversed()) if (frame < event.frame && event.frame <= applied) laterLayers[event.layer].prepend(event.drawn);
    if (frame < applied) {
      parts.clear();
      applied = -1;
    }
    while (applied < frame) {
      const delta = deltas[++applied];
      for (const [layer, name, node] of delta.parts) {
        if (node === null) parts.delete(`${layer} ${name}`);
        else if (!isEvent(name)) parts.set(`${layer} ${name}`, { layer, name, node, frame: applied });
      }
      for (const [name, way] of delta.moves) moves.set(name, way);
    }
    // The faint result of an operation would show through the label that it replaces.
    for (const { drawn, replaces } of events) drawn.toggleAttribute("hidden", replaces.some((key) => parts.has(key)));
  }

  /** @type {(frame: number, fraction: number) => void} */
  function show(frame, fraction) {
    applyDeltas(frame);
    for (const [key, { node, drawn }] of shown) {
      if (parts.get(key)?.node === node) continue;
      drawn.remove();
      shown.delete(key);
    }
    for (const [key, { layer, name, node, frame: since }] of parts) {
      const nextEvent = () => events.find((event) => event.layer === layer && since <= event.frame && event.frame <= frame)?.drawn ?? null;
      const drawn = shown.get(key)?.drawn ?? layers[layer].insertBefore(draw(node), nextEvent());
      if (!shown.has(key)) drawn.dataset.part = name;
      shown.set(key, { node, drawn });
      const move = (layer === MOVING_LAYER || layer === TAIL_LAYER) && moves.get(name);
      if (!move) continue;
      const [[start, end, sender], [namedFrom, namedUntil]] = move;
      const at = start.map((tenths, axis) => ((tenths + (end[axis] - tenths) * fraction) / 10).toFixed(1)).join(" ");
      if (layer === TAIL_LAYER) {
        drawn.setAttribute("d", `M${sender[0] / 10} ${sender[1] / 10}L${at}`);
      } else {
        drawn.setAttribute("transform", `translate(${at})`);
        drawn.toggleAttribute("data-unnamed", 100 * fraction < namedFrom || 100 * fraction > namedUntil);
      }
    }
  }

  /** Returns the elements that show the latest event. */
  function current() {
    const past = events.filter(({ frame, layer }) => frame <= applied && layer >= ARROW_LAYER);
    if (events.length > 0) return past.filter(({ frame }) => frame === past.at(-1)?.frame).map(({ drawn }) => drawn);
    // Nodes are numbered as they first appear, so the leaf with the highest number is the newest.
    let newest = { node: -1, drawn: /** @type {Element} */ (element) };
    /** @type {(node: number, drawn: Element) => void} */
    function visit(node, drawn) {
      const [name, , , children] = nodes[node];
      if (name === "g") children.forEach((child, index) => visit(child, drawn.children[index]));
      else if (node > newest.node && !["title", "defs"].includes(name)) newest = { node, drawn };
    }
    for (const { node, drawn } of shown.values()) visit(node, drawn);
    return applied > 0 ? [newest.drawn] : [];
  }

  return { element, show, current };
}
