// What a hand feels: how long the page keeps its thread.  These tests run alone, since they measure time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { caption, events, inView, opened, point } from "../support/diagram.mjs";
import { chromium, until } from "../support/support.mjs";
import { weblog } from "../support/weblog.mjs";

test("ten thousand events are fetched in pieces and move smoothly", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const link = "#v1/paxos?n=5&learn=off&retry=45&spread=0&jitter=0&at=10000";
  const page = await opened(open, link, 500, {
    before: (page) =>
      page.addInitScript(() => {
        // How long the page's own frames and pointer moves take.
        globalThis.bivalentTook = [];
        const timed = (run) => (...given) => {
          const began = performance.now();
          run(...given);
          globalThis.bivalentTook.push(performance.now() - began);
        };
        const frame = requestAnimationFrame.bind(globalThis);
        globalThis.requestAnimationFrame = (run) => frame(timed(run));
      }),
  });
  await page.locator(".diagram-room").focus();
  await page.keyboard.press("0");
  await until(async () => (await events(page)) === 10_000, "all events");
  await inView(page, 0, 10_000);
  const box = await page.locator(".diagram-drawing").boundingBox();
  await page.evaluate(() => globalThis.bivalentTook.splice(0));
  const frames = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => done())));
  for (let i = 0; i < 40; i += 1) {
    await page.mouse.move(box.x + 80 + (i * (box.width - 100)) / 40, box.y + 60 + (i % 5) * 30);
    await frames();
  }
  await page.mouse.move(box.x + 400, box.y + 4);
  await page.mouse.down();
  for (let i = 0; i < 40; i += 1) {
    await page.mouse.move(box.x + 400 - i * 5, box.y + 4);
    await frames();
  }
  await page.mouse.up();
  const took = await page.evaluate(() => globalThis.bivalentTook);
  took.sort((a, b) => a - b);
  assert.ok(took[took.length >> 1] < 8, `half of the frames take over ${took[took.length >> 1]} ms`);
  await page.mouse.move((await point(page, 6000, 2)).x, (await point(page, 0, 2)).y);
  await until(async () => /\d{3,} events lead/.test(await caption(page)), "a cone of thousands");
});

test("a run out of view stands still, and costs the post nothing", async (t) => {
  const { open } = await weblog(t);
  const page = await open("", { viewport: { width: 1440, height: 500 } });
  // The opening figure plays by itself, and would be in view at the end.
  await page.locator("#last-seat").evaluate((element) => element.remove());
  await page.evaluate(() => {
    globalThis.tasks = [];
    new PerformanceObserver((list) => globalThis.tasks.push(...list.getEntries().map((it) => it.duration))).observe({
      type: "longtask",
    });
  });
  const run = page.locator("#naive-consensus");
  await run.evaluate((element) => element.toggleAttribute("autoplay"));
  await run.scrollIntoViewIfNeeded();
  const slider = run.frameLocator(".plays .player").getByRole("slider");
  const step = async () => Number(await slider.inputValue());
  const start = await step();
  await until(async () => (await step()) !== start, "the run to go on by itself");
  await page.evaluate(() => scrollTo(0, 0));
  const isAway = () => page.evaluate(() => document.querySelector("#naive-consensus").getBoundingClientRect().top > innerHeight);
  assert.ok(await isAway(), "the run is below the first screen");
  let at = await step();
  await until(async () => at === (at = await step()), "the run to stand still");
  await page.evaluate(() => (globalThis.tasks.length = 0));
  await page.evaluate(() => new Promise((done) => setTimeout(done, 1000)));
  assert.equal(await step(), at);
  assert.deepEqual(await page.evaluate(() => globalThis.tasks), [], "no task takes more than 50 ms");
});
