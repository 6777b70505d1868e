// Makes the moves of a challenge on its picture, with a mouse, a finger or the keyboard.

import { point } from "./diagram.mjs";
import { centreOf, click, drag, random, swipe, tap } from "./hand.mjs";
import { idle } from "./lesson.mjs";
import { until } from "./support.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ press(target: Locator): Promise<void>, drag(page: Page, from: Point, to: Point): Promise<void> }} Input */

/** @type {Input} */
export const MOUSE = { press: click, drag };

/** @type {Input} */
export const FINGER = { press: tap, drag: swipe };

/** @param {Page} page */
export const challengeOf = async (page) => (await viewOf(page)).challenge;

/**
 * Returns the view of the open run or history.
 * @param {Page} page
 */
const viewOf = (page) => page.evaluate(() => globalThis.bivalent.command("look").then((answer) => answer.view ?? answer.lab));

/**
 * Waits for the worker, and for the pictures, which are drawn in the frame after they have been measured.
 * @param {Page} page
 */
export async function settle(page) {
  await idle(page);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}

/**
 * Makes the gesture for a move, which is given in the syntax of links.
 * @param {Page} page
 * @param {Input} input
 * @param {string} move
 */
async function gesture(page, { press, drag }, move) {
  const { challenge, processes } = await viewOf(page);
  const [verb, id, request, receiver] = move.split(".");
  const process = (number) => page.locator(`[data-process="${number}"] .body-of`);
  const message = (name) => page.locator(`[data-message="${name}"] .body-of`);
  const button = (number) => page.locator(`.stage-button[aria-label*="${processes[number].name}"]`);
  const operation = (number) => page.locator(`[data-place="${number}"]`);

  const clicked = challenge.click?.acts.indexOf(move) ?? -1;
  if (clicked >= 0) return challenge.is_guided ? press(button(clicked)) : press(process(clicked));
  if (verb === "fire") return press(button(Number.parseInt(id)));
  if (verb === "next" || verb === "drop") return press(message(id));
  if (verb === "crash" || verb === "recover") return press(process(id));
  if (request === "flip") return press(page.locator(`[data-act="${move}"]`));

  if (verb === "forge") {
    for (const lie of move.split(";")) await press(message(lie.split(".")[1]));
    return press(page.locator(".sentence-buttons .primary"));
  }
  if (request === "send") {
    // A move such as `2:ask.1.send.2` starts before the receive at that step, and any other after all events.
    const drawing = await page.locator(".diagram-drawing").boundingBox();
    const x = drawing.x + drawing.width * (verb.includes(":") ? 0.22 : 0.85);
    const [from, to] = [await point(page, 0, Number(id)), await point(page, 0, Number(receiver))];
    const slope = Math.min(3 * Math.abs(to.y - from.y), drawing.x + drawing.width - x - 20) * random(page);
    return drag(page, { x, y: from.y }, { x: x + slope, y: to.y });
  }
  if (verb === "lag") {
    const [from, stage] = [await centreOf(process(id)), await page.locator(".stage-room").boundingBox()];
    return drag(page, from, { x: stage.x + stage.width - 12, y: from.y + 60 * (random(page) - 0.5) });
  }
  if (!challenge.gestures.includes("slide")) return press(operation(id));

  // The one slide of the course makes a read overlap the first operation.
  return drag(page, await centreOf(operation(id)), await centreOf(operation(0)));
}

/**
 * Makes a move, and waits until it has counted. The page must prefer reduced motion.
 * @param {Page} page
 * @param {Input} input
 * @param {string} move
 */
export async function makeMove(page, input, move) {
  await settle(page);
  const { spent } = await challengeOf(page);
  await gesture(page, input, move);
  await until(async () => (await challengeOf(page)).spent > spent, `the move ${move}`);
  await settle(page);
}

/**
 * Wins the open challenge with the moves of its solution.
 * @param {Page} page
 * @param {Input} input
 */
export async function win(page, input) {
  for (let open = await challengeOf(page); !open.verdict?.is_solved; open = await challengeOf(page)) {
    await makeMove(page, input, open.next_move.gesture);
  }
  await page.locator(".sentence.is-solved").waitFor();
}
