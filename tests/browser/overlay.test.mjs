// The page of large overlays: selecting and crashing nodes, lookups, long jobs, phones and the keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { clickAt } from "./support/hand.mjs";
import { NOT_IN_DRAFT, chromium, unsealed, until } from "./support/support.mjs";

const still = { reducedMotion: "reduce" };
const phone = { viewport: { width: 390, height: 844 }, touch: true };
const ring = (page) => page.locator("canvas.over").first();
const panel = (page) => page.locator(".overlay-panel");
const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const lane = (page) => page.locator(".lane").first();
const caption = (page) => page.locator(".overlay-caption");

/** Opens an overlay and waits until nothing is under way. */
async function opened(open, hash, options = still) {
  const page = await open(hash, options);
  await ring(page).waitFor();
  await settled(page);
  return page;
}

/** Waits until no work is under way. */
const settled = (page) =>
  until(async () => (await page.locator(".overlay-work").count()) === 0, "the work to be done");

/** Where an identifier's first 32 bits lie on the screen, on the ring when all of it is seen. */
async function onRing(page, top, part = 1) {
  const box = await ring(page).boundingBox();
  const radius = (Math.min(box.width, box.height) / 2.56) * part;
  const angle = (top / 2 ** 32) * 2 * Math.PI;
  return [
    box.x + box.width / 2 + radius * Math.sin(angle),
    box.y + box.height / 2 - radius * Math.cos(angle),
  ];
}

/** Chooses the node that is so many steps from the first one, by keys. */
async function chosen(page, steps) {
  await ring(page).focus();
  for (let i = 0; i < steps; i += 1) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await panel(page).getByText(`Links refer to this node by the number ${steps}.`).waitFor();
}

const link = (page) => page.evaluate(() => location.hash).then(unsealed);
const written = (page, pattern) =>
  until(async () => pattern.test(await link(page)), `the address to be like ${pattern}`);

test("a node is chosen and a key pressed on the ring: the route goes to the closest node, hop by hop", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=64&seed=7");
  await chosen(page, 2);
  const tables = panel(page).locator(".node-table caption");
  assert.deepEqual(await tables.allInnerTexts(), ["Leaf set", "Routing table", "Neighbourhood set"]);
  await page.getByRole("button", { name: "Look up a key" }).click();
  const [x, y] = await onRing(page, 0xa5de0000);
  await clickAt(page, { x, y });
  await written(page, /route\.2\./);
  const [, key] = /route\.2\.(\w+)/.exec(await link(page));
  const [keyX, keyY] = await onRing(page, Number.parseInt(key.padEnd(8, "0"), 16));
  // The browser reports whole pixels.
  assert.ok(Math.hypot(keyX - x, keyY - y) <= Math.SQRT2, `${key} is not at the click`);
  await until(async () => /closest live node/.test(await caption(page).innerText()), "the delivery");
  const hops = panel(page).locator(".hop.shown");
  assert.ok((await hops.count()) >= 2, "the hops are listed");
  // Each hop shares at least as many digits with the key as the one before.
  const digits = await panel(page).locator(".hop-ends .digits:last-child b").allInnerTexts();
  assert.ok(digits.every((text, nth) => nth === 0 || text.length >= digits[nth - 1].length), digits.join());
  assert.match(await lane(page).innerText(), /holds/);
});

