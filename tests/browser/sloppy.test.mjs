// Imprecise and accidental gestures: each does what was meant, or nothing, and none costs a challenge its card.

import assert from "node:assert/strict";
import { test } from "node:test";
import { MAX_SLIP, centreOf, click, drag, fingerStroke, mouseStroke, random, towards } from "./support/hand.mjs";
import { LESSONS, beat, beats, part } from "./support/lesson.mjs";
import { FINGER, MOUSE, challengeOf, settle, win } from "./support/moves.mjs";
import { closeShare, sharedText } from "./support/sharing.mjs";
import { handle, menu, opened, outcomeReached, runView } from "./support/story.mjs";
import { chromium, isDraft, ready, sample, until } from "./support/support.mjs";

const DESK = { simple: true, reducedMotion: "reduce", viewport: { width: 1366, height: 768 } };
const PHONE = { ...DESK, viewport: { width: 390, height: 664 }, touch: true };
const HANDS = [
  { name: "mouse", device: DESK, input: MOUSE, stroke: mouseStroke },
  { name: "finger", device: PHONE, input: FINGER, stroke: fingerStroke },
];

const PAXOS = "#v1/paxos?proposers=1&backoff=on&name=opening&at=1";

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const toast = (page, hasText) => page.locator(".toast", { hasText }).waitFor();
const moves = async (page) => (await runView(page)).screen.acted.map(({ kind }) => kind);
const hasMoves = (page, expected) => until(async () => String(await moves(page)) === String(expected), `the moves ${expected}`);

// Challenges

/** The kinds of item in a picture. */
const ITEMS = ["[data-process] .body-of", "[data-message] .body-of", ".id-name", ".stage-button", "[data-act]", "[data-replica]", "[data-place]"];

/** Returns a point on each kind of item in the card, on every event of a diagram, and on each picture's background. */
const targets = (page) =>
  page.locator(".card").evaluate((card, items) => {
    const at = (element, share) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + share * width, y: y + share * height };
    };
    const events = [...card.querySelectorAll(".diagram-drawing")].flatMap((canvas) => {
      const { x, y } = at(canvas, 0);
      const nodes = canvas.dataset.nodes?.split(" ").filter(Boolean) ?? [];
      return nodes.map((node) => node.split(":").map(Number)).map(([, dx, dy]) => ({ x: x + dx, y: y + dy }));
    });
    const first = items.map((item) => card.querySelector(item)).filter(Boolean);
    const all = [...first.map((it) => at(it, 0.5)), ...events, ...[...card.querySelectorAll(".card-picture")].map((it) => at(it, 0.15))];
    return all.filter(({ x, y }) => document.elementFromPoint(x, y)?.closest(".card-picture"));
  }, ITEMS);

/** Fails unless the card still has its challenge and a picture. */
async function remains(page, name, what) {
  await settle(page);
  const challenge = await challengeOf(page);
  assert.equal(challenge?.name, name, what);
  assert.ok(await page.locator(".card-picture :is(svg, canvas)").first().isVisible(), what);
  assert.ok(await page.locator(".card .sentence").first().isVisible(), what);
  return challenge;
}

/** Returns to the start of the challenge, with whichever button the card has for that. */
async function startOver(page, input) {
  const restart = page.locator(".card").getByRole("button", { name: /^(Start over|Try again)$/ });
  if (await restart.count()) {
    await input.press(restart.last());
  } else {
    while ((await challengeOf(page)).spent > 0) await page.evaluate(() => globalThis.bivalent.command("undo"));
  }
  await settle(page);
}

/** Presses, slips and drags on everything in the open challenge, and then wins it. */
async function fumble(page, { input, stroke }) {
  await settle(page);
  const { name } = await challengeOf(page);
  for (const at of await targets(page)) {
    const angle = 2 * Math.PI * random(page);
    const gestures = {
      slip: [at, towards(at, MAX_SLIP, angle)],
      "flat drag": [at, towards(at, 20, 0.1), towards(at, 70, 0.5)],
      drag: [at, towards(at, 20, angle), towards(at, 50, angle)],
    };
    for (const [kind, points] of Object.entries(gestures)) {
      await stroke(page, points);
      const { spent } = await remains(page, name, `${name}: a ${kind} at ${at.x}, ${at.y}`);
      // An operation that a click has picked up would take the next gesture for its new place.
      if (await page.locator(".lab-target").count()) await page.keyboard.press("Escape");
      if (spent > 0) await startOver(page, input);
    }
  }

  await startOver(page, input);
  await win(page, input);
}

