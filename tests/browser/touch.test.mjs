// Dragging by touch, with real touch events: the browser decides whether a finger scrolls.

import assert from "node:assert/strict";
import { test } from "node:test";
import { point } from "./support/diagram.mjs";
import { tap } from "./support/hand.mjs";
import { fragment, handle, menu, opened, phone, rewritten, runView } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";
import { shown, weblog } from "./support/weblog.mjs";

const PHONE = { viewport: phone, touch: true, reducedMotion: "reduce" };
const DIRECTIONS = { up: [0, -60], down: [0, 60], sideways: [-60, 0], diagonally: [35, -50] };

async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function swipe(page, from, [dx, dy]) {
  const session = await page.context().newCDPSession(page);
  const send = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  await send("touchStart", from);
  for (let part = 1; part <= 10; part++) await send("touchMove", { x: from.x + (dx * part) / 10, y: from.y + (dy * part) / 10 });
  await send("touchEnd");
  await session.detach();
}

/** Puts down two fingers, and spreads them sideways. The first one moves by `drag` before the second lands. */
async function pinch(page, from, drag = [0, 0]) {
  const session = await page.context().newCDPSession(page);
  const send = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  const finger = (id, dx) => ({ id, x: from.x + drag[0] + dx, y: from.y + drag[1] });
  await send("touchStart", { id: 0, ...from });
  await send("touchMove", finger(0, 0));
  await send("touchStart", finger(0, 0), finger(1, 40));
  for (let part = 1; part <= 10; part++) await send("touchMove", finger(0, -6 * part), finger(1, 40 + 6 * part));
  await send("touchEnd");
  await session.detach();
}

/** Makes the browser ignore `touch-action` within an SVG, as WebKit does. */
const ignoreInnerTouchAction = (frame) =>
  frame.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("svg * { touch-action: auto !important }");
    document.adoptedStyleSheets = [sheet];
  });

for (const [direction, by] of Object.entries(DIRECTIONS)) {
  test(`a finger drags a process ${direction}`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "#v1/paxos?at=3", PHONE);
    await ignoreInnerTouchAction(page);
    const from = await centre(handle(page, 3));
    await swipe(page, from, by);
    await rewritten(page, /move\.3\./);
    assert.equal(await menu(page).count(), 0);
  });
}

test("a vertical line makes a partition, unless the screen can scroll", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?proposers=1&at=0", { ...PHONE, simple: true });
  // The line passes to the left of p0, which is at the top.
  const [top, left] = [await centre(handle(page, 0)), await centre(handle(page, 4))];
  const stage = await page.locator(".stage-drawing").boundingBox();
  await swipe(page, { x: (left.x + top.x) / 2, y: stage.y + 24 }, [0, 120]);
  await rewritten(page, /split\./);
  assert.doesNotMatch(await fragment(page), /drop/);

  const { link } = await runView(page);
  const screen = page.locator(".screen");
  await screen.evaluate((it) => (it.lastElementChild.style.marginBottom = "100vh"));
  const { x, y, height } = await page.locator(".stage-drawing").boundingBox();
  await swipe(page, { x: x + 6, y: y + height - 6 }, [0, -120]);
  await until(() => screen.evaluate((it) => it.scrollTop), "the screen to scroll");
  assert.equal((await runView(page)).link, link);
});

test("no field is so small that iOS would magnify the page for it", async (t) => {
  const { open } = await chromium(t);
  const fields = "input:not([type=range], [type=checkbox], [type=radio]), select, textarea, [contenteditable=true]";
  for (const [address, key] of [["?algorithm=own"], ["?algorithm=paxos", "s"]]) {
    const page = await open(address, { ...PHONE, simple: true });
    await (key ? handle(page, 0) : page.locator(".cm-content").first()).waitFor();
    if (key) await page.keyboard.press(key);
    if (key) await page.locator("dialog").locator(fields).first().waitFor();

    const sizes = await page.locator(fields).evaluateAll((all) => all.map((it) => parseFloat(getComputedStyle(it).fontSize)));
    assert.ok(sizes.length > 0 && Math.min(...sizes) >= 16, `${address}: ${sizes}`);
    await page.release();
  }
});