test("the matched prefix of a key is highlighted in the overlay's base", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const overlay of ["kademlia?nodes=200", "pastry?nodes=200&b=2"]) {
    const page = await opened(open, `#v1/${overlay}&do=route.3.9f2c`);
    const hops = panel(page).locator(".hop");
    await hops.first().waitFor();
    const digits = await panel(page).locator(".route-title .digits").innerText();
    assert.match(digits, overlay.startsWith("k") ? /^1001111100101/ : /^2133023/);
    let told = 0;
    let before = "";
    for (const hop of await hops.all()) {
      const matched = await hop.locator(".hop-ends .digits:last-child b").innerText();
      assert.ok(digits.startsWith(matched), matched);
      // Kademlia says of the receiver how much it shares, Pastry of the sender how far the key matches.
      const why = await hop.locator("p").innerText();
      const [, count] = /shares (\d+) leading/.exec(why) ?? [];
      const [, prefix] = /matches the prefix (\w+);/.exec(why) ?? [];
      if (count) assert.equal(matched.length, Number(count));
      if (prefix && before) assert.equal(prefix, before);
      told += Number(Boolean(count || (prefix && before)));
      before = matched;
    }
    assert.ok(told > 0, `${overlay} says nowhere how much matches`);
    await page.release();
  }
  const page = await opened(open, "#v1/chord?nodes=200&do=route.3.9f2c");
  await panel(page).locator(".hop").first().waitFor();
  assert.equal(await panel(page).locator(".digits b").allInnerTexts().then((all) => all.join("")), "", "Chord compares no digits");
});

test("a key is typed in the overlay's base, and an invalid one is explained", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=16&b=2&l=4&m=4");
  const key = panel(page).getByRole("textbox", { name: "Key" });
  await key.fill("9");
  await key.press("Enter");
  await panel(page).getByRole("alert").filter({ hasText: "base 4" }).waitFor();
  await key.fill("3120");
  await key.press("Enter");
  await written(page, /route\.0\.d8$/);
  await caption(page).filter({ hasText: "delivered at node 3131" }).waitFor();
});

test("hops are animated unless motion is reduced", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=400&seed=3&do=route.9.c4", {});
  await until(async () => (await panel(page).locator(".hop").count()) >= 2, "a route of some hops");
  const all = await panel(page).locator(".hop").count();
  await until(async () => (await panel(page).locator(".hop.shown").count()) === all, "every hop");
  await panel(page).getByRole("button", { name: "From the start" }).click();
  await until(async () => (await panel(page).locator(".hop.shown").count()) === 0, "no hop");
  await panel(page).getByRole("button", { name: "Next hop" }).click();
  await until(async () => (await panel(page).locator(".hop.shown").count()) === 1, "one hop");
});

test("crashing adjacent nodes breaks delivery with a witness, and undo restores it", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=200&seed=5&repair=0");
  await chosen(page, 0);
  const count = panel(page).getByRole("spinbutton");
  assert.equal(await count.inputValue(), "8", "half of the 16 leaves are proposed");
  await count.fill("24");
  await panel(page).getByRole("button", { name: "Crash the arc" }).click();
  await written(page, /kill\.0\.24/);
  await until(async () => /is down/.test(await caption(page).innerText()), "a word on who is silent");
  await tab(page, "Actions").click();
  await panel(page).getByRole("button", { name: "Look up", exact: true }).click();
  // The tables alone violate the property, so the verdict does not show that the lookups have ended.
  await written(page, /lookups\./);
  await settled(page);
  await until(async () => /violated/.test(await lane(page).innerText()), "a wrong delivery");
  await lane(page).getByRole("button", { name: "Show the witness" }).click();
  await panel(page).locator(".hop").first().waitFor();
  await panel(page).locator(".warning").waitFor();
  for (let i = 0; i < 3; i += 1) await page.getByRole("button", { name: "Undo" }).click();
  await until(async () => !/kill/.test(await link(page)), "everything to be taken back");
  await until(async () => /All 200 nodes are up/.test(await page.locator(".overlay-told").innerText()), "all to be back");
});

test("a node is moved in the plane by a drag, and by keys", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=64&seed=7");
  await chosen(page, 1);
  const plane = page.locator("canvas.over").nth(1);
  await plane.focus();
  await page.keyboard.press("Shift+ArrowRight");
  await written(page, /move\.1\./);
  const before = await link(page);
  const [, x, y] = before.match(/move\.1\.(\d+)\.(\d+)/).map(Number);
  const box = await plane.boundingBox();
  const side = Math.min(box.width, box.height) / 1.06;
  const at = (fx, fy) => [box.x + box.width / 2 + (fx / 1e6 - 0.5) * side, box.y + box.height / 2 + (fy / 1e6 - 0.5) * side];
  await page.mouse.move(...at(x, y));
  await page.mouse.down();
  await page.mouse.move(...at(500_000, 300_000), { steps: 6 });
  await page.mouse.up();
  await written(page, /move\.1\.[45]\d{5}\.(29|30)\d{4}/);
  await page.getByRole("button", { name: "Undo" }).click();
  await until(async () => (await link(page)) === before, "the drag to be taken back");
});

