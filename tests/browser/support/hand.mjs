// A sloppy hand. Its clicks slip, and its drags leave at an angle and miss their end, as a visitor's do.
// Each page has its own seeded sequence, so a test repeats exactly. BIVALENT_HAND chooses another seed.

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {{ x: number, y: number }} Point */

/** The longest slip in pixels. */
export const MAX_SLIP = 8;

/** The widest angle between the start of a drag and its goal. */
const MAX_ANGLE = Math.PI / 3;

const SEED = Number(process.env.BIVALENT_HAND ?? 1);

/** @type {WeakMap<Page, { state: number, tapped?: Point }>} */
const hands = new WeakMap();

function handOf(page) {
  if (!hands.has(page)) hands.set(page, { state: SEED });
  return hands.get(page);
}

/** Returns the page's next number from 0 up to 1. */
export function random(page) {
  const hand = handOf(page);
  hand.state = (Math.imul(hand.state + 0x9e3779b9, 1664525) + 1013904223) >>> 0;
  return hand.state / 2 ** 32;
}

/** Returns the point at this distance and angle from another. */
export const towards = ({ x, y }, distance, angle) => ({ x: x + distance * Math.cos(angle), y: y + distance * Math.sin(angle) });

/** Returns where a press at a point is released. Half of all slips are longer than 5 px. */
export const slipped = (page, at) => towards(at, MAX_SLIP * Math.sqrt(random(page)), 2 * Math.PI * random(page));

/** @param {Locator} target */
export async function centreOf(target) {
  const { x, y, width, height } = await target.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Returns the points of a drag after its first. */
function path(page, from, to) {
  const end = slipped(page, to);
  const [dx, dy] = [end.x - from.x, end.y - from.y];
  const askew = Math.atan2(dy, dx) + MAX_ANGLE * (2 * random(page) - 1);
  const part = (share) => ({ x: from.x + share * dx, y: from.y + share * dy });
  return [towards(from, Math.min(Math.hypot(dx, dy) / 4, 20), askew), part(0.5), part(0.75), end];
}

/** Presses the mouse at the first point, and releases it at the last. */
export async function mouseStroke(page, [first, ...rest]) {
  await page.mouse.move(first.x, first.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y);
  await page.mouse.up();
}

/** Puts a finger down at the first point, and lifts it at the last. It rests for `restMs` before it moves. */
export async function fingerStroke(page, [first, ...rest], restMs = 0) {
  const screen = await page.context().newCDPSession(page);
  const send = (type, touchPoints, timestamp) => screen.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp });

  // A test is faster than a visitor. Without a touch elsewhere, two taps on one spot would be a double tap.
  const hand = handOf(page);
  if (hand.tapped && Math.hypot(hand.tapped.x - first.x, hand.tapped.y - first.y) < 50) {
    await send("touchStart", [{ x: 1, y: 1 }]);
    await send("touchCancel", []);
  }
  hand.tapped = first;

  // The finger rests before it is lifted. After a fling, Chromium would take the next tap for stopping it.
  const timestamp = rest.length > 1 ? Date.now() / 1000 - 0.2 : undefined;
  await send("touchStart", [first], restMs > 0 ? (timestamp ?? Date.now() / 1000) - restMs / 1000 : timestamp);
  // Android sends this while the finger rests.
  const askForMenu = ({ x, y }) => document.elementFromPoint(x, y).dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, clientX: x, clientY: y }));
  if (restMs > 0) await page.evaluate(askForMenu, first);
  for (const at of rest) await send("touchMove", [at], timestamp);
  await send("touchEnd", []);
  await screen.detach();
}

export const clickAt = (page, at) => mouseStroke(page, [at, slipped(page, at)]);
export const tapAt = (page, at) => fingerStroke(page, [at, slipped(page, at)]);
export const drag = (page, from, to) => mouseStroke(page, [from, ...path(page, from, to)]);
export const swipe = (page, from, to) => fingerStroke(page, [from, ...path(page, from, to)]);

/**
 * Clicks an item. With `force`, it may be covered or in motion.
 * @param {Locator} target
 */
export async function click(target, { force = false } = {}) {
  await target.hover({ force });
  await clickAt(target.page(), await centreOf(target));
}

/** @param {Locator} target */
export async function tap(target) {
  await target.scrollIntoViewIfNeeded();
  // This waits until the item is at rest, enabled and uncovered.
  await target.click({ trial: true });
  await tapAt(target.page(), await centreOf(target));
}

/** Imitates Safari, where a pressed button takes no focus, and its nearest focusable ancestor does. */
export const focusAsSafari = (page) =>
  page.addInitScript(() => {
    addEventListener("mousedown", (event) => {
      const control = event.target.closest?.("button, input[type=checkbox]");
      if (!control || control.hasAttribute("tabindex") || event.defaultPrevented) return;

      event.preventDefault();
      const ancestor = control.parentElement.closest("[tabindex]");
      if (ancestor) ancestor.focus({ preventScroll: true });
      else document.activeElement?.blur();
    });
  });
