// The stage as a figure: what can be read off it without opening anything, with few processes and
// with many.  Conditions are waited for, never a span of time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { PAXOS, inPlace, phone } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const still = { reducedMotion: "reduce" };
const process = (page, id) => page.locator(`[data-process="${id}"]`);
const handle = (page, id) => process(page, id).locator(".body-of");
const menu = (page) => page.locator(".menu");
const tokens = (page) => page.locator(".token");

/** The step that the page shows. */
const step = (page) =>
  page.locator(".where").innerText().then((text) => Number(/\d+/.exec(text)[0]));

/** Opens a run that does not move by itself and takes it to a step. */
async function at(open, hash, wanted, options = still) {
  const page = await open(hash, options);
  await process(page, 0).waitFor();
  await until(async () => (await step(page)) === 0, "the start");
  for (let taken = 0; taken < wanted; taken++) {
    await page.keyboard.press("ArrowRight");
    await until(async () => (await step(page)) === taken + 1, `step ${taken + 1}`);
  }
  return page;
}

/** The middles and radii of all tokens. */
const middles = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll(".token .body-of")].map((disc) => {
      const { x, y, width, height } = disc.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    }),
  );

const apart = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

test("a process shows its role, its vote, its quorum and its decision", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3&proposers=1&jitter=0", 0);
  const words = (id) => process(page, id).locator(".glance").textContent();
  for (let taken = 0; taken < 60; taken++) {
    const said = await words(0);
    const votes = await process(page, 0).locator(".segment.have").count();
    if (/voted/.test(said) && votes > 0) break;
    await page.keyboard.press("ArrowRight");
    await until(async () => (await step(page)) === taken + 1, "a step");
  }
  assert.match(await words(0), /Proposer/);
  assert.match(await words(0), /voted.*X.*in 1/);
  assert.ok((await process(page, 0).locator(".segment.have").count()) >= 1, "votes gathered");
  assert.match(await process(page, 0).locator(".need").textContent(), /^\d\/2$/);
  await page.keyboard.press("Shift+ArrowRight");
  await page.keyboard.press("Shift+ArrowRight");
  await until(async () => (await page.locator(".decision").count()) === 3, "all to decide");
});

test("messages on one way lie beside each other, and many are one with their number", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3&proposers=1", 2);
  const token = tokens(page).first();
  const name = await token.getAttribute("data-message");
  // A bundle has the name of the copy that arrives first.
  const focus = () => page.locator(`[data-message^="${name}"] [role=button]`).first().focus();
  const count = await tokens(page).count();
  await focus();
  await inPlace(page, () => page.keyboard.press("u"));
  await until(async () => (await tokens(page).count()) === count + 1, "a copy");
  const all = await middles(page);
  for (const [nth, one] of all.entries()) {
    for (const other of all.slice(nth + 1)) assert.ok(apart(one, other) >= 16, "tokens overlap");
  }
  for (const copies of [2, 3, 4]) {
    await focus();
    await inPlace(page, () => page.keyboard.press("u"));
    await until(async () => {
      const link = await page.evaluate(() => decodeURIComponent(location.hash));
      return link.split(`dup.${name}`).length - 1 >= copies || /v1z/.test(link);
    }, "a copy");
  }
  await until(async () => (await page.locator(".token .count").allTextContents()).join() === "(+4)", "a bundle");
  await page.locator(`[data-message^="${name}"] [role=button]`).first().focus();
  await page.keyboard.press("Enter");
  await until(async () => (await menu(page).locator(".beside .row").count()) === 4, "the others");
});

test("no message hides a process, and words cover neither tokens nor processes", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, PAXOS, 0);
  for (let taken = 0; taken < 25; taken++) {
    await page.keyboard.press("ArrowRight");
    await until(async () => (await step(page)) === taken + 1, "a step");
    const covered = await page.evaluate(() => {
      const box = (element) => element.getBoundingClientRect();
      const shown = (element) => getComputedStyle(element).visibility === "visible";
      const said = [...document.querySelectorAll(".token .marker, .token .name-tag")].filter(shown).map(box);
      const labels = [...document.querySelectorAll(".glance")].filter(shown).map(box);
      const bodies = [...document.querySelectorAll(".process .body")].map(box);
      const meets = (a, b) =>
        a.left < b.right - 3 && b.left < a.right - 3 && a.top < b.bottom - 3 && b.top < a.bottom - 3;
      const middle = (r) => ({ x: r.x + r.width / 2, y: r.y + r.height / 2 });
      const inside = (a, b) => {
        const [p, q] = [middle(a), middle(b)];
        return Math.hypot(p.x - q.x, p.y - q.y) < b.width / 2;
      };
      return {
        words: said.filter((words, nth) => [...labels, ...said.slice(nth + 1)].some((other) => meets(words, other))).length,
        hidden: said.filter((face) => bodies.some((body) => inside(face, body))).length,
      };
    });
    assert.deepEqual(covered, { words: 0, hidden: 0 }, `step ${taken + 1}`);
  }
});

