// The space-time diagram as people use it: looked at, pointed at, taken hold of, by mouse, by touch
// and by keyboard; with ten thousand events in it; and the thumbnails that it also draws.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { caption, events, fact, inView, isInView, labelled, nodes, opened, placeOf, point } from "./support/diagram.mjs";
import { showView } from "./support/frame.mjs";
import { clickAt, tapAt } from "./support/hand.mjs";
import { openList } from "./support/navigation.mjs";
import { phone } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

/** A run in which a proposer crashes at step 14 and comes back at step 30. */
const crashed = "#v1/paxos?do=14:crash.0;30:recover.0&at=43";

const step = (page) =>
  page.locator(".where").innerText().then((text) => Number(/\d+/.exec(text)[0]));
const fragment = (page) => page.evaluate(() => decodeURIComponent(location.hash));
/** Waits for the address that the page writes shortly after opening a run, which adds the digest. */
const writtenFragment = (page) => until(() => fragment(page).then((text) => text.includes("&d=") && text), "the digest");
const number = async (page, name) => Number(await fact(page, name));

/** Shows all of the run, from its first step to `last`. */
async function fitted(page, last) {
  await page.getByRole("button", { name: "Zoom to fit" }).click();
  await inView(page, 0, last);
}

test("an event says what led to it, lights up everywhere, and leads to its step", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  const at = await point(page, 27, 1);
  await page.mouse.move(at.x, at.y);
  await until(async () => (await caption(page)).startsWith("Step 27 at p1"), "the caption");
  assert.match(await caption(page), /22 events lead to it, ?13 follow from it, ?8 are concurrent/);
  assert.match(await caption(page), /It happened before step 43/);
  await clickAt(page, at);
  await until(async () => (await step(page)) === 27, "the step");
  assert.match(await caption(page), /It is the current one/);

  const apart = await point(page, 24, 4);
  await page.mouse.move(apart.x, apart.y);
  await until(async () => (await caption(page)).startsWith("Step 24 at p4"), "the other caption");
  assert.match(await caption(page), /It and step 27, the current one, are concurrent/);
  const title = await page.locator(".diagram .panel-head").boundingBox();
  await page.mouse.move(title.x + 5, title.y + 5);
  await until(async () => (await caption(page)).startsWith("Point at"), "the hint");
});

test("clocks tell what happened before what, or that they cannot tell", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  await page.locator(".view-menu").click();
  for (const name of ["Lamport clock", "Vector clock"]) await page.getByRole("button", { name }).click();
  await page.keyboard.press("Escape");
  await until(() => page.evaluate(() => location.hash.includes("lamport.vector")), "both clocks in the link");
  // With its timestamps the run takes more room than there is.
  await until(async () => !(await isInView(page, 27)), "room for the timestamps");
  await page.getByRole("button", { name: "Zoom to fit" }).click();
  await inView(page, 27, 43);
  const pointAt = (event, p) =>
    until(async () => {
      const at = await point(page, event, p);
      await page.mouse.move(at.x, at.y);
      await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))));
      return (await caption(page)).startsWith(`Step ${event} at p${p}`);
    }, `step ${event} under the pointer`);
  // The event stays under the pointer while its long caption is shown.
  await pointAt(27, 1);
  await page.mouse.down();
  await page.mouse.up();
  await until(async () => (await step(page)) === 27, "the step");
  await pointAt(24, 4);
  assert.match(await caption(page), /Lamport: \d+ < \d+, which does not imply/);
  assert.match(await caption(page), /Vectors: .* each have a greater entry, so the events are concurrent/);
});

test("a diagram is drawn by hand, and shared without its timestamps", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/diagram?n=4&event-clocks=vector&name=empty", 0);
  const drawn = (acts) => until(async () => (await fragment(page)).includes(acts), acts);
  const lowest = await point(page, 0, 3);
  await drag(page, await point(page, 1, 0), await point(page, 2, 1));
  await drawn("do=ask.0.send.1;next.0-1&");
  // One that is sent before it and arrives after it: the first is p0's second message now.
  await drag(page, await point(page, 0.5, 0), await point(page, 3, 2));
  await drawn("do=ask.0.send.2;ask.0.send.1;next.0-2;next.0-1&");
  await page.locator(".diagram-room").focus();
  for (const key of "d31") await page.keyboard.press(key);
  await drawn("next.0-1;ask.3.send.1;next.3-1&");
  const onLine = await point(page, 0.5, 3);
  await clickAt(page, onLine);
  await drawn("do=ask.3.event;ask.0.send.2;");
  assert.equal((await point(page, 0, 3)).y, lowest.y, "the lines stay in place when branches appear");
  await page.getByRole("button", { name: "Hide timestamps" }).click();
  await drawn("event-clocks=vector.hidden&");
  await page.locator(".diagram").getByRole("button", { name: "Show timestamps" }).click();
  await drawn("event-clocks=vector&");
  await page.getByRole("button", { name: "Hide timestamps" }).waitFor();
});

