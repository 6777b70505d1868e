// Whole lessons, with each task done as its hint says, using only the lesson's own screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import { IPHONE, beat, beats, idle, nextPart, openTab, playPart } from "./support/lesson.mjs";
import { MOUSE, win } from "./support/moves.mjs";
import { act, handle, runView } from "./support/story.mjs";
import { chromium, sample, until } from "./support/support.mjs";

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 664 }, ...IPHONE };

const press = (page, name) => page.getByRole("button", { name, exact: true }).last().click();
const isSolved = async (page) => (await page.locator(".met", { hasText: "Done!" }).count()) > 0;

/** Advances the run ten steps at a time, which is faster than playing it. */
const advanceUntilSolved = (page) =>
  until(async () => {
    await page.locator(".card-play").press("Shift+ArrowRight");
    await idle(page);
    return isSolved(page);
  }, "the task to be solved");

const ADVERSARY = {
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

for (const [lesson, tasks, device] of sample([["failures", {}, PHONE], ["adversary", ADVERSARY, LAPTOP], ["mutex", {}, LAPTOP]], 3)) {
  test(`the lesson "${lesson}" can be completed at a width of ${device.viewport.width} px`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`?lesson=${lesson}`, { ...device, reducedMotion: "reduce" });
    const parts = beats(lesson);
    for (const [index, { name, title, challenge, source }] of parts.entries()) {
      if (index > 0) await nextPart(page);
      await beat(page, title);
      await (challenge ? win(page, MOUSE) : playPart(page));
      if (!source.includes("### do")) continue;
      assert.equal(await isSolved(page), false, title);
      await tasks[name](page);
      await until(() => isSolved(page), `the task of "${title}"`);
    }
    assert.equal(await page.locator(".lesson-turn option", { hasText: "✓" }).count(), parts.filter(({ role }) => !role).length);
  });
}

test("on a phone, the menu of a task stays open until its button is clicked", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=dht&beat=kademlia", { ...PHONE, reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Crash", exact: true }).tap();
  await page.locator(".popover").getByRole("button", { name: "1110" }).tap();
  await until(async () => /crash\.3\b/.test((await runView(page)).link), "the crash");
});
