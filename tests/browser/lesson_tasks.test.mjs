// Whole lessons, with each task done as its hint says, using only the lesson's own screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { beat, beats, idle, openTab, playPart } from "./lesson.mjs";
import { act, closed, handle, menu } from "./story.mjs";
import { chromium, sample, until } from "./support.mjs";

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 664 }, touch: true };

const press = (page, name) => page.getByRole("button", { name, exact: true }).last().click();
const unfold = (page, name) => menu(page).locator("summary", { hasText: name }).first().click();
const isSolved = async (page) => (await page.locator(".met", { hasText: "Done!" }).count()) > 0;

async function longPress(page, target) {
  const { x, y, width, height } = await target.boundingBox();
  const screen = await page.context().newCDPSession(page);
  await screen.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: x + width / 2, y: y + height / 2 }] });
  await menu(page).waitFor();
  await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
}

async function takeSteps(page, count) {
  for (let taken = 0; taken < count; taken += 1) await page.locator(".card-play + button").click();
  await idle(page);
}

/** Advances the run ten steps at a time, which is faster than playing it. */
const advanceUntilSolved = (page) =>
  until(async () => {
    await page.locator(".card-play").press("Shift+ArrowRight");
    await idle(page);
    return isSolved(page);
  }, "the task to be solved");

async function makeByzantine(page, behaviour) {
  await handle(page, 0).click({ button: "right" });
  await unfold(page, /Make it Byzantine/);
  await act(page, behaviour);
}

const FAILURES = {
  async many(page) {
    await handle(page, 0).tap();
    await handle(page, 1).tap();
  },
  async mute(page) {
    await longPress(page, handle(page, 0));
    await unfold(page, "More");
    await unfold(page, "Its links");
    await act(page, "Cut all links from it");
    await advanceUntilSolved(page);
  },
  async slow(page) {
    await longPress(page, handle(page, 0));
    await act(page, "Resume");
  },
};

const ADVERSARY = {
  async blocked(page) {
    await takeSteps(page, 2);
    await handle(page, 0).click();
  },
  async hold(page) {
    while (!(await isSolved(page))) {
      await page.locator('.graph-panel[aria-busy="false"]').waitFor();
      await press(page, "Hint");
      await page.locator(".graph-move.planned").first().click();
      await idle(page);
    }
  },
  async without(page) {
    await openTab(page, "Network");
    await handle(page, 2).press("Enter");
    await act(page, "Pause");
    await advanceUntilSolved(page);
  },
};

const LIARS = {
  async break(page) {
    await accessible(page);
    await makeByzantine(page, "equivocates");
    await advanceUntilSolved(page);
  },
  async lose(page) {
    await press(page, "Settings");
    await page.locator("#parameter-bug").selectOption("commit-on-prepared");
    await closed(page);
    await advanceUntilSolved(page);
  },
  async hand(page) {
    await makeByzantine(page, "forged by hand");
    await takeSteps(page, 2);
    await page.locator('[data-message="0-3"] .body-of').click({ button: "right", force: true });
    const form = menu(page).locator(".forge form", { hasText: /(?<!attached )request of client/ });
    await form.locator("input").fill("4");
    await form.getByRole("button", { name: "Forge" }).click();
    await advanceUntilSolved(page);
  },
};

for (const [lesson, tasks, device] of sample([["failures", FAILURES, PHONE], ["adversary", ADVERSARY, LAPTOP], ["liars", LIARS, LAPTOP]], 3)) {
  test(`the lesson "${lesson}" can be completed at a width of ${device.viewport.width} px`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`?lesson=${lesson}`, { ...device, reducedMotion: "reduce" });
    const parts = beats(lesson);
    for (const [index, { title, source }] of parts.entries()) {
      if (index > 0) await page.locator(".lesson-next").click();
      await beat(page, title);
      await playPart(page);
      if (!source.includes("### do")) continue;
      assert.equal(await isSolved(page), false, title);
      await tasks[/\{#(.*)\}/.exec(source)[1]](page);
      await until(() => isSolved(page), `the task of "${title}"`);
    }
    assert.equal(await page.locator(".lesson-turn option", { hasText: "✓" }).count(), parts.length);
  });
}