test("the words of messages, of links and of parts cover each other nowhere, also on a phone", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const link = "#v1/paxos?n=5&do=2:split.3-4;link.0-1.125.0.0;slow.0-2.30";
  const hand = { ...still, viewport: phone, touch: true };
  for (const options of [still, hand, { ...hand, language: "zh-CN" }]) {
    const page = await at(open, link, 6, options);
    await page.locator(".region-name").first().waitFor();
    assert.equal(await page.locator(".link-label").count(), 2);
    for (let taken = 6; taken < 25; taken++) {
      await page.keyboard.press("ArrowRight");
      await until(async () => (await step(page)) === taken + 1, "a step");
      const covered = await page.evaluate(() => {
        const shown = (element) => getComputedStyle(element).visibility === "visible";
        const words = [...document.querySelectorAll(".marker, .name-tag, .link-label, .region-name")]
          .filter(shown)
          .map((element) => [element.textContent, element.getBoundingClientRect()]);
        const meets = (a, b) =>
          a.left < b.right - 3 && b.left < a.right - 3 && a.top < b.bottom - 3 && b.top < a.bottom - 3;
        return words.flatMap(([text, box], nth) =>
          words.slice(nth + 1).filter(([, other]) => meets(box, other)).map(([other]) => [text, other]));
      });
      assert.deepEqual(covered, [], `step ${taken + 1}`);
    }
    await page.release();
  }
});

test("a link that loses or is slow shows it, with a word, one way", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3", 1);
  await page.locator('[data-link="0-1"] [role=button]').focus();
  await page.keyboard.press("Enter");
  await menu(page).locator("summary", { hasText: "p0 → p1" }).click();
  const form = menu(page).getByRole("form", { name: "Quality from p0 to p1" });
  await form.getByLabel("lost, %").fill("12.5");
  await form.getByLabel("extra delay, ms").fill("30");
  await form.getByRole("button", { name: "Set" }).click();
  await page.locator('[data-link="0-1"] .lossy.slow').waitFor();
  assert.deepEqual(await page.locator(".link-label").allTextContents(), ["12.5% lost, +30 ms"]);
  assert.match(await page.locator(".legend").textContent(), /lossy/);
  assert.match(await page.locator(".legend").textContent(), /slow/);
});

test("distance is time: a scale, and the change of latency while a process is dragged", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3", 1);
  assert.match(await page.locator(".scale").textContent(), /10 ms/);
  const box = await handle(page, 0).boundingBox();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + 80, box.y + 60, { steps: 4 });
  await page.locator(".callout", { hasText: /^\d+ ms faster$/ }).waitFor();
  await inPlace(page, () => page.mouse.up());
  await until(async () => (await page.locator(".callout, .drag-marks").count()) === 0, "the drag to end");
  await page.locator(".happened", { hasText: /p0 moves and is now \d+ ms from p1 and \d+ ms from p2/ }).waitFor();
});

test("the three properties of consensus and the gestures are named, also on a phone", async (t) => {
  const { open } = await chromium(t);
  for (const options of [still, { ...still, viewport: phone, touch: true }]) {
    const page = await at(open, "#v1/paxos?n=3", 1, options);
    assert.deepEqual(await page.locator(".lane-title:visible").allTextContents(), ["agreement", "validity", "termination"]);
    assert.match(await page.locator(".gestures").innerText(), /click.*menu.*drag/is);
    await page.release();
  }
});

test("a message offers Drop first and a process Crash", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3&proposers=1", 1);
  for (const [thing, first] of [[tokens(page).first(), /^Drop/], [process(page, 1), /^Crash/]]) {
    await thing.locator(".body-of").click();
    assert.match(await menu(page).locator(".button").first().innerText(), first);
    await accessible(page);
    await page.keyboard.press("Escape");
  }
});

test("with reduced motion nothing travels while the run goes on", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3&proposers=1", 1);
  const moves = page.evaluate(
    () =>
      new Promise((done) => {
        let moves = 0;
        const before = new Map();
        const look = () => {
          for (const token of document.querySelectorAll(".token")) {
            const [name, place] = [token.dataset.message, token.getAttribute("transform")];
            if (before.has(name) && before.get(name) !== place) moves += 1;
            before.set(name, place);
          }
          if (Number(/\d+/.exec(document.querySelector(".where").textContent)[0]) >= 6) done(moves);
          else requestAnimationFrame(look);
        };
        look();
      }),
  );
  await page.locator(".tool.primary").click();
  assert.equal(await moves, 0);
});