/** The parts in which a drag has emptied the card, or has selected text that swallowed the next click. */
const REGRESSIONS = ["clocks/before", "adversary/blocked", "mutex/crash", "mutex/lost", "failures/failure"];

const PARTS = LESSONS.flatMap((lesson) => beats(lesson).filter((it) => it.challenge).map(({ name }) => `${lesson}/${name}`));

for (const hand of HANDS) {
  // On a phone, most diagrams are behind a tab.
  const always = hand.name === "mouse" ? REGRESSIONS : REGRESSIONS.slice(0, 1);
  const others = sample(PARTS.filter((it) => !always.includes(it)), hand.name === "mouse" ? 17 : 23);

  for (const address of [...always, ...others]) {
    test(`the challenge of ${address} survives a sloppy ${hand.name}`, async (t) => {
      const [lesson, name] = address.split("/");
      const { open } = await chromium(t);
      const page = await open(`?lesson=${lesson}&beat=${name}`, hand.device);
      await beat(page, part(lesson, name).title);
      await fumble(page, hand);
    });
  }

  test(`the home page's challenges survive a sloppy ${hand.name}`, async (t) => {
    const { open } = await chromium(t);
    const page = await open("", hand.device);
    await ready(page);
    for (let index = 0; index < 4; index++) {
      if (index > 0) await hand.input.press(button(page, /^Next( challenge)?$/));
      await until(async () => (await challengeOf(page)).index === index, `challenge ${index}`);
      await fumble(page, hand);
    }
  });

  // Clicks and drags

  test(`a ${hand.name} that stays within 12 px clicks, in every direction`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, PAXOS, hand.device);
    for (let eighth = 0; eighth < 8; eighth++) {
      const at = await centreOf(handle(page, 2));
      await hand.stroke(page, [at, towards(at, 11, (eighth * Math.PI) / 4)]);
      await hasMoves(page, ["crash"]);
      await hand.input.press(button(page, "Undo"));
      await hasMoves(page, []);
      await settle(page);
    }
  });

  test(`a ${hand.name} that drags a message makes no partition, and is told how to delay it`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, PAXOS, hand.device);
    await settle(page);
    const at = await centreOf(page.locator("[data-message] .body-of").last());
    for (let eighth = 0; eighth < 8; eighth++) {
      await hand.stroke(page, [at, ...[20, 70].map((far) => towards(at, far, (eighth * Math.PI) / 4))]);
      await toast(page, "To delay it");
      assert.deepEqual(await moves(page), []);
    }
  });

  test(`a ${hand.name} that draws a line from a node's name moves no node`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "?algorithm=pastry", hand.device);
    await settle(page);
    const middle = await centreOf(page.locator(".stage-drawing"));
    for (const id of [0, 3, 6, 9]) {
      const at = await centreOf(page.locator(`[data-process="${id}"] .id-name`));
      await hand.stroke(page, [at, { x: (at.x + middle.x) / 2, y: (at.y + middle.y) / 2 }, middle]);
      await hasMoves(page, ["partition"]);
      await hand.input.press(button(page, "Undo"));
      await hasMoves(page, []);
      await settle(page);
    }
  });

  test(`a ${hand.name} clicks a node by its name, and an operation in spite of a slip`, async (t) => {
    const { open } = await chromium(t);
    for (const algorithm of ["pastry", "chord", "one-hop"]) {
      const page = await opened(open, `?algorithm=${algorithm}`, hand.device);
      await settle(page);
      await hand.input.press(page.locator('[data-process="3"] .id-name'));
      await until(async () => /crash\.3\b/.test((await runView(page)).link), `the crash in ${algorithm}`);
      await page.release();
    }

    const page = await open("#v1/history", hand.device);
    const link = () => page.evaluate(async () => (await globalThis.bivalent.command("look")).lab.link);
    await page.locator('[data-place="1"]').waitFor();
    const [before, at] = [await link(), await centreOf(page.locator('[data-place="1"]'))];
    await hand.stroke(page, [at, towards(at, 11, Math.PI / 2)]);
    await page.locator(".lab-form").waitFor();
    assert.equal(await link(), before);
  });
}