test("selecting a node leaves the route, and selecting a hop does not", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=400&seed=3&do=route.9.c4");
  await until(async () => /delivered at/i.test(await caption(page).innerText()), "the delivery");
  await chosen(page, 20);
  await caption(page).filter({ hasText: /Node [0-9a-f]+ is selected/ }).waitFor();
  await tab(page, "Route").click();
  await caption(page).filter({ hasText: "delivered at" }).waitFor();
  const read = () =>
    panel(page).locator(".hop .row").evaluateAll((rows) => rows.map((row) => row.getAttribute("aria-current")));
  assert.notEqual((await read())[0], "step", "the last hop is read at first");
  await panel(page).locator(".hop .row").first().click();
  await until(async () => (await read()).indexOf("step") === 0, "the first hop to be read");
  assert.equal(await tab(page, "Route").getAttribute("aria-selected"), "true");
});

test("the shortcuts of runs have no effect, except undo and redo", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=64&seed=7&do=kill.3;kill.9");
  await page.evaluate(() => document.activeElement.blur());
  for (const key of ["ArrowRight", " ", "End", "v", "u", "b"]) await page.keyboard.press(key);
  await page.keyboard.press("Control+z");
  await written(page, /do=kill\.3$/);
  await page.keyboard.press("Control+y");
  await written(page, /do=kill\.3;kill\.9$/);
  assert.equal(await page.locator(".toast").count(), 0, "nothing was complained of");
});

test("on a phone a chosen node has its panel in sight, and a panel that is asked for comes into sight", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=64&seed=7", { ...still, ...phone, language: "zh-CN" });
  await page.touchscreen.tap(...(await onRing(page, 0x40000000)));
  const heading = panel(page).locator("h3").first();
  await heading.waitFor();
  const bar = await page.locator(".overlay-bar").boundingBox();
  const { y, height } = await heading.boundingBox();
  assert.ok(y + height <= bar.y, "whose tables they are is seen without scrolling");
  const entry = await panel(page).locator(".entry").first().boundingBox();
  assert.ok(entry.y + entry.height <= (await page.locator(".status-line").boundingBox()).y, "the first table is visible");
  await tab(page, "操作").tap();
  const field = panel(page).getByRole("spinbutton").first();
  await field.waitFor();
  const [control, status] = [await field.boundingBox(), await page.locator(".status-line").boundingBox()];
  assert.ok(control.y + control.height <= status.y, "the panel's first field is seen without scrolling");
});

test("a typed number is used exactly, and rejected if out of range", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=64&seed=7");
  await tab(page, "Actions").click();
  const number = panel(page).getByRole("spinbutton", { name: "Lookups" });
  const press = () => panel(page).getByRole("button", { name: "Look up", exact: true }).click();
  for (const text of ["", "-5", "999999999"]) {
    await number.fill(text);
    await press();
    assert.equal(await number.evaluate((it) => it.validity.valid), false, `"${text}" is no number of lookups`);
  }
  await number.fill("1234");
  await press();
  await written(page, /do=lookups\.1234$/);
});

test("One-Hop counts no lookups before the first action", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/one-hop?nodes=64&seed=7&do=kill.20");
  assert.match(await lane(page).innerText(), /no lookups since the last change/i);
});

test("everything is done by keyboard: select, look up, crash, zoom", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/chord?nodes=40&seed=2");
  await chosen(page, 3);
  await ring(page).focus();
  await page.keyboard.press("PageDown");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("k");
  await written(page, /route\.3\./);
  await ring(page).focus();
  await page.keyboard.press("Delete");
  await written(page, /kill\./);
  await page.keyboard.press("+");
  await page.keyboard.press("0");
  await until(async () => /39 of 40 nodes are up/.test(await page.locator(".overlay-told").innerText()), "one node less");
});