test("a message is where it belongs from its first picture, on a slow machine too", async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=3&proposers=1", 1);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.evaluate(() => {
    globalThis.astray = 0;
    globalThis.seen = new Set();
    const look = () => {
      for (const token of document.querySelectorAll(".token")) {
        globalThis.seen.add(token.dataset.message);
        if (!token.hasAttribute("transform")) globalThis.astray += 1;
      }
      requestAnimationFrame(look);
    };
    look();
  });
  await page.locator(".tool.primary").click();
  await until(() => page.evaluate(() => globalThis.seen.size >= 6), "six messages");
  assert.equal(await page.evaluate(() => globalThis.astray), 0);
});

test("fifty processes and hundreds of messages: one of them is still found and dropped", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await at(open, "#v1/paxos?n=50&proposers=6", 1);
  assert.equal(await page.locator(".process").count(), 50);
  await until(async () => (await tokens(page).count()) === 1, "a crowd");
  const drawn = await page.locator(".crowd .points").evaluateAll((all) => all.map((path) => path.getAttribute("d")));
  const messages = drawn.join("").match(/z/g).length;
  assert.ok(messages > 100, `${messages} messages are drawn`);

  // By keyboard, one after the other.
  const chosen = () =>
    page.evaluate(() => document.activeElement?.closest("[data-message]")?.dataset.message);
  await page.locator('.token [role=button][tabindex="0"]').focus();
  const first = await chosen();
  await page.keyboard.press("ArrowRight");
  await until(async () => (await chosen()) && (await chosen()) !== first, "the next message");
  const second = await chosen();
  await inPlace(page, () => page.keyboard.press("d"));
  await until(
    async () => (await page.evaluate(() => decodeURIComponent(location.hash))).includes(`drop.${second}`),
    "the drop",
  );

  // By pointer, where it is painted.
  const spot = await tokens(page).first().locator(".body-of").boundingBox();
  await page.mouse.click(spot.x + spot.width / 2, spot.y + spot.height / 2);
  await menu(page).waitFor();
  assert.match(await menu(page).locator("h2").innerText(), /prepare|promise|accept/);
  await accessible(page);
});

const simple = { ...still, simple: true };
const linked = (page, pattern) =>
  until(async () => pattern.test(await page.evaluate(async () => (await bivalent.view()).link)), String(pattern));
const centre = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

test("on the simple screen a click or a key acts at once, and a right click opens the menu", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/attempts?n=3&values=odd-one-out&rule=all&at=3", simple);
  await handle(page, 1).click({ button: "right" });
  await menu(page).waitFor();
  await page.keyboard.press("Escape");
  const message = page.locator('[data-message="0-2"] .body-of');
  const clicked = centre(await message.boundingBox());
  await message.click();
  assert.ok(apart(clicked, centre(await page.locator(".loss-cross").boundingBox())) < 12);
  await handle(page, 2).press("Delete");
  await page.locator('[data-process="2"].status-crashed').waitFor();
  await handle(page, 2).press("Space");
  await linked(page, /recover\.2/);
  assert.equal(await menu(page).count(), 0);
});

test("on the simple screen a process is slow at the edge, until it is moved back", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?n=3&at=30", simple);
  await handle(page, 2).hover();
  const stage = await page.locator(".stage-drawing").boundingBox();
  await page.mouse.down();
  await page.mouse.move(stage.x + 5, centre(stage).y, { steps: 3 });
  await page.locator(".callout", { hasText: "Very slow" }).waitFor();
  await page.mouse.up();
  await process(page, 2).getByText("slow: +600 ms").waitFor();
  // With the focus that the mouse has left, the key would step.
  await handle(page, 1).focus();
  await handle(page, 2).press("ArrowRight");
  await linked(page, /lag\.2\.0/);
});

test("a process answers hover, focus, press, drag and crash without the engine", async (t) => {
  const { open } = await chromium(t);
  for (const link of ["#v1/paxos?at=3", "#v1/pastry?ids=0010,0210,1020,2001,3110&at=3"]) {
    const page = await open(link, simple);
    const scaled = (factor) =>
      until(async () => (await handle(page, 1).evaluate((it) => getComputedStyle(it).scale)) === factor, `scale ${factor}`);
    const callout = (text) => page.locator(".callout", { hasText: text }).waitFor();
    const { x, y } = centre(await handle(page, 1).boundingBox());
    await page.evaluate(() => (Worker.prototype.postMessage = () => {}));

    await handle(page, 1).focus();
    await callout("Space to crash");
    await page.mouse.move(x, y);
    await callout("Click to crash, drag to slow");
    await scaled("1.08");
    await page.mouse.down();
    await scaled("0.95");
    await page.mouse.up();
    await page.locator('[data-process="1"].is-down .crash-sign').waitFor();

    await page.mouse.down();
    await page.mouse.move(x - 30, y + 30, { steps: 3 });
    await scaled("1.12");
    await page.locator(".home-spot").waitFor();
    assert.equal(await page.locator(".callout").count(), 1);
  }
});