test("a drag that is cancelled, taken back or useless makes no move, and says why", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, DESK);
  await settle(page);
  const [at, stage] = [await centreOf(handle(page, 2)), await page.locator(".stage-drawing").boundingBox()];
  const corner = { x: stage.x + 20, y: stage.y + 20 };

  for (const from of [at, corner]) {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(stage.x + stage.width / 2, stage.y + stage.height - 10, { steps: 3 });
    await page.locator(".drag-marks, .cut-line").waitFor();
    await page.keyboard.press("Escape");
    await page.locator(".drag-marks, .cut-line").waitFor({ state: "detached" });
    await page.mouse.up();
  }

  await mouseStroke(page, [at, towards(at, 60, 1), at]);
  await toast(page, "has not moved");
  await mouseStroke(page, [corner, towards(corner, 25, 0)]);
  await toast(page, "longer line");
  await mouseStroke(page, [corner, towards(corner, 90, 0)]);
  await toast(page, "one side");
  assert.deepEqual(await moves(page), []);
});

/** Returns a point on each element above the card's sentence that is no control and no picture. */
const blankSpots = (page) =>
  page.locator(".card").evaluate((card) => {
    const [{ left, right, top }, sentence] = [card, card.querySelector(".sentence")].map((it) => it.getBoundingClientRect());
    // A browser gives a finger's press to a button beside it.
    const buttons = [...card.querySelectorAll("button")].map((it) => it.getBoundingClientRect());
    const isNearButton = (x, y) => buttons.some((it) => x > it.left - 16 && x < it.right + 16 && y > it.top - 16 && y < it.bottom + 16);

    const spots = new Map();
    for (let y = top + 6; y < sentence.top - 1; y += 3) {
      for (let x = left + 14; x < right - 14; x += 6) {
        const element = document.elementFromPoint(x, y);
        const isBlank = card.contains(element) && !element.closest(".card-picture > *") && !isNearButton(x, y);
        if (isBlank && !spots.has(element)) spots.set(element, { x, y, name: element.getAttribute("class") });
      }
    }
    return [...spots.values()];
  });

for (const hand of HANDS) {
  test(`a ${hand.name} draws a partition from every blank part of the card`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, PAXOS, hand.device);
    await settle(page);
    const centres = await Promise.all([0, 1, 2, 3, 4].map((id) => centreOf(handle(page, id))));
    const mean = (axis) => centres.reduce((sum, it) => sum + it[axis], 0) / centres.length;
    const middle = { x: mean("x"), y: mean("y") };

    const spots = await blankSpots(page);
    assert.ok(spots.some(({ name }) => name === "chapters-room"), JSON.stringify(spots));
    for (const { x, y, name } of spots) {
      await hand.stroke(page, [{ x, y }, { x: (x + middle.x) / 2, y: (y + middle.y) / 2 }, middle]);
      await until(async () => String(await moves(page)) === "partition", `a partition from ${name} at ${x}, ${y}`);
      assert.equal(await page.evaluate(() => getSelection().toString()), "");
      await page.evaluate(() => globalThis.bivalent.command("undo"));
      await settle(page);
    }
  });
}

test("a move after Play is refused with its reason, by mouse and by keyboard", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=paxos-no-majority", DESK);
  await button(page, "Play").click();
  await page.locator(".sentence.is-missed").waitFor();
  for (const press of [click, (target) => target.press("Space")]) {
    await press(handle(page, 3));
    await toast(page, "Moves come before Play");
    await page.locator(".toast button").click();
  }
});

test("in a challenge, a message that is dragged onto its receiver crashes nobody", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=failures&beat=mute", DESK);
  await beat(page, part("failures", "mute").title);
  await settle(page);
  const { id, to } = (await runView(page)).messages[0];
  await drag(page, await centreOf(page.locator(`[data-message="${id}"] .body-of`)), await centreOf(handle(page, to)));
  await toast(page, "That drag does nothing here.");
  assert.equal((await challengeOf(page)).spent, 0);
});

/** Slips on one control of each kind in `scope`, and returns the kinds with whether the control got a click. */
async function slipOnControls(page, scope) {
  // No click has an effect, except that a label passes it on.
  await page.evaluate(() => {
    const note = (event) => {
      globalThis.clicked = event.target;
      event.stopImmediatePropagation();
      if (!event.target.closest("label") || event.target.matches("input, select")) event.preventDefault();
    };
    addEventListener("click", note, true);
  });

  const kinds = new Map();
  const controls = page.locator(scope).locator("a, button:enabled:not(.skip), label, summary").filter({ visible: true });
  for (const control of await controls.elementHandles()) {
    const kind = await control.evaluate((it) => `${it.localName}.${it.className} in .${it.parentElement.className}`);
    if (kinds.has(kind)) continue;

    await control.scrollIntoViewIfNeeded();
    const { x, y, width, height } = await control.boundingBox();
    const start = { x: x + Math.min(width / 2, 40) - MAX_SLIP / 2, y: y + height / 2 };
    await mouseStroke(page, [start, towards(start, MAX_SLIP / 2, 0), towards(start, MAX_SLIP, 0)]);
    kinds.set(kind, await control.evaluate((it) => (it.control ?? it).contains(globalThis.clicked ?? null)));
  }
  return [...kinds];
}

