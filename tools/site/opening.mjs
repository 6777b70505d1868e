// @ts-check
// Makes the animation that the home page shows until the app has loaded. It is the opening run as `bivalent export`
// draws it, without the figure's frame, and with the processes where the app will put them.

import { execFileSync } from "node:child_process";
import { commandPath } from "../build/command.mjs";
import { LANGUAGES } from "./case-tiles.mjs";

/** The run that the home page plays. */
export const OPENING_LINK = "#v1/attempts?n=3&crashes=stop.lost.lost.lost&values=odd-one-out&rule=all-but-one";

/** The poster is the still picture for reduced motion. Like the app's, it shows all messages in flight. */
const FIGURE = `${OPENING_LINK}&fig-view=network&fig-poster=0`;

/** The first frame lasts half a second. Most of it is skipped, so that the picture moves as soon as it appears. */
const HEAD_START_MS = 450;

/**
 * The places of three processes, in pixels.
 * @typedef {object} Triangle
 * @property {number} centre the x coordinate of the upper process
 * @property {number} top the y coordinate of the upper process
 * @property {number} base the distance between the lower processes
 * @property {number} bottom the y coordinate of the lower processes
 * @property {number} radius the radius of a process
 */

/**
 * The ways in which `StageViewport::new` arranges three processes on a card, each measured in a panel of the given height.
 * The last one whose media query matches the size of the image is shown, and scaled to fit. A phone has the narrow
 * export, whose lower labels are below the processes. tests/browser/first_paint.test.mjs compares the places with the app's.
 * @type {(Triangle & { media: string, height: number, isPhone?: boolean, hasShortLabels?: boolean })[]}
 */
const LAYOUTS = [
  { media: "all", height: 357, centre: 277, top: 43.5, base: 285, bottom: 290.5, radius: 25.7 },
  { media: "(max-aspect-ratio:31/20)", height: 456, centre: 320, top: 53.7, base: 309, bottom: 322.4, radius: 32.8 },
  { media: "(max-height:319px)", height: 296, centre: 280, top: 37.5, base: 326, bottom: 240.5, radius: 21.3 },
  { media: "(max-width:439px)", height: 268, centre: 175.5, top: 35.5, base: 234, bottom: 180.5, radius: 19.3, isPhone: true },
  {
    media: "(max-width:439px) and (max-height:226px)",
    height: 204, centre: 175.5, top: 32, base: 203, bottom: 158.5, radius: 18, isPhone: true, hasShortLabels: true,
  },
];

/** The second line of a label below a process, such as "values 1/2". */
const SECOND_LINE = /<text x="0\.0"[^>]*><tspan[^>]*>[^<]*<\/tspan><tspan>\d\/\d<\/tspan><\/text>/g;

/**
 * Runs `bivalent export` and returns the animated SVG.
 * @param {string[]} options
 */
function exportAnimation(...options) {
  return execFileSync(commandPath(), ["export", FIGURE, "--format", "animated-svg", ...options], { encoding: "utf8" });
}

/**
 * Returns the groups of the first match.
 * @param {RegExp} pattern
 * @param {string} svg
 */
function find(pattern, svg) {
  const match = pattern.exec(svg);
  if (!match) throw new Error(`The exported animation no longer contains ${pattern}`);
  return match.slice(1);
}

/**
 * Returns the child elements of an element.
 * @param {string} element
 */
function children(element) {
  const found = [];
  let [depth, start] = [0, 0];
  for (const { 0: tag, index } of element.matchAll(/<[^>]*>/g)) {
    const isClosing = tag.startsWith("</");
    if (!isClosing && ++depth === 2) start = index;
    if ((isClosing || tag.endsWith("/>")) && --depth === 1) found.push(element.slice(start, index + tag.length));
  }
  return found;
}

/**
 * Returns the parts of the network, each in the group that times it. Titles, verdicts, captions and the track are
 * left out: unlike those parts, they are not groups.
 * @param {string} element
 * @returns {string}
 */
