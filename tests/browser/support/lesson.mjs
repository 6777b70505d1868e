// Reads the lessons' sources, and moves through a lesson in the page.

import { readFileSync, readdirSync } from "node:fs";
import { focusAsSafari } from "./hand.mjs";
import { chooseTab } from "./navigation.mjs";
import { patience, until } from "./support.mjs";

const folder = new URL("../../../www/lessons/", import.meta.url);

export const LESSONS = readdirSync(folder);

export const COURSE = ["clocks", "registers", "failures", "consensus", "paxos", "adversary", "log", "liars", "keys", "slices"];

/** The options of a touch screen whose buttons take no focus, as on an iPhone. */
export const IPHONE = { touch: true, before: focusAsSafari };

/** Returns the parts of a lesson: name, title, role, run or challenge, and Markdown source. */
export function beats(lesson, language = "en") {
  const sources = readFileSync(new URL(`${lesson}/${language}.md`, folder), "utf8").split(/^## /m).slice(1);
  let run;
  return sources.map((source) => {
    run = /^run: (.*)$/m.exec(source)?.[1] ?? run;
    const [, title, name] = /^(.*) \{#(.*)\}/.exec(source);
    return { name, title, run, role: /^role: (.*)$/m.exec(source)?.[1], challenge: /^challenge: (.*)$/m.exec(source)?.[1], source };
  });
}

/** Returns the parts of a lesson's first chapter. */
export function core(lesson, language = "en") {
  const parts = beats(lesson, language);
  return parts.slice(0, parts.findIndex(({ source }, index) => index > 0 && /^chapter: /m.test(source)));
}

/** Returns the part with this name. */
export const part = (lesson, name, language = "en") => beats(lesson, language).find((it) => it.name === name);

/** Chooses a part from the list in the footer. */
export async function goToPart(page, lesson, name, language = "en") {
  const parts = beats(lesson, language);
  const index = parts.findIndex((it) => it.name === name);
  await page.locator(".lesson-turn select").selectOption(String(index));
  await beat(page, parts[index].title);
}

/** Presses the button that leads to the following part of the same lesson. */
export const nextPart = (page) => page.locator(".lesson-deeper, .lesson-next").first().click();

/** Waits until the part with this title is shown with its run. */
export async function beat(page, title) {
  await page.locator(".lesson-beat h1", { hasText: title }).waitFor();
  await idle(page);
}

/** Waits until the worker has answered, and an overlay has finished its work. */
export async function idle(page) {
  await page.evaluate(() => globalThis.bivalent.command("look").then(() => {}));
  await page.locator(".overlay-work").waitFor({ state: "detached", timeout: 4 * patience });
}

/** Answers the part's question or plays its run. The page must prefer reduced motion. */
export async function playPart(page) {
  const start = page.locator(".answer:enabled, .go").first();
  if (await start.count()) await ((await start.isVisible()) ? start : page.locator(".card-play")).click();
  await idle(page);
  await page.locator(".go").waitFor({ state: "detached" });
}

export const step = (page) => page.evaluate(async () => (await globalThis.bivalent.view()).step);
export const stepIs = (page, expected) => until(async () => (await step(page)) === expected, `step ${expected}`);
export const openTab = (page, name) => page.locator(".card").getByRole("tab", { name, exact: true }).click();

/** Leaves the lesson for the workbench, or returns. */
export async function switchScreen(page) {
  await chooseTab(page, (await page.locator(".lesson-screen").count()) ? "(Workbench|工作台)" : "(Lesson|课程)");
}