test("a click that slips reaches every kind of link, button and label", async (t) => {
  const { open } = await chromium(t);
  const home = await open("", DESK);
  await ready(home);
  await home.locator(".case-tiles a").first().waitFor();

  const settings = await opened(open);
  await settings.keyboard.press("u");
  await settings.locator("dialog label").first().waitFor();

  const kinds = [...(await slipOnControls(home, "body")), ...(await slipOnControls(settings, "dialog"))];
  // A draft has no page of all cases.
  if (!isDraft) kinds.push(...(await slipOnControls(await open("cases/", DESK), "body")));

  for (const name of ["a.", "button.", "label."]) assert.ok(kinds.some(([kind]) => kind.startsWith(name)), name);
  assert.deepEqual(kinds.filter(([, isClicked]) => !isClicked), []);
});

test("a double click repeats no fault and presses no new button, but steps twice", async (t) => {
  const { open } = await chromium(t);
  const raft = await opened(open, "?algorithm=raft", DESK);
  await button(raft, "Crash the leader").dblclick({ delay: 50 });
  await outcomeReached(raft);
  assert.deepEqual(await moves(raft), ["crash"]);

  const { step } = await runView(raft);
  await raft.locator(".card-step").first().dblclick();
  await until(async () => (await runView(raft)).step === step - 2, "two steps back");

  const bits = await open("?lesson=failures&beat=error", DESK);
  await beat(bits, part("failures", "error").title);
  await button(bits, "Hint").dblclick({ delay: 50 });
  await button(bits, "Show me").waitFor();
  assert.equal((await challengeOf(bits)).spent, 0);
  await bits.locator("[data-act]").first().dblclick({ delay: 50 });
  await settle(bits);
  assert.equal((await challengeOf(bits)).spent, 1);

  const phone = await opened(open, PAXOS, PHONE);
  const at = await centreOf(handle(phone, 2));
  const screen = await phone.context().newCDPSession(phone);
  const timestamp = Date.now() / 1000;
  for (const touchPoints of [[at], [], [at], []]) {
    await screen.send("Input.dispatchTouchEvent", { type: touchPoints.length ? "touchStart" : "touchEnd", touchPoints, timestamp });
  }
  await settle(phone);
  assert.deepEqual(await moves(phone), ["crash"]);
});

test("after a move with the mouse, Space and the arrow keys control playback", async (t) => {
  const { open } = await chromium(t);
  const presses = {
    "a button": (page) => button(page, "Crash the proposer").click(),
    "a process": (page) => click(handle(page, 3)),
    "a message": (page) => click(page.locator("[data-message] .body-of").last()),
    "a drag": async (page) => drag(page, await centreOf(handle(page, 4)), { x: 60, y: 300 }),
    "a menu": async (page) => {
      await handle(page, 3).click({ button: "right" });
      await menu(page).getByRole("button", { name: "Slow down" }).click();
    },
  };
  for (const [what, press] of Object.entries(presses)) {
    for (const key of what === "a process" ? ["Space", "ArrowLeft"] : ["Space"]) {
      const page = await opened(open, PAXOS, DESK);
      await settle(page);
      await press(page);
      await until(async () => (await moves(page)).length > 0, what);
      await outcomeReached(page);
      await page.evaluate(() => globalThis.bivalent.command({ back: { steps: 2 } }));
      await settle(page);

      const [before, { step }] = [await moves(page), await runView(page)];
      await page.keyboard.press(key);
      const hasMoved = (now) => (key === "Space" ? now > step : now === step - 1);
      await until(async () => hasMoved((await runView(page)).step), `${key} after ${what}`);
      assert.deepEqual(await moves(page), before, `${key} after ${what}`);
      await page.release();
    }
  }
});

