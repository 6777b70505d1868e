// Small screens: a lesson can be read there, and what is pressed is in sight.

import assert from "node:assert/strict";
import { test } from "node:test";
import { useTool } from "./support/frame.mjs";
import { IPHONE, LESSONS, beats, goToPart, playPart } from "./support/lesson.mjs";
import { settle } from "./support/moves.mjs";
import { openScenario } from "./support/navigation.mjs";
import { handle, opened, outcomeReached, runView } from "./support/story.mjs";
import { chromium, isDraft, sample, until } from "./support/support.mjs";

/** The least part of the screen's height that a text has. */
const LEAST = 0.32;

const SIZES = [{ width: 390, height: 844 }, { width: 360, height: 640 }, { width: 844, height: 390 }];

for (const viewport of sample(SIZES, 3)) {
  const { width, height } = viewport;
  test(`a lesson's text has about a third of a screen of ${width} x ${height}, and the run is beside it`, async (t) => {
    const { open } = await chromium(t);
    for (const [lesson, picture, language = "zh-CN"] of [
      ["adversary&beat=4", ".graph-panel"],
      ["adversary&beat=16", ".graph-panel", "en"],
      ["clocks&beat=yours", ".diagram-room"],
      ["dht&beat=kademlia", ".stage-room"],
      ["registers&beat=timeout", ".lab-room"],
      ["keys&beat=6", "canvas.over"],
    ]) {
      const options = { viewport, ...IPHONE, reducedMotion: "reduce", language };
      const page = await open(`?lesson=${lesson}`, options);
      await page.locator(".lesson-beat h1").waitFor();
      await page.locator(picture).first().waitFor();
      const box = async (selector) => {
        const found = await page.locator(selector).first().boundingBox();
        return { ...found, right: found.x + found.width, bottom: found.y + found.height };
      };
      const text = await box(".lesson-beat");
      assert.ok(text.height >= LEAST * height, `${lesson}: ${text.height} px for the text`);
      for (const selector of [".lesson-beat h1", ".lesson-next"]) {
        const { x, y, right, bottom } = await box(selector);
        assert.ok(x >= 0 && y >= 0 && right <= width && bottom <= height, `${lesson}: ${selector} is in sight`);
      }
      const { y, bottom } = await box(picture);
      assert.ok(Math.min(bottom, height) - Math.max(y, 0) >= 90, `${lesson}: the picture is in sight`);
      if (await page.locator(".card-track .track").count()) {
        const { x, right } = await box(".card-track .track");
        assert.ok(x >= 0 && right <= width && right - x >= 60, `${lesson}: the timeline is in sight`);
      }
      await page.release();
    }
  });
}

/** True if the last of a diagram's lines is in view. It runs in the page. */
function showsAll(canvas, lines) {
  const { time, top, row } = canvas.dataset;
  return time === "down" || Number(top) + (lines - 0.6) * Number(row) <= canvas.clientHeight;
}

for (const lesson of isDraft ? ["liars"] : LESSONS) {
  const parts = beats(lesson).filter(({ run, source }) => run && !/^(figure:|challenge:|view: (?!phases|diagram))/m.test(source));
  if (parts.length === 0) continue;

  test(`the diagrams of the lesson ${lesson} show all their lines on a small phone, also beside a result`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`?lesson=${lesson}`, { viewport: SIZES[1], ...IPHONE, reducedMotion: "reduce" });
    for (const { name } of parts) {
      await goToPart(page, lesson, name);
      await playPart(page);
      await settle(page);
      const isCut = (charts) => charts.some((chart) => chart.scrollHeight > chart.clientHeight + 1);
      await until(async () => !(await page.locator(".phases-drawing").evaluateAll(isCut)), `the whole chart of ${name}`);
      if ((await page.locator(".diagram-drawing").count()) === 0) continue;

      const lines = (await runView(page)).processes.length;
      await until(() => page.locator(".diagram-drawing").evaluate(showsAll, lines), `the last line of ${name}`);
    }
  });
}

test("a long verdict leaves the properties in one row", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?proposers=1&backoff=on&name=opening&at=1", { viewport: SIZES[0], ...IPHONE, simple: true, reducedMotion: "reduce" });
  await page.locator(".card-size").waitFor();
  await page.evaluate(async () => {
    await bivalent.command({ perform: { action: { gesture: "split.2-3" }, rewinds: true } });
    await bivalent.command({ seek: { step: (await bivalent.view()).outcome.step } });
  });
  await page.getByText("pending only for p2 and p3").waitFor();
  assert.ok((await page.locator(".card-properties").boundingBox()).height < 50);
});

test("what is still to be done stays in sight", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=adversary&beat=4", {
    viewport: SIZES[0], ...IPHONE, reducedMotion: "reduce",
  });
  const state = page.locator(".task-state");
  await until(async () => /0 of 3/.test(await state.innerText()), "the rounds that are to pass");
  const { y, height } = await state.boundingBox();
  const foot = await page.locator(".lesson-turn").boundingBox();
  assert.ok(y + height <= foot.y + 1, "above the way on");
});