test("One-Hop's event reaches everybody along its slices and units, and its time can be moved", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/one-hop?nodes=100&seed=4");
  await tab(page, "Actions").click();
  await panel(page).getByRole("button", { name: "Advance time" }).click();
  await settled(page);
  await until(async () => (await panel(page).locator(`.chart[viewBox="0 0 320 48"]`).count()) >= 2, "the charts");
});

test("a damaged link opens its readable part with a warning", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=banana&seed=7&do=kill.3");
  assert.match(await page.locator(".overlay-warning").innerText(), /could not be read/);
  assert.match(await page.locator(".overlay-told").innerText(), /63 of 64 nodes are up/);
  await page.evaluate(() => { location.hash = "#v1/pastri?nodes=64"; });
  await until(async () => /pastri/.test(await page.locator(".toast").innerText()), "the reason");
  assert.match(await page.locator(".overlay-told").innerText(), /63 of 64 nodes are up/);
});

test("a run and an overlay take each other's place", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/kademlia?nodes=64&seed=7");
  await page.evaluate(() => { location.hash = "#v1/paxos?n=5"; });
  await page.locator('[data-process="0"]').waitFor();
  assert.equal(await page.locator(".overlay-places").count(), 0);
  await page.goBack();
  await page.locator(".overlay-places").waitFor();
  await page.reload();
  await page.locator(".overlay-places").waitFor();
});

/** Holds back the requests to the worker from the moment that work shows, until `resumeWork()`. */
const suspendWork = (page) =>
  page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    const held = [];
    Worker.prototype.postMessage = function (...message) {
      const post = () => postMessage.apply(this, message);
      if (held.length > 0 || document.querySelector(".overlay-work progress")) held.push(post);
      else post();
    };
    globalThis.resumeWork = () => {
      Worker.prototype.postMessage = postMessage;
      for (const post of held) post();
    };
  });

test("what is being typed stays while an overlay works", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pastry?nodes=300&build=joins", { ...still, before: suspendWork });
  await page.locator(".overlay-work progress").waitFor();
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  const nodes = page.locator("#parameter-nodes");
  await nodes.fill("400");
  assert.equal(await page.locator(".overlay-work").count(), 1, "it is still at work");
  await page.evaluate(() => globalThis.resumeWork());
  await settled(page);
  assert.equal(await nodes.inputValue(), "400");
});

test("a long job shows its progress and can be cancelled", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pastry?nodes=20000&seed=7");
  await tab(page, "Actions").click();
  await panel(page).getByRole("spinbutton", { name: "Lookups" }).fill("200000");
  // The work may be done within a second: it is broken off as soon as it shows.
  const stopped = page.evaluate(() => new Promise((done) => {
    const watch = new MutationObserver(() => {
      const stop = [...document.querySelectorAll("button")].find((button) => button.textContent.trim() === "Stop");
      if (!stop || !document.querySelector(".overlay-work progress")) return;
      watch.disconnect();
      stop.click();
      done();
    });
    watch.observe(document.body, { childList: true, subtree: true });
  }));
  await panel(page).getByRole("button", { name: "Look up", exact: true }).click();
  await stopped;
  await settled(page);
  await tab(page, "Metrics").click();
  await panel(page).locator(".chart").first().waitFor();
  // The address is written a moment after what it says.
  const done = /lookups\.(?!200000\b)\d+/;
  await until(async () => done.test(await link(page)), "the link to say what was done, not what was wished");
});

test("large One-Hop replays an event, and measures the events per second", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/one-hop?nodes=1000&crashed=40");
  await page.locator(".wave-line", { hasText: /after the crash, (\d+) of \1 nodes know/ }).waitFor();
  await page.locator(".id-detail").waitFor();
  assert.match(await page.locator(".event-rate").innerText(), /Events per second: 0\.\d\d/);
  await page.locator(".wave-line input").fill("0");
  await page.locator(".id-band.id-all-know").waitFor({ state: "detached" });
});