test("Space plays after a click on any kind of control, and does not press it again", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, DESK);
  const controls = {
    Undo: async () => {
      for (const id of [1, 2]) await page.evaluate((act) => globalThis.bivalent.command({ act: { act } }), `crash.${id}`);
      await button(page, "Undo").click();
    },
    "Start over": () => button(page, "Start over").click(),
    "the size": () => page.locator(".card-size button").last().click(),
    "the speed": async () => {
      await page.locator(".card-speed select").click();
      await page.keyboard.press("Escape");
    },
    "a property": () => page.locator(".card .lane-head").first().click(),
    Share: async () => {
      await sharedText(page);
      await closeShare(page);
    },
    Rules: () => page.locator(".rules-button").click(),
    "a clause": () => page.locator("[data-switch]").first().click(),
  };
  await page.evaluate(() => addEventListener("click", () => globalThis.clicks++, true));

  for (const [what, press] of Object.entries(controls)) {
    await press();
    await settle(page);
    await page.evaluate(() => ((globalThis.clicks = 0), globalThis.bivalent.seek(1)));
    await page.keyboard.press("Space");
    await until(async () => (await runView(page)).step > 1, `Space after ${what}`);
    assert.equal(await page.evaluate(() => globalThis.clicks), 0, what);
    await page.evaluate(() => globalThis.bivalent.seek(1));
  }
});

test("a finger that rests still drags, and opens the menu only if it is lifted in place", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, PHONE);
  await settle(page);
  const [at, stage] = [await centreOf(handle(page, 0)), await page.locator(".stage-drawing").boundingBox()];
  const line = [stage.y + 10, stage.y + stage.height / 2, stage.y + stage.height - 10].map((y) => ({ x: at.x - 60, y }));

  for (const [points, kind] of [[line, "partition"], [[at, towards(at, 20, 0), towards(at, 70, 0)], "move"]]) {
    await fingerStroke(page, points, 650);
    await hasMoves(page, [kind]);
    assert.equal(await menu(page).count(), 0);
    await FINGER.press(button(page, "Undo"));
    await hasMoves(page, []);
    await settle(page);
  }

  await fingerStroke(page, [at], 650);
  await menu(page).getByRole("button", { name: "Slow down" }).waitFor();
  assert.deepEqual(await moves(page), []);
});

test("a click on a delivered arrow announces its new run", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/commit?n=3&name=opening&at=6", DESK);
  await settle(page);
  const canvas = page.locator(".diagram-drawing");
  const [box, nodes] = [await canvas.boundingBox(), await canvas.getAttribute("data-nodes")];
  const events = nodes.split(" ").map((node) => node.split(":").map(Number));
  // The vote that is sent in step 1 arrives in step 3.
  const [from, to] = [1, 3].map((step) => events.find(([own]) => own === step));
  await page.mouse.click(box.x + (from[1] + to[1]) / 2, box.y + (from[2] + to[2]) / 2);

  await page.locator(".sentence", { hasText: "Run 2:" }).waitFor();
  await button(page, "Undo").click();
  await hasMoves(page, []);
  assert.equal((await runView(page)).step, 6);
});

test("a keyboard's focus keeps its keys after a click elsewhere", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, DESK);
  await click(handle(page, 3));
  await hasMoves(page, ["crash"]);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Space");
  await hasMoves(page, ["crash", "repair"]);
});

test("on a phone, a drag from a letter scrubs, and a tap on it jumps", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=paxos", PHONE);
  await page.evaluate(() => globalThis.bivalent.command({ seek: { step: 2 } }));
  await settle(page);
  const letter = page.locator(".track-stop:not(.here)").first();
  const [from, track] = [await centreOf(letter), await page.locator("div.track").boundingBox()];
  await FINGER.drag(page, from, { ...from, x: track.x + track.width + 10 });
  const last = Number(await page.locator(".track input").getAttribute("max"));
  await until(async () => (await runView(page)).step === last, "the end");

  await FINGER.press(letter);
  await until(async () => (await runView(page)).step < last / 2, "the letter's step");
});

test("a result does not shift the processes", async (t) => {
  const { open } = await chromium(t);
  for (const device of [DESK, PHONE]) {
    for (const [algorithm, fault] of sample([["raft", "Crash the leader"], ["paxos", "Crash the proposer"], ["pbft", "Crash the primary"]], 3)) {
      const page = await opened(open, `?algorithm=${algorithm}`, device);
      await settle(page);
      const before = await page.locator(".stage-drawing").boundingBox();
      await button(page, fault).click();
      await page.locator(".card-chapters").waitFor();
      await settle(page);
      assert.deepEqual(await page.locator(".stage-drawing").boundingBox(), before, `${algorithm} at ${device.viewport.width} px`);
      await page.release();
    }
  }
});

test("a vertical line partitions on a screen that barely scrolls", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { ...PHONE, viewport: { width: 375, height: 553 } });
  await settle(page);
  const [top, stage] = [await centreOf(handle(page, 0)), await page.locator(".stage-drawing").boundingBox()];
  await FINGER.drag(page, { x: top.x - 60, y: stage.y + 10 }, { x: top.x - 60, y: stage.y + stage.height - 10 });
  await hasMoves(page, ["partition"]);
});
