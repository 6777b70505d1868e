// Drags and imprecise clicks in the space-time diagram, with a mouse and a finger. `tests/pictures/drags.rs` enumerates
// the orders that drags give; these tests check that the page makes those drags out of real input.

import assert from "node:assert/strict";
import { test } from "node:test";
import { nodes, point } from "./support/diagram.mjs";
import { beat, part } from "./support/lesson.mjs";
import { FINGER, MOUSE, challengeOf, settle, win } from "./support/moves.mjs";
import { chromium, sample, until } from "./support/support.mjs";

const OPENING = "#v1/lamport?n=3&pattern=quiet&name=opening&do=ask.0.event;ask.0.send.1";
const STILL = { simple: true, reducedMotion: "reduce" };

/** Each hand follows a path exactly, because these tests choose their own slips and angles. */
const HANDS = {
  mouse: {
    options: { ...STILL, viewport: { width: 1366, height: 768 } },
    input: MOUSE,
    async stroke(page, [from, ...rest], beforeRelease) {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
      await beforeRelease?.();
      await page.mouse.up();
    },
  },
  finger: {
    options: { ...STILL, viewport: { width: 820, height: 700 }, touch: true },
    input: FINGER,
    async stroke(page, [from, ...rest], beforeRelease) {
      const screen = await page.context().newCDPSession(page);
      const send = (type, touchPoints, timestamp) => screen.send("Input.dispatchTouchEvent", { type, touchPoints, timestamp });
      // A finger that rests before it is lifted causes no fling.
      const earlier = Date.now() / 1000 - 0.2;
      await send("touchStart", [from], earlier);
      for (const at of rest) await send("touchMove", [at], earlier);
      await beforeRelease?.();
      await send("touchEnd", []);
      await screen.detach();
    },
  },
};

const viewOf = (page) => page.evaluate(() => bivalent.view());
const moves = async (page) => /do=([^&]*)/.exec((await viewOf(page)).link)?.[1];
const movesAre = (page, expected) => until(async () => (await moves(page)) === expected, expected);
const says = (page, text) => page.locator(".toast", { hasText: text }).waitFor();
const lineOf = async (page, process) => (await point(page, 0, process)).y;

/** Waits until the diagram draws this many events, and returns their points by step. */
async function drawn(page, count) {
  await page.locator(".diagram-drawing[data-nodes]").waitFor();
  await until(async () => (await nodes(page)).size === count, `${count} events`);
  await settle(page);
  return nodes(page);
}

async function undo(page, count) {
  await page.evaluate(() => bivalent.command("undo"));
  await drawn(page, count);
}

/** Returns each line's events in order: `e` for an internal one, `>2` for a send to p2, `<0` for a receipt from p0. */
async function lines(page) {
  const { events } = await page.evaluate(() => bivalent.command({ events: { from: 1, to: 100 } }).then((it) => it.events));
  const name = ({ received, sends }) => (received ? `<${received.from}` : sends.length > 0 ? `>${sends[0].to}` : "e");
  const shown = await nodes(page);
  return [0, 1, 2].map((line) => events.filter((it) => it.process === line && shown.has(it.step)).map(name));
}

