// The light player of a figure: the letters on its timeline, and the part of a tall picture that it shows.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { command } from "./support/command.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium, until } from "./support/support.mjs";

const PHONE = { width: 390, height: 664 };

async function openPlayer(t, link, options) {
  const { open } = await chromium(t);
  const file = join(scratchFolder(), "figure.html");
  writeFileSync(file, command("export", link, "--format", "player"));
  return open(pathToFileURL(file).href, { reducedMotion: "reduce", ...options });
}

/** Returns the boxes of the stops that show their letters, from left to right. */
async function letterBoxes(page) {
  const boxes = await page.locator(".timeline > .stop").evaluateAll((stops) => stops.map((it) => it.getBoundingClientRect().toJSON()));
  return boxes.filter(({ width }) => width > 15);
}

/** True if the picture shows all of an element. */
const isInView = (element) =>
  element.evaluate((it) => {
    const [inner, outer] = [it, it.closest(".picture")].map((box) => box.getBoundingClientRect());
    return inner.top >= outer.top && inner.bottom <= outer.bottom;
  });

test("the letters of neighbouring stops stay apart, and each leads to its step", async (t) => {
  const steps = [0, 1, 30, 32, 33, 34, 60, 61, 62, 63, 96, 97, 98, 99, 100];
  const link = `#v1/raft?at=100&fig-view=stage&notes=${steps.map((step) => `${step}:look`).join(";")}`;
  const page = await openPlayer(t, link, { viewport: { width: 700, height: 600 } });

  const boxes = await letterBoxes(page);
  assert.equal(boxes.length, steps.length);
  for (const [nth, { left, top }] of boxes.entries()) {
    assert.ok(nth === 0 || boxes[nth - 1].right <= left, `the letter of step ${steps[nth]} covers its neighbour`);
    await page.mouse.click(left + 10, top + 10);
    assert.equal(await page.getByRole("slider").inputValue(), `${steps[nth]}`);
  }

  await page.setViewportSize({ width: 320, height: 600 });
  await until(async () => (await letterBoxes(page)).length === 1, "only the current stop to keep its letter");
});

test("a picture grows with its frame, and stays whole", async (t) => {
  const page = await openPlayer(t, "#v1/paxos?at=12&fig-view=stage", { viewport: { width: 1280, height: 720 } });
  const drawing = page.locator(".picture > svg");
  const scale = () => drawing.evaluate((it) => it.getScreenCTM().a);
  await until(async () => (await scale()) > 1.35, "a magnified picture");
  assert.ok(await isInView(drawing));

  await page.setViewportSize({ width: 700, height: 720 });
  await until(async () => Math.abs((await scale()) - 1) < 0.01, "the natural size");
});

test("on a phone, the player follows the picture that is changing", async (t) => {
  const link = "#v1/pbft?name=opening&do=5:crash.0;26:ask.4.put-a.7&at=99&fig-view=stage,diagram&fig-time=down";
  const page = await openPlayer(t, link, { viewport: PHONE });
  const { layouts } = JSON.parse(await page.locator("#figure").textContent()).tracks[0];
  const eventSteps = layouts.at(-1).deltas.flatMap(({ parts }, step) => (parts.some(([, name]) => name.includes("event-")) ? [step] : []));
  const resumes = eventSteps.findIndex((step, nth) => nth > 0 && step - eventSteps[nth - 1] > 8);
  assert.ok(resumes > 0, `the diagram has no pause: ${eventSteps}`);

  const showsNetwork = async (step) => {
    await page.getByRole("slider").fill(`${step}`);
    return isInView(page.locator(".picture > svg .process").last());
  };
  assert.equal(await showsNetwork(eventSteps[resumes] - 4), true);
  assert.equal(await showsNetwork(3), false);
});

test("a tall diagram opens at the step of its poster", async (t) => {
  const page = await openPlayer(t, "#v1/paxos?n=3&at=30&fig-view=diagram&fig-time=down", { viewport: { width: 390, height: 400 } });
  const distanceFromEnd = (picture) => picture.scrollHeight - picture.clientHeight - picture.scrollTop;
  await page.locator(".picture.scrolls").waitFor();
  await until(async () => (await page.locator(".picture").evaluate(distanceFromEnd)) < 40, "the diagram's end");
});
