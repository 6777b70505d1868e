// The names of messages keep their sides during playback. A page that gets too few frames skips layouts, and can then move a name.

import assert from "node:assert/strict";
import { test } from "node:test";
import { phone } from "../support/story.mjs";
import { chromium, ready, until } from "../support/support.mjs";

/** Notes the side of each name and the names that jump, in every frame. It runs in the page. */
function watchNames() {
  const names = (globalThis.names = { sides: new Map(), jumps: new Set() });

  function look() {
    for (const plate of document.querySelectorAll(".stage-drawing .token:not([data-unnamed]) .around .plate")) {
      const id = plate.closest(".token").dataset.message;
      const { x, y, width, height } = plate.getBBox();
      const side = String([x + width / 2, y + height / 2].map((it) => Math.sign(Math.round(it)) + 1));
      if ((names.sides.get(id) ?? side) !== side) names.jumps.add(id);
      names.sides.set(id, side);
    }
    if (!names.isDone) requestAnimationFrame(look);
  }
  look();
}

for (const [device, options] of [["a desk", {}], ["a phone", { viewport: phone, touch: true }]]) {
  test(`on ${device}, no name jumps during playback`, async (t) => {
    const { open } = await chromium(t);
    const page = await open("#v1/paxos?proposers=1&learn=off", { ...options, panels: "" });
    await ready(page);
    await page.locator(".stage-drawing").waitFor();
    const reaches = (step) => until(() => page.evaluate(async (step) => (await bivalent.view()).step >= step, step), `step ${step}`);

    await page.evaluate(() => bivalent.play());
    await reaches(2);
    await page.evaluate(watchNames);
    await reaches(12);

    const { count, jumps } = await page.evaluate(() => ((names.isDone = true), { count: names.sides.size, jumps: [...names.jumps] }));
    assert.ok(count > 0, "some messages have names");
    assert.deepEqual(jumps, []);
  });
}