test("along Lamport time and along virtual time the same events are found", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  const byStep = await number(page, "unit");
  await page.getByRole("button", { name: "Lamport", exact: true }).click();
  await until(async () => (await number(page, "unit")) !== byStep, "another axis");
  const at = await point(page, 11, 1);
  await page.mouse.move(at.x, at.y);
  await until(async () => (await caption(page)).startsWith("Step 27 at p1"), "the event at 11");
  await page.getByRole("button", { name: "by time", exact: true }).click();
  await until(async () => (await number(page, "unit")) < 1, "microseconds");
  await inView(page, 255_300);
});

test("zoom, pan and fit by wheel, drag, buttons and keys", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  const unit = await number(page, "unit");
  const changed = (name, before) =>
    until(async () => (await number(page, name)) !== before, `${name} to change`);

  const place = await point(page, 30, 0);
  await page.mouse.move(place.x, place.y - 12);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -200);
  await page.keyboard.up("Control");
  await changed("unit", unit);
  assert.ok((await number(page, "unit")) > unit * 1.2, "nearer");
  const after = await point(page, 30, 0);
  assert.ok(Math.abs(after.x - place.x) < 2, "what lies under the pointer stays there");

  let origin = await number(page, "origin");
  await page.mouse.wheel(120, 0);
  await changed("origin", origin);
  origin = await number(page, "origin");
  await page.mouse.down();
  await page.mouse.move(place.x + 40, place.y - 12, { steps: 4 });
  await page.mouse.up();
  await until(
    async () => Math.abs((await number(page, "origin")) - origin - 40) < 1,
    "what is dragged to come along",
  );
  assert.equal(await step(page), 43, "a drag is not a click");

  await fitted(page, 43);
  const whole = await number(page, "unit");
  await page.locator(".diagram-room").focus();
  await page.keyboard.press("+");
  await changed("unit", whole);
  await page.keyboard.press("-");
  await until(async () => (await number(page, "unit")) === whole, "as it was");
  await page.keyboard.press("+");
  await page.keyboard.press("0");
  await until(async () => (await number(page, "unit")) === whole, "all of it again");
});

/** Drags from one point to another, and gives what `look` sees before the button is let go. */
async function drag(page, from, to, look = async () => {}) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, to.y, { steps: 3 });
  await page.mouse.move(to.x, to.y, { steps: 3 });
  const seen = await look();
  await page.mouse.up();
  return seen;
}

test("an arrowhead is dragged to another delivery, and one undo takes it back", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  await fitted(page, 43);
  const before = await writtenFragment(page);
  await drag(page, await point(page, 21, 2), await point(page, 24, 2));
  await until(async () => (await step(page)) === 24, "the new delivery");
  await until(async () => /21:hold\.1-9;24:next\.1-9/.test(await fragment(page)), "the address");
  const at = await placeOf(page, 24);
  assert.ok(Math.abs(at.y - (await point(page, 24, 2)).y) < 1, "it arrives at p2");

  await page.keyboard.press("Control+z");
  await until(async () => (await step(page)) === 43, "the step before");
  await until(async () => (await fragment(page)) === before, "the address before");
});

test("a message is drawn from one process to another, in the diagram and on the stage, and arrives", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/lamport?n=3&pattern=quiet", 0);
  const draw = async (from, to) => {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 5 });
    await page.mouse.up();
  };
  await draw(await point(page, 2, 0), await point(page, 3, 2));
  await until(async () => (await step(page)) === 2, "the message from p0 to arrive");
  const middle = async (id) => {
    const { x, y, width, height } = await page.locator(`[data-process="${id}"] .body-of`).boundingBox();
    return { x: x + width / 2, y: y + height / 2 };
  };
  await draw(await middle(2), await middle(1));
  await until(async () => (await step(page)) === 4, "the message from p2 to arrive");
  assert.match(await fragment(page), /do=ask\.0\.send\.2;next\.0-1;ask\.2\.send\.1/);
});

test("where an arrow cannot end it snaps back, and the reason is said", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  await fitted(page, 43);
  const before = await writtenFragment(page);
  await drag(page, await point(page, 21, 2), await point(page, 12, 2));
  await page.locator(".toast").waitFor();
  assert.match(await page.locator(".toast p").innerText(), /cannot arrive before it is sent/);
  assert.equal(await step(page), 43);
  assert.equal(await fragment(page), before, "nothing changed");
});

