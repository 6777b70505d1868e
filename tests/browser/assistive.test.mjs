// The course works at 400% zoom, with a screen reader, and without dragging.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { point } from "./support/diagram.mjs";
import { COURSE, beat, beats, core, goToPart, part, step } from "./support/lesson.mjs";
import { settle } from "./support/moves.mjs";
import { chromium, patience, sample, until } from "./support/support.mjs";

/** A window of 1280 × 1024 at 400%. */
const MAGNIFIED = { viewport: { width: 320, height: 256 }, reducedMotion: "reduce", simple: true };
const STILL = { reducedMotion: "reduce", simple: true };

/** Returns the accessibility tree of the lesson's card, as text. */
const tree = (page) => page.locator(".lesson-run").ariaSnapshot();
const solved = (page) => page.locator(".sentence.is-solved").waitFor();

/** Checks that each picture has room beneath or above the text, and that no two controls have one name. */
async function usable(page, name) {
  await settle(page);
  if (!(await page.locator(".lesson-run").isVisible())) return;

  const text = await page.locator(".lesson-beat, .exercise-text").boundingBox();
  for (const picture of await page.locator(".lesson-run :is(.card-picture, .document-card):visible").all()) {
    const { y, width, height } = await picture.boundingBox();
    assert.ok(width >= 240 && height >= 120, `${name} has a picture of ${width} × ${height}`);
    assert.ok(y >= text.y + text.height - 1 || y + height <= text.y + 1, `${name} has its picture beside its text`);
  }

  const controls = (await tree(page)).matchAll(/- '?((?:button|slider|tab|checkbox) ".*")/g);
  const names = [...controls].map(([, control]) => control);
  assert.deepEqual(names.filter((it, index) => names.indexOf(it) < index), [], `${name} has controls with one name`);
}

for (const lesson of sample(COURSE, 4)) {
  test(`at 400%, each core part of ${lesson} has a usable picture, and controls with distinct names`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`?lesson=${lesson}`, MAGNIFIED);
    for (const { name } of core(lesson)) {
      await goToPart(page, lesson, name);
      await usable(page, name);
    }
  });
}

test("at 400%, an exercise has a usable picture, and a message says what Space does there", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=one-late-message", MAGNIFIED);
  const message = page.locator('.token [role=button][tabindex="0"]');
  await message.waitFor();
  await usable(page, "the exercise");

  assert.match(await message.getAttribute("aria-label"), /Press Space for actions/);
  await message.press("Space");
  await page.getByRole("dialog").waitFor();
});

test("on the simple screen, a timer does not promise that a click fires it", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?name=opening&at=32", STILL);
  await page.locator("[data-timer][role=img]").first().waitFor({ state: "attached" });
  assert.doesNotMatch(await page.locator(".card").ariaSnapshot(), /Click to fire/);
});

test("Back and Next stay in place throughout a lesson", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=paxos", { ...STILL, viewport: { width: 1366, height: 768 } });
  const places = new Set();
  for (const { name } of beats("paxos")) {
    await goToPart(page, "paxos", name);
    const [back, next] = [await page.locator(".lesson-back").boundingBox(), await page.locator(".lesson-next").boundingBox()];
    places.add([back.x, back.y, next.x + next.width, next.y].map(Math.round).join());
  }
  assert.equal(places.size, 1, [...places].join(" / "));
});

test("the accessibility tree has a diagram's messages and timestamps, and a history's times", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks", STILL);
  await until(async () => /keeps “draft”/.test(await tree(page).catch(() => "")), "the opening's last note");

  await goToPart(page, "clocks", "jump");
  await until(async () => /p1 receives a message with timestamp 2 from p0/.test(await tree(page)), "the message");
  await page.locator(".diagram-room").press("ArrowLeft");
  await page.locator("#diagram-caption", { hasText: "its clock is now 3" }).waitFor({ state: "attached" });
  assert.match(await tree(page), /press D and two process numbers/);
  assert.doesNotMatch(await tree(page), /Space drops/);
  await accessible(page);
  await page.keyboard.type("d12");
  await solved(page);

  const history = await open("?lesson=registers&beat=instant", STILL);
  await beat(history, part("registers", "instant").title);
  const read = history.getByRole("slider", { name: "client 2 read 0" });
  await read.press("ArrowLeft");
  await until(async () => (await read.getAttribute("aria-valuetext")) === "from time 30 to 40. Enter places it", "the new times");
  await accessible(history);
});