function network(element) {
  const parts = children(element).map((child) => {
    if (child.startsWith("<g transform=")) return child;
    const timed = child.startsWith("<g class=") && network(child);
    return timed ? `${child.slice(0, child.indexOf(">") + 1)}${timed}</g>` : "";
  });
  return parts.join("");
}

/**
 * Returns the places of the processes in an export, by its first link and its first process.
 * @param {string} svg
 * @returns {Triangle}
 */
function triangle(svg) {
  const link = /translate\(0\.0 ([\d.]+)\)">(?:<g>)*<path d="M([\d.]+) ([\d.]+)L([\d.]+) ([\d.]+)"/;
  const [offset, centre, top, right, bottom] = find(link, svg).map(Number);
  const [radius] = find(/<circle r="([\d.]+)"[^>]* stroke-linejoin=/, svg).map(Number);
  return { centre, top: offset + top, base: 2 * (right - centre), bottom: offset + bottom, radius };
}

/**
 * Returns the network of an export with its processes moved to `to`. Processes and messages keep their shapes.
 * @param {string} svg
 * @param {Triangle} to
 */
function arrange(svg, to) {
  const from = triangle(svg);
  const [x, y, size] = [to.base / from.base, (to.bottom - to.top) / (from.bottom - from.top), to.radius / from.radius];
  const matrix = [x, 0, 0, y, to.centre - x * from.centre, to.top - y * from.top].map((number) => number.toFixed(3));
  // Processes and messages are the only groups that are moved sideways.
  const parts = network(svg).replaceAll(/translate\((?!0\.0 )[^)]*\)/g, `$& scale(${(size / x).toFixed(3)} ${(size / y).toFixed(3)})`);
  return `<g transform="matrix(${matrix.join(" ")})">${parts}</g>`;
}

/**
 * Returns the image for one language and theme. It has no size of its own, and stands still if its address ends in `#still`.
 * @param {string} language
 * @param {string} theme
 */
function image(language, theme) {
  const options = ["--lang", language, "--theme", theme];
  const [wide, narrow] = [exportAnimation(...options), exportAnimation(...options, "--narrow")];
  // A rule is named after its range of frames, so the rules of the two exports do not conflict.
  const timing = [wide, narrow].map((svg) => find(/<style>(.*)<\/style>/, svg)[0]);
  const choice = LAYOUTS.map(({ media }, index) => `@media ${media}{svg[class]{display:none}svg.layout-${index}{display:inline}}`);
  const start = `g[class]{animation-delay:-${HEAD_START_MS}ms}#still:target g{animation:none}`;
  const layouts = LAYOUTS.map((layout, index) => {
    const drawing = arrange(layout.isPhone ? narrow : wide, layout);
    const shown = layout.hasShortLabels ? drawing.replaceAll(SECOND_LINE, "") : drawing;
    // If a host's policy blocks the styles, only the first layout is shown.
    const display = index === 0 ? "inline" : "none";
    return `<svg class="layout-${index}" display="${display}" viewBox="0 0 ${2 * layout.centre} ${layout.height}" overflow="visible">${shown}</svg>`;
  });
  const root = `<svg xmlns="http://www.w3.org/2000/svg" id="still" lang="${language}" font-family="system-ui, sans-serif">`;
  return `${root}<style>${timing.join("")}${start}${choice.join("")}</style>${layouts.join("")}</svg>\n`;
}

/**
 * Returns a `<picture>` for each language and theme. They are lazy, so a browser downloads only the one that it shows.
 * @param {(svg: string) => string} save writes an image and returns its address
 */
export function openingImages(save) {
  /** @type {(language: string, theme: string) => string} */
  const picture = (language, theme) => {
    const address = save(image(language, theme));
    // A page's preference for reduced motion does not always reach the media queries inside its images.
    const still = `<source media="(prefers-reduced-motion: reduce)" srcset="${address}#still">`;
    return `<picture lang="${language}">${still}<img class="${theme}" loading="lazy" fetchpriority="high" alt="" src="${address}"></picture>`;
  };
  return LANGUAGES.flatMap((language) => [picture(language, "light"), picture(language, "dark")]).join("");
}