/** Whether there are so many processes, large enough for their names, and nothing lies over any. */
const areInSight = (page, count) =>
  page.locator(".process .body").evaluateAll((bodies, count) => {
    const isSeen = (body) => {
      const { x, bottom, width } = body.getBoundingClientRect();
      return width >= 26 && document.elementFromPoint(x + width / 2, bottom - 2)?.closest(".stage-drawing");
    };
    return bodies.length === count && bodies.every(isSeen);
  }, count);

for (const viewport of sample(SIZES.slice(0, 2), 2)) {
  const options = { viewport, touch: true, reducedMotion: "reduce" };

  test(`a prepared run with more processes starts clean, and can be read (${viewport.width} px)`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "#v1/paxos", options);
    await openScenario(page, "A forgotten promise");
    await page.locator("h1", { hasText: "A forgotten promise" }).waitFor();
    await page.getByRole("tab", { name: "Network" }).tap();
    await useTool(page, "Settings");
    await page.locator("#parameter-n").fill("5");
    await page.keyboard.press("Enter");
    await page.locator("dialog .sheet-head button").tap();
    await until(() => areInSight(page, 5), "five processes in sight");
    assert.equal(await page.locator(".caption .warning").count(), 0, "the run is a clean one");
  });

  test(`a long reason covers no process (${viewport.width} px)`, async (t) => {
    const { open } = await chromium(t);
    const link = "?tab=play#v1/paxos?do=split.0-4;31:crash.3;recover.3.nothing;split.1-2;join;split.1-2&at=52";
    const page = await opened(open, link, options);
    await page.getByRole("button", { name: "agreement" }).tap();
    await page.locator(".lane-why", { hasText: "lost its disk" }).waitFor();
    await until(() => areInSight(page, 5), "five processes in sight");
  });
}

const SHORT_PHONE = { viewport: { width: 390, height: 664 }, touch: true, reducedMotion: "reduce" };

test("on a short phone, the workbench shows the whole sentence of a paused step", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?at=3", SHORT_PHONE);
  const hiddenHeight = await page.locator(".happened.is-paused").evaluate((it) => it.scrollHeight - it.clientHeight);
  assert.ok(hiddenHeight <= 1, `${hiddenHeight} px are cut off`);
  await until(() => areInSight(page, 5), "five processes in sight");
});

test("on a short phone, no text of Pastry's route is under 10 pixels", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=pastry", { ...SHORT_PHONE, simple: true });
  await page.getByRole("tab", { name: "Route" }).tap();
  const smallest = await page.locator(".fitted-content").evaluate(async (content) => {
    // The table is scaled in the frame after it has been measured.
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    const zoom = content.getBoundingClientRect().width / content.offsetWidth;
    const texts = [...content.querySelectorAll("*")].filter((it) => it.textContent && it.checkVisibility());
    return zoom * Math.min(...texts.map((it) => parseFloat(getComputedStyle(it).fontSize)));
  });
  assert.ok(smallest >= 9.95 && smallest < 30, `${smallest} px`);
});

test("a short phone has the speed and Start over in its menu, and a tall one beside the timeline", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=raft", { ...SHORT_PHONE, ...IPHONE, simple: true });
  const [track, menu] = [page.locator(".card-track"), page.locator(".top-menu")];
  const speed = (place) => place.getByRole("combobox", { name: "Speed" });
  const startOver = (place) => place.getByRole("button", { name: "Start over" });
  const counts = (place) => Promise.all([speed(place).count(), startOver(place).count()]);
  const hasMoves = async () => (await runView(page)).screen.acted.length > 0;

  await handle(page, 0).tap();
  await until(hasMoves, "the crash");
  assert.deepEqual(await counts(track), [0, 0]);
  await page.locator(".top-more").tap();
  assert.ok((await menu.getByText("Speed").boundingBox()).width > 20, "the list has a visible label");
  await speed(menu).selectOption({ label: "Slow" });
  await startOver(menu).tap();
  await menu.waitFor({ state: "hidden" });
  await until(async () => !(await hasMoves()), "the opening");

  await page.setViewportSize(SIZES[0]);
  assert.equal(await speed(track).inputValue(), "0");
  assert.deepEqual(await counts(track), [1, 1]);
  await page.locator(".top-more").tap();
  await menu.waitFor();
  assert.deepEqual(await counts(menu), [0, 0]);
});

test("a label without room does not stay on the neighbours of a tapped node", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=pastry", { ...SHORT_PHONE, viewport: { width: 390, height: 720 }, simple: true });
  await handle(page, 0).tap();
  await page.locator('[data-process="0"].is-down').waitFor();
  await outcomeReached(page);

  // A touch screen keeps the hover, but loses it if the ring moves. The focus would hide the label too.
  await handle(page, 0).hover();
  await handle(page, 0).blur();
  const label = page.locator('[data-process="0"]:hover .on-demand', { hasText: "Crashed" });
  assert.equal(await label.evaluate((it) => getComputedStyle(it).visibility), "hidden");
});
