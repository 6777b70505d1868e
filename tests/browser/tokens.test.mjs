// The tokens of messages and their names, as a browser draws them during playback.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./hand.mjs";
import { phone } from "./story.mjs";
import { chromium, ready, sample, until } from "./support.mjs";

/** Notes the faults of every frame in `globalThis.census`. It runs in the page. */
function watchFrames() {
  const census = (globalThis.census = { faults: new Set(), sides: new Map(), forms: new Set() });
  const numbers = (text) => text.match(/-?[\d.]+/g).map(Number);

  function look() {
    const stage = document.querySelector(".stage-drawing");
    const room = stage.getBoundingClientRect();
    for (const token of stage.querySelectorAll(".token")) {
      const id = token.dataset.message;
      census.forms.add(token.querySelector(".marker > path")?.classList[0]);

      const tail = stage.querySelector(`[data-tail="${id}"]`);
      const isAttached = !tail || String(numbers(tail.getAttribute("d")).slice(2)) === String(numbers(token.getAttribute("transform")));
      if (!isAttached) census.faults.add(`${id} is not at the end of its line`);

      const plate = token.querySelector(".around .plate");
      if (!plate?.checkVisibility()) continue;
      const { x, y, width, height } = plate.getBBox();
      const side = String([x + width / 2, y + height / 2].map((it) => Math.sign(Math.round(it)) + 1));
      if ((census.sides.get(id) ?? side) !== side) census.faults.add(`the name of ${id} jumps`);
      census.sides.set(id, side);
    }

    for (const element of stage.querySelectorAll(".token-shape, .around text, .glance text")) {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const isInside = left >= room.left - 3 && right <= room.right + 3 && top >= room.top - 3 && bottom <= room.bottom + 3;
      if (element.checkVisibility({ visibilityProperty: true }) && !isInside) census.faults.add(`${element.textContent || "a token"} is clipped`);
    }
    requestAnimationFrame(look);
  }
  look();
}

const RUNS = ["#v1/paxos?proposers=1", "#v1/pbft"].flatMap((link) => [
  [link, "a desk", {}],
  [link, "a phone", { viewport: phone, touch: true }],
]);

for (const [link, device, options] of sample(RUNS, 3)) {
  test(`in ${link} on ${device}, all tokens have one form, and no name jumps or is clipped`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(link, { ...options, panels: "" });
    await ready(page);
    const network = page.getByRole("tab", { name: "Network", exact: true });
    if (await network.count()) await click(network.first());
    await page.locator(".stage-drawing").waitFor();

    await page.evaluate(() => bivalent.play());
    await until(() => page.evaluate(async () => (await bivalent.view()).step >= 1), "playback");
    await page.evaluate(watchFrames);
    await until(() => page.evaluate(async () => census.sides.size >= 2 || (await bivalent.view()).quiescent), "two names");
    await until(() => page.evaluate(async () => (await bivalent.view()).step >= 12), "twelve steps");

    const { faults, forms } = await page.evaluate(() => ({ faults: [...census.faults], forms: [...census.forms] }));
    assert.deepEqual(faults, []);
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
