// Where the things of the space-time diagram lie on its canvas, as the canvas itself says.

import { showView } from "./frame.mjs";
import { until } from "./support.mjs";

export const caption = (page) => page.locator("#diagram-caption").innerText();
export const fact = (page, name) => page.locator(".diagram-drawing").getAttribute(`data-${name}`);

/** How many events the diagram says that it shows. */
export const events = async (page) => {
  const label = await page.locator(".diagram-drawing").getAttribute("aria-label");
  return Number(/(\d+) (?:events?|个事件)/.exec(label)[1]);
};

/** The point of a step on a row, from the attributes that the canvas carries. */
export function point(page, step, row) {
  return page.locator(".diagram-drawing").evaluate(
    (canvas, [step, row]) => {
      const { origin, unit, top, row: high } = canvas.dataset;
      const box = canvas.getBoundingClientRect();
      const [x, y] = [Number(origin) + step * Number(unit), Number(top) + row * Number(high)];
      return { x: box.left + x, y: box.top + y };
    },
    [step, row],
  );
}

/** The point of a step's event, on whichever row it is: the pointer looks for it. */
export async function placeOf(page, step) {
  const rows = await page.locator(".process").count();
  for (let row = 0; row < rows; row += 1) {
    const at = await point(page, step, row);
    await page.mouse.move(at.x, at.y);
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))));
    const caption = await page.locator("#diagram-caption").innerText();
    if (new RegExp(`\\b${step}\\b`).exec(caption.split(/[:：]/)[0])) return at;
  }
  throw new Error(`step ${step} lies on no row`);
}

/** Whether a step is in view. */
export async function isInView(page, step) {
  const box = await page.locator(".diagram-drawing").boundingBox();
  const { x } = await point(page, step, 0);
  return x > box.x && x < box.x + box.width;
}

/** Waits until these steps are in view. */
export async function inView(page, ...steps) {
  for (const end of steps) await until(() => isInView(page, end), `step ${end} to be in view`);
}

/** Returns the points of the events that the labelled diagram draws, by step. */
export async function nodes(page) {
  const box = await page.locator(".diagram-drawing").boundingBox();
  const all = (await fact(page, "nodes")).split(" ").map((node) => node.split(":").map(Number));
  return new Map(all.map(([step, x, y]) => [step, { x: box.x + x, y: box.y + y }]));
}

/** Opens a run with every step in its diagram. */
export async function opened(open, hash, least, options = {}) {
  const page = await labelled(open, hash, least, options);
  const all = page.locator(".diagram").getByRole("button", { name: /^(Show all|显示全部)$/ });
  if (await all.count()) await all.click();
  await until(async () => (await fact(page, "nodes")) === "", "every step");
  return page;
}

/** Opens a run and waits until its diagram has all events. */
export async function labelled(open, hash, least, options = {}) {
  const page = await open(hash, options);
  await page.locator(".place").first().waitFor();
  if (options.touch) await showView(page, options.language === "zh-CN" ? "时空图" : "Diagram");
  await until(async () => (await events(page)) >= least, `${least} events`);
  await until(async () => (await fact(page, "unit")) !== null, "the first frame");
  return page;
}
