// Whatever a part of a lesson refers to is visible on a laptop's screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { LESSONS, beat, beats, nextPart, playPart } from "./support/lesson.mjs";
import { chromium, sample } from "./support/support.mjs";

/** Capitalized words in italics that name no control, or an item of a menu that the text names too. */
const NOT_ON_SCREEN = [
  "Prepared", "Committed", "Multi-Paxos", "Pastry", "One-Hop", "Physical clock synchronization",
  "Cut", "Vector clock", "More", "Its links", "Resume", "Set its clock",
];

/** The pictures that a text can mention without naming their tab. */
const PICTURES = [
  [/\b[Tt]he grid\b/, ".log-grid"],
  [/\b(in the|the whole|; the) diagram\b/, ".diagram"],
  [/\b[Tt]he figure goes\b/, ".proof-figure"],
  [/\bof the graph\b/, ".graph-panel"],
  [/\bThe curve shows\b/, ".curve"],
  [/\bIncrease \$n\$/, ".stepper"],
];

/** Returns the names of the matching elements whose centres are on the screen and uncovered. */
const visibleNames = (page, selector) =>
  page.locator(selector).evaluateAll((elements) =>
    elements
      .filter((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const top = document.elementFromPoint(x + width / 2, y + height / 2);
        return width > 0 && (element.closest("svg") ?? element).contains(top);
      })
      .map((element) => (element.getAttribute("aria-label") ?? element.textContent).trim()),
  );

/** Returns what a part that has played refers to, and the screen lacks. */
async function missingReferences(page, source) {
  const text = source.replace(/^(run|solution): .*$/gm, "").replace(/\s+/g, " ");
  const controls = await visibleNames(page, "button, summary, .top-tab");
  // The name of a button on the picture includes its process.
  controls.push(...(await page.locator(".stage-button").allTextContents()));
  // The style sheet capitalizes the buttons of requests.
  controls.push(...(await visibleNames(page, ".action")).map((name) => name.charAt(0).toUpperCase() + name.slice(1)));
  const named = [...text.matchAll(/(?<!\*)\*([A-Z][^*]*)\*(?!\*)/g)].map((match) => match[1]);
  const missing = named.filter((name) => !NOT_ON_SCREEN.includes(name) && !controls.includes(name));
  for (const [phrase, selector] of PICTURES) {
    if (phrase.test(text) && (await visibleNames(page, `.card ${selector}`)).length === 0) missing.push(selector);
  }
  if (await page.locator(".card .log-grid .fold").count()) missing.push("a folded part of the grid");
  if (await page.locator(".card .verdicts").count()) {
    // A history has verdicts too, but no view of a run.
    const lanes = (await page.evaluate(() => globalThis.bivalent.view()))?.lanes ?? [];
    const shown = await visibleNames(page, ".card .lane-title");
    const isMentioned = ({ name, title }) =>
      new RegExp(`[ \`]${name} is (holds|violated|pending|impossible)`).test(text) || text.includes(` *${title}*`);
    missing.push(...lanes.filter(isMentioned).map(({ title }) => title).filter((title) => !shown.includes(title)));
  }
  return missing;
}

for (const lesson of sample(LESSONS, 8)) {
  test(`at 1280 × 720, the lesson "${lesson}" shows its answers and whatever it refers to`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`?lesson=${lesson}`, { reducedMotion: "reduce", viewport: { width: 1280, height: 720 } });
    const problems = [];
    for (const [index, { title, source }] of beats(lesson).entries()) {
      if (index > 0) await nextPart(page);
      await beat(page, title);
      const answers = source.match(/^- \[[ x]\]/gm) ?? [];
      if ((await visibleNames(page, ".answer")).length < answers.length) problems.push(`${index + 1}: an answer`);
      await playPart(page);
      // Pictures are drawn in the frame after they have been measured.
      await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
      problems.push(...(await missingReferences(page, source)).map((name) => `${index + 1}: ${name}`));
    }
    assert.deepEqual(problems, []);
  });
}
