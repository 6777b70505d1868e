// @ts-check
// Measures the time from the end of the pause in typing until the editor shows the first example's figure with both verdicts.

import { chromium } from "../../tests/browser/support/support.mjs";

/** The pause of src/page/editor/check.rs, in milliseconds. */
const PAUSE_MS = 400;
const REPETITIONS = 9;

/**
 * Adds a comment to the text, and returns the time until its check has ended. It runs in the page.
 * @param {number} round
 * @returns {Promise<number>}
 */
async function editAndWait(round) {
  const field = /** @type {HTMLTextAreaElement} */ (document.querySelector(".editor-text textarea"));
  const start = performance.now();
  field.value += `# ${round}\n`;
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));

  const isDone = () => document.querySelector(".figure-preview:not(.stale)")?.shadowRoot?.querySelector(".what-if.holds");
  do await new Promise(requestAnimationFrame);
  while (!isDone());
  return performance.now() - start;
}

/** @type {(() => Promise<void>)[]} */
const cleanups = [];
const { open } = await chromium({ after: (/** @type {() => Promise<void>} */ cleanup) => cleanups.push(cleanup) });
const page = await open("?algorithm=own", { reducedMotion: "reduce" });
await page.locator(".figure-preview .what-if.holds").waitFor();

/** @type {number[]} */
const times = [];
for (let round = 0; round < REPETITIONS; round += 1) times.push(Math.round((await page.evaluate(editAndWait, round)) - PAUSE_MS));
times.sort((a, b) => a - b);
console.log(`editor, from the pause to both verdicts: median ${times[REPETITIONS >> 1]} ms, from ${times[0]} to ${times.at(-1)} ms`);
for (const cleanup of cleanups) await cleanup();