test("clicks alone slow a node, place an operation and send a message", async (t) => {
  const { open } = await chromium(t);
  const chord = await open("?exercise=chord-false-suspicion", STILL);
  await chord.locator('[data-process="9"] .body-of').click();
  await solved(chord);

  const history = await open("?exercise=history-stale-read", STILL);
  await history.locator('[data-place="2"]').click();
  await history.getByText("Click its new place").waitFor();
  const write = await history.locator('[data-place="0"]').boundingBox();
  await history.mouse.click(write.x + write.width / 2, write.y + write.height / 2);
  await solved(history);

  const clocks = await open("?lesson=clocks&beat=events", STILL);
  await beat(clocks, part("clocks", "events").title);
  await settle(clocks);
  const { x, width } = await clocks.locator(".diagram-drawing").boundingBox();
  for (const { y } of [await point(clocks, 0, 0), await point(clocks, 0, 1)]) await clocks.mouse.click(x + width * 0.7, y);
  await solved(clocks);
});

test("the home page's demonstration is silent until the visitor acts", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true });
  const process = page.locator('#app [data-process="1"]:not(#skeleton *) .body-of');
  await process.waitFor();
  const region = await page.locator(".puzzle [aria-live=polite]").elementHandle();
  assert.equal(await region.textContent(), "");
  await process.press("Space");
  await until(() => region.evaluate((it) => it.isConnected && it.textContent !== ""), "the waiting region to get the sentence");
});

test("the history beside a challenge's network gives its operations and their times as text", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=registers&beat=replicas", STILL);
  await beat(page, part("registers", "replicas").title);
  await until(async () => /listitem: .* wr(ote|ites) \d+.*, from time \d+/.test(await tree(page)), "a write with its time");
});

test("a message with the focus waits, and each chapter after its loss is announced once", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=paxos", { simple: true });
  const message = page.locator('#app .token:not(#skeleton *) [role=button][tabindex="0"]');
  await page.keyboard.press("Tab");
  await message.focus();
  await page.locator(".callout", { hasText: "Space to drop" }).waitFor();

  // Frames are the clock of playback, and a message arrives within this many.
  const [id, before] = [await message.locator("..").getAttribute("data-message"), await step(page)];
  await page.evaluate(async () => {
    for (let frames = 0; frames < 120; frames += 1) await new Promise(requestAnimationFrame);
  });
  assert.equal(await step(page), before);
  await page.keyboard.press("Space");
  await page.locator(`[data-process="${Number.parseInt(id)}"] .body-of:focus`).waitFor();

  await page.locator(".card-sentence[aria-live]").evaluate((region) => {
    globalThis.heard = [];
    const note = () => globalThis.heard.push(region.querySelector(".is-chapter > p > b")?.textContent);
    const isSpoken = ({ target }) => (target.parentElement ?? target).closest("[aria-atomic]");
    new MutationObserver((changes) => changes.some(isSpoken) && note()).observe(region, { subtree: true, childList: true, characterData: true });
  });
  await page.locator('[data-process="0"] .body-of').press("Space");
  await page.locator(".card-chapters").waitFor({ timeout: 3 * patience });
  const titles = await page.locator(".card-chapters button:has(b) > span").allTextContents();
  const heard = (await page.evaluate(() => globalThis.heard)).filter(Boolean);
  assert.ok(titles.length > 0);
  assert.deepEqual(heard, titles.map((title) => `${title}.`));
});