test("all of it by keyboard, and an arrival moved without dragging", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  await page.locator(".diagram-room").focus();
  await page.keyboard.press("ArrowRight");
  await until(async () => (await caption(page)).startsWith("Step 43 at p0"), "the present event");
  await page.keyboard.press("ArrowLeft");
  await until(async () => (await caption(page)).startsWith("Step 42 at p0"), "the one before");
  await page.keyboard.press("ArrowDown");
  await until(async () => (await caption(page)).startsWith("Step 36 at p1"), "the line below");
  await page.keyboard.press("Enter");
  await until(async () => (await step(page)) === 36, "its step");

  await page.keyboard.press("m");
  const menu = page.locator(".arrow-menu");
  await menu.waitFor();
  await accessible(page);
  const arrival = menu.locator("input");
  const sent = Number(/step (\d+)/.exec(await menu.locator(".quiet").innerText())[1]);
  assert.equal(await arrival.inputValue(), "36");
  await arrival.fill(String(sent));
  await page.keyboard.press("Enter");
  await menu.locator(".refusal").waitFor();
  assert.match(await menu.locator(".refusal").innerText(), new RegExp(`${sent}`));
  await menu.getByRole("button", { name: "Arrive a step earlier" }).click();
  await until(async () => (await step(page)) === 35, "a step earlier");
  await until(async () => (await arrival.inputValue()) === "35", "the menu to follow");
  await menu.locator(".refusal").waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await menu.waitFor({ state: "detached" });
  assert.ok(
    await page.evaluate(() => document.activeElement.matches(".diagram-room")),
    "the focus comes back to the diagram",
  );
});

test("with a finger: a tap points, a second one goes there, a button moves its arrival", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43, { viewport: phone, touch: true, language: "zh-CN" });
  const tap = async () => {
    const at = await point(page, 41, 0);
    await tapAt(page, at);
  };
  await tap();
  await until(async () => (await caption(page)).startsWith("第 41 步（p0）"), "the caption");
  assert.equal(await step(page), 43, "one tap only points");
  await page.locator(".caption-buttons .chip").nth(1).click();
  await page.locator(".arrow-menu").waitFor();
  await accessible(page);
  await page.keyboard.press("Escape");
  await page.locator(".arrow-menu").waitFor({ state: "detached" });
  await tap();
  await until(async () => (await step(page)) === 41, "the step");
});

test("while a run plays, however fast, its events are drawn and the present stays in view", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?learn=off&retry=45&spread=0&jitter=0", 0);
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  await page.evaluate(() => bivalent.play());
  // A slow machine takes more steps per frame and skips their events, so the share of drawn events is not checked.
  await until(async () => (await events(page)) > 500, "500 events while it plays");
  await page.evaluate(() => bivalent.pause());
  // The engine answers in order, so no step is under way after this.
  const present = await page.evaluate(async () => (await bivalent.view()).step);
  await until(async () => (await step(page)) === present, "the present");
  await inView(page, present);
  await until(() => placeOf(page, present).catch(() => null), "the present event to be drawn");
});

test("the fault tolerance table draws its runs in the theme's colours", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, crashed, 43);
  await openList(page, "Fault tolerance table");
  await page.locator(".failures").getByRole("button", { name: "Paxos", exact: true }).click();
  const picture = page.locator(".failures .scenario img").first();
  const source = async () => decodeURIComponent(await picture.getAttribute("src"));
  assert.ok((await source()).includes("#ffffff"), "light");
  assert.ok(await picture.evaluate((image) => image.decode().then(() => image.naturalWidth > 0)));
  await page.emulateMedia({ colorScheme: "dark" });
  await until(async () => (await source()).includes("#1c1f23"), "dark pictures");
});

test("the diagram draws what matters, and an arrowhead can be dragged there too", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await labelled(open, "#v1/lamport?n=3&name=happened-before&at=25", 25);
  const drawn = await nodes(page);
  assert.ok(drawn.has(25) && drawn.size < 20, "timer firings are left out");
  await page.mouse.move(drawn.get(25).x, drawn.get(25).y);
  await until(async () => (await caption(page)).startsWith("Step 25 at p2"), "the caption");
  await drag(page, drawn.get(15), { x: drawn.get(21).x + 30, y: drawn.get(21).y });
  await until(async () => (await fragment(page)).includes("&do="), "the moved arrival");
  await page.getByRole("button", { name: "Show all" }).click();
  await until(async () => (await fact(page, "nodes")) === "", "every step in order");
});

test("the chart of phases shows one sequence number at a time", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pbft?requests=2&at=200");
  await showView(page, "Phases");
  const name = (text) => page.locator(".instances", { hasText: text }).waitFor();
  await name("Sequence number 2");
  await page.getByRole("button", { name: "Previous sequence number" }).click();
  await name("Sequence number 1");
  await accessible(page);
});

test("the View menu turns time downwards and hides a process, and the link keeps both", async (t) => {
  const { open } = await chromium(t);
  const page = await labelled(open, "#v1/lamport?n=3&name=happened-before&at=12", 12);
  const lines = async () => new Set([...(await nodes(page)).values()].map(({ x }) => x)).size;
  await page.locator(".view-menu").click();
  await page.getByRole("button", { name: "Down", exact: true }).click();
  await until(async () => (await lines()) === 3, "three vertical lines");
  await page.getByRole("checkbox", { name: "p1" }).uncheck();
  await until(async () => (await lines()) === 2, "two vertical lines");
  await page.keyboard.press("Escape");
  const [target, { x, y }] = [...(await nodes(page))].findLast(([at]) => at < 12);
  await page.mouse.click(x, y);
  await until(async () => (await step(page)) === target, "the step of the clicked event");
  await until(async () => (await fragment(page)).includes("fig-hide=p1&fig-time=down"), "the link");
});
