// The tokens of messages and their names, as a browser draws them during playback.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./support/hand.mjs";
import { phone } from "./support/story.mjs";
import { chromium, ready, until } from "./support/support.mjs";

/** Notes the forms of the tokens in every frame. It runs in the page. */
function watchFrames() {
  const forms = (globalThis.forms = new Set());

  function look() {
    for (const token of document.querySelectorAll(".stage-drawing .token")) forms.add(token.querySelector(".marker > path").classList[0]);
    if (!globalThis.isDone) requestAnimationFrame(look);
  }
  look();
}

/** Returns the faults of the current frame. It runs in the page. */
function faultsOfFrame() {
  const stage = document.querySelector(".stage-drawing");
  const room = stage.getBoundingClientRect();
  const numbers = (text) => text.match(/-?[\d.]+/g).map(Number);

  const faults = [];
  for (const tail of stage.querySelectorAll("[data-tail]")) {
    const token = stage.querySelector(`[data-message="${tail.dataset.tail}"]`);
    const end = numbers(tail.getAttribute("d")).slice(2);
    if (String(end) !== String(numbers(token?.getAttribute("transform") ?? "0"))) faults.push(`${tail.dataset.tail} has left its line`);
  }
  for (const element of stage.querySelectorAll(".token-shape, .name-tag text")) {
    const { left, right, top, bottom, width } = element.getBoundingClientRect();
    const isInside = left >= room.left - 1 && right <= room.right + 1 && top >= room.top - 1 && bottom <= room.bottom + 1;
    if (width > 0 && !isInside) faults.push(`${element.textContent || "a token"} is clipped`);
  }
  return faults;
}

for (const [device, options] of [["a desk", {}], ["a phone", { viewport: phone, touch: true }]]) {
  test(`on ${device}, all tokens have one form, and no name is clipped`, async (t) => {
    const { open } = await chromium(t);
    const page = await open("#v1/paxos?proposers=1&learn=off", { ...options, panels: "" });
    await ready(page);
    await page.locator(".stage-drawing").waitFor();
    const reaches = (step) => until(() => page.evaluate(async (step) => (await bivalent.view()).step >= step, step), `step ${step}`);

    await page.evaluate(() => bivalent.play());
    await reaches(2);
    await page.evaluate(watchFrames);
    // A render may be spread over two frames.
    for (const step of [4, 8, 12]) {
      await reaches(step);
      await until(async () => (await page.evaluate(faultsOfFrame)).length === 0, "a frame without faults");
    }

    const forms = await page.evaluate(() => ((globalThis.isDone = true), [...globalThis.forms]));
    assert.deepEqual(forms, ["token-shape"]);
  });
}

test("a click on a name drops its message", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?proposers=1&backoff=on&name=opening&at=1", { simple: true, reducedMotion: "reduce" });
  await ready(page);
  const token = page.locator(".token:has(.around .name-tag:visible)").first();
  const id = await token.getAttribute("data-message");
  await click(token.locator(".name-tag"));
  await until(async () => (await page.evaluate(() => bivalent.link())).includes(`drop.${id}`), "the drop");
});