for (const [name, { options, input, stroke }] of Object.entries(HANDS)) {
  test(`a ${name} draws a message between any two places, at any angle`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`${OPENING};4:ask.2.send.1&at=5`, options);
    const events = [...(await drawn(page, 5)).values()];
    const before = await lines(page);
    const ys = [await lineOf(page, 0), await lineOf(page, 1), await lineOf(page, 2)];

    const columns = [...new Set(events.map(({ x }) => x))].sort((a, b) => a - b);
    const gaps = columns.map((x, index) => (x + (columns[index + 1] ?? x + 80)) / 2);
    const isFree = ({ x, y }) => events.every((it) => Math.hypot(it.x - x, it.y - y) > 30);
    const places = [0, 1, 2].flatMap((line) => gaps.map((x) => ({ line, x, y: ys[line] }))).filter(isFree);
    const drags = places.flatMap((from) => places.filter((to) => to.line !== from.line && to.x >= from.x).map((to) => [from, to]));
    const rank = ({ x, y }) => events.filter((it) => Math.abs(it.y - y) < 2 && it.x < x).length;

    for (const [from, to] of sample(drags, 13)) {
      // The drag follows its own line at first.
      await stroke(page, [{ x: from.x, y: from.y }, { x: from.x + 15, y: from.y }, { x: to.x, y: to.y }]);
      await drawn(page, 7);
      const expected = structuredClone(before);
      expected[from.line].splice(rank(from), 0, `>${to.line}`);
      expected[to.line].splice(rank(to), 0, `<${from.line}`);
      assert.deepEqual(await lines(page), expected, JSON.stringify([from, to]));
      await undo(page, 5);
    }
  });

  test(`a ${name} moves an arrival, drops a message and crashes a process, and the other events stay`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`${OPENING};4:ask.2.send.1&at=5`, options);
    let at = await drawn(page, 5);
    await stroke(page, [at.get(3), { x: at.get(5).x + 40, y: at.get(5).y + 6 }]);
    await movesAre(page, "ask.0.event;ask.0.send.1;ask.2.send.1;next.2-1;next.0-1");
    await page.locator(".sentence", { hasText: "p1 receives timestamp 2 from p0, so its clock goes from 2" }).waitFor();

    // A click that slips by 10 pixels still hits what was pressed.
    const slipping = ({ x, y }) => [{ x, y }, { x: x + 6, y: y - 8 }];
    at = await drawn(page, 5);
    await stroke(page, slipping({ x: (at.get(3).x + at.get(4).x) / 2, y: (at.get(3).y + at.get(4).y) / 2 }));
    await movesAre(page, "ask.0.event;ask.0.send.1;ask.2.send.1;drop.2-1;next.0-1");

    await drawn(page, 4);
    const box = await page.locator(".diagram-drawing").boundingBox();
    await stroke(page, slipping({ x: box.x + 20, y: await lineOf(page, 2) }));
    await movesAre(page, "ask.0.event;ask.0.send.1;ask.2.send.1;drop.2-1;next.0-1;crash.2");

    at = await drawn(page, 5);
    await stroke(page, [{ x: at.get(1).x + 25, y: await lineOf(page, 1) }, { x: at.get(6).x + 60, y: await lineOf(page, 0) }]);
    await movesAre(page, "ask.0.event;ask.1.send.0;ask.0.send.1;ask.2.send.1;drop.2-1;next.0-1;crash.2;next.1-1");
  });

  test(`a ${name}'s drag that does nothing says why, and Escape cancels one`, async (t) => {
    const { open } = await chromium(t);
    const page = await open(`${OPENING};4:ask.2.send.1&at=5`, options);
    const at = await drawn(page, 5);
    const before = await moves(page);
    const by = ({ x, y }, dx, dy) => ({ x: x + dx, y: y + dy });

    await stroke(page, [at.get(1), by(at.get(1), 80, 4)]);
    await says(page, "end on another line");
    await stroke(page, [at.get(5), by(at.get(5), 30, 0)]);
    await says(page, "Drag past another event");
    const between = { x: at.get(1).x, y: (at.get(3).y + at.get(4).y) / 2 };
    await stroke(page, [between, by(between, 40, 0)]);
    await says(page, "start on a process's line");

    await stroke(page, [at.get(1), at.get(4)], () => page.keyboard.press("Escape"));
    await settle(page);
    assert.equal(await moves(page), before);
  });

  test(`a ${name} cannot move an arrival in a challenge, and a flat drag from it sends`, async (t) => {
    const { open } = await chromium(t);
    for (const puzzle of sample(["before", "apart", "jump", "inversion"], 4)) {
      const page = await open(`?lesson=clocks&beat=${puzzle}`, options);
      await beat(page, part("clocks", puzzle).title);
      const { step, link } = await viewOf(page);
      const arrival = (await drawn(page, step)).get(step);

      await stroke(page, [arrival, { x: arrival.x + 90, y: arrival.y + 5 }]);
      await says(page, "end on another line");
      assert.equal((await viewOf(page)).link, link);

      const last = (await viewOf(page)).processes.length - 1;
      await stroke(page, [arrival, { x: arrival.x + 30, y: arrival.y }, { x: arrival.x + 220, y: await lineOf(page, last) }]);
      await until(async () => (await challengeOf(page)).spent === 1, "the message");
      await page.evaluate(() => bivalent.command("undo"));
      await drawn(page, step);
      await win(page, input);
      await page.release();
    }
  });
}

test("a message that is drawn while the opening plays leaves no other in flight", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=lamport", { simple: true });
  await page.locator('.diagram-drawing[data-nodes*=":"]').waitFor();
  const { x, width } = await page.locator(".diagram-drawing").boundingBox();
  await HANDS.mouse.stroke(page, [{ x: x + width * 0.8, y: await lineOf(page, 1) }, { x: x + width * 0.95, y: await lineOf(page, 2) }]);
  await movesAre(page, "ask.0.event;ask.0.send.1;next.0-1;ask.2.send.1;next.2-1;ask.1.send.2;next.1-1");
  await page.getByRole("img", { name: "Space-time diagram of 7 events" }).waitFor();
});

test("a double click on a process's name crashes it once", async (t) => {
  const { open } = await chromium(t);
  const page = await open(`${OPENING};4:ask.2.send.1&at=5`, HANDS.mouse.options);
  await drawn(page, 5);
  const { x } = await page.locator(".diagram-drawing").boundingBox();
  await page.mouse.move(x + 20, await lineOf(page, 2));
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await drawn(page, 6);
  }
  assert.equal(await moves(page), "ask.0.event;ask.0.send.1;4:ask.2.send.1;6:crash.2");
});