test("a tap on a process still opens its menu", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?at=3", PHONE);
  await tap(handle(page, 3));
  await menu(page).waitFor();
  assert.doesNotMatch(await fragment(page), /move/);
});

test("a second finger cancels a drag, and a pinch magnifies the page without a partition", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?at=3", { ...PHONE, simple: true });
  const { link } = await runView(page);

  await pinch(page, await centre(page.locator(".stage-drawing")));
  await page.locator(".is-magnified").waitFor();
  assert.equal((await runView(page)).link, link);

  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setPageScaleFactor", { pageScaleFactor: 1 });
  await page.locator(".is-magnified").waitFor({ state: "detached" });
  await pinch(page, await centre(handle(page, 3)), [0, -60]);
  await page.locator(".is-lifted").waitFor({ state: "detached" });
  assert.equal((await runView(page)).link, link);
});

test("a second finger puts a dragged operation back", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?name=new-then-old", { ...PHONE, simple: true });
  const bar = page.locator('[data-place="2"]');
  const before = await bar.textContent();
  await pinch(page, await centre(bar), [-50, -50]);
  await page.getByRole("button", { name: "Undo", disabled: false }).waitFor();
  await runView(page);
  await until(async () => (await bar.textContent()) === before, "the operation as it was");
});

test("a second finger cancels the drag of a large overlay's node", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pastry?nodes=16&seed=7&do=move.1.500000.500000", { touch: true, reducedMotion: "reduce" });
  const plane = page.locator("canvas.over:not(.ring)");
  await plane.waitFor();
  const link = () => page.evaluate(() => bivalent.link());
  const before = await link();
  await pinch(page, await centre(plane), [0, -60]);
  assert.equal(await link(), before);
});

/** Opens an article that can scroll, with an embed of `link`. */
async function article(t, link) {
  const body = `<bivalent-run src="${link}"></bivalent-run>${"<p>Text</p>".repeat(100)}`;
  const { open } = await weblog(t, { body, script: true });
  const page = await open("", PHONE);
  await until(() => page.evaluate(() => Boolean(customElements.get("bivalent-run"))), "the element");
  await shown(page);
  const currentLink = () => page.evaluate(() => document.querySelector("bivalent-run").link());
  return { page, frame: page.frames().find((frame) => frame.url().includes("embed.html")), link: currentLink };
}

const scrolled = (page) => page.evaluate(() => scrollY);

test("in an article, a finger drags a process upwards, and scrolls from the background", async (t) => {
  const { page, frame, link } = await article(t, "#v1/paxos?at=3");
  await ignoreInnerTouchAction(frame);
  await swipe(page, await centre(handle(frame, 3)), DIRECTIONS.up);
  await until(async () => /move\.3\./.test(await link()), "the move");
  assert.equal(await scrolled(page), 0);

  const { x, y, height } = await frame.locator(".stage-drawing").boundingBox();
  await swipe(page, { x: x + 6, y: y + height * 0.6 }, DIRECTIONS.up);
  await until(() => scrolled(page), "the article to scroll");
});

test("in an article, a finger draws a message upwards in a diagram", async (t) => {
  const { page, frame } = await article(t, "#v1/diagram");
  const canvas = frame.locator(".diagram-drawing[data-unit]");
  const { x, y } = await canvas.boundingBox();
  const inner = await canvas.evaluate((it) => it.getBoundingClientRect().toJSON());
  const steps = () => page.evaluate(async () => (await document.querySelector("bivalent-run").view()).steps);
  const before = await steps();
  const [from, to] = [await point(frame, before + 0.5, 1), await point(frame, before + 0.5, 0)];
  await swipe(page, { x: from.x - inner.x + x, y: from.y - inner.y + y }, [10, to.y - from.y]);
  await until(async () => (await steps()) > before, "the message");
  assert.equal(await scrolled(page), 0);
});
