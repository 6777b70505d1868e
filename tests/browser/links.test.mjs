// A link as those who give and get it meet it: short, with notes, paused, and honest when it was damaged.

import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseTab } from "./support/navigation.mjs";
import { sharedText } from "./support/sharing.mjs";
import { NOT_IN_DRAFT, chromium, firefox, until } from "./support/support.mjs";

const where = (page) =>
  page.evaluate(() => Number(/\d+/.exec(document.querySelector(".where")?.textContent ?? "")?.[0]));
const there = (page) => page.locator('[data-process="0"]').waitFor();
const warning = (page) => page.locator(".warning").first().textContent();

test("a note is written at any step, and the link opens paused where it was shared", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&seed=4");
  await there(page);
  await page.evaluate(async () => {
    await globalThis.bivalent.seek(12);
    await globalThis.bivalent.command({ note: { text: "three promises" } });
    await globalThis.bivalent.seek(9);
  });
  const link = new URL(await sharedText(page)).hash;
  assert.match(link, /at=9\b/);

  const other = await open(link);
  await chooseTab(other, "Workbench");
  await there(other);
  await until(async () => (await where(other)) === 9, "step 9");
  await other.evaluate(() => new Promise((done) => setTimeout(done, 500)));
  assert.equal(await where(other), 9, "nobody has pressed play");
  assert.equal(await other.locator(".note").count(), 0, "the note belongs to a later step");
  for (let step = 10; step <= 12; step++) {
    await other.keyboard.press("ArrowRight");
    await until(async () => (await where(other)) === step, `step ${step}`);
  }
  await other.locator(".note", { hasText: "three promises" }).first().waitFor();
});

test("an address written in the moment in which the run writes its own is followed", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&seed=4");
  await there(page);
  await page.evaluate(async () => {
    await globalThis.bivalent.seek(9);
    // The page is kept busy until its own address is due, so that it comes right after another, and
    // before the browser has told of that.
    setTimeout(() => { location.hash = "#v1/lamport?n=4"; }, 200);
    const due = performance.now() + 400;
    while (performance.now() < due);
  });
  await until(async () => (await page.locator("[data-process]").count()) === 4, "the clocks");
});

test("of a damaged link is shown what can be read, in both languages, with a word about it", async (t) => {
  const { open } = await chromium(t);
  const whole = "#v1/paxos?n=3&seed=7&do=3:crash.0;9:recover.0;12:crash.1;20:recover.1&at=30";
  for (const [language, hash, step, words] of [
    ["en", whole.replace("v1", "v9"), 30, /made by a newer version/],
    ["zh-Hans", whole.slice(0, whole.indexOf(":crash.1") + 4), 9, /链接不完整.*第 9 步/],
    ["en", `${whole}&d=0000`, 30, /another version of the engine, or changed in transit/],
  ]) {
    const page = await open(`?lang=${language}${hash}`);
    await there(page);
    assert.match(await warning(page), words);
    await until(async () => (await where(page)) === step, `step ${step}`);
    await page.release();
  }
  const page = await open("#v1/pacsos?n=3", {
    reducedMotion: "reduce",
    before: (page) => page.addInitScript(() => {
      globalThis.written = [];
      const write = history.replaceState.bind(history);
      history.replaceState = (state, title, address) => {
        globalThis.written.push(address);
        write(state, title, address);
      };
    }),
  });
  await page.locator(".toast", { hasText: "there is no protocol pacsos" }).waitFor();
  await there(page);
  // What could not be opened stays in the address until another run is opened.
  await page.keyboard.press("ArrowRight");
  await page.locator('[data-algorithm="raft"]').click();
  await until(() => page.url().includes("raft"), "the address of the run that is shown");
  const written = await page.evaluate(() => globalThis.written);
  assert.deepEqual(written.filter((address) => !/pacsos|raft/.test(address)), []);
});

test("a link from Share or the address bar says that it is incomplete if it is cut after a move", async (t) => {
  const { open } = await chromium(t);
  const options = { simple: true, reducedMotion: "reduce" };
  const sender = await open("?home=1#v1/paxos?n=3&do=3:crash.0;9:crash.1&at=12", options);
  await there(sender);
  await until(() => sender.url().includes("&d="), "the address of the run");

  for (const address of [sender.url(), await sharedText(sender)]) {
    const { hash } = new URL(address);
    const whole = await open(hash, options);
    await whole.locator(".story h1").waitFor();
    assert.equal(await whole.getByText("incomplete").count(), 0);
    await whole.release();

    const reader = await open(hash.slice(0, hash.indexOf(";9:crash")), options);
    await reader.getByText(/truncated it/).first().waitFor();
    await reader.release();
  }

  // Without a whole move, this link opens in Free play, which writes to the address bar.
  const cut = "#v1/pbft?begin&n=6&clients=2&name=opening&do=turn.0.equivocate";
  const early = await open(cut, options);
  await early.getByText(/truncated it/).first().waitFor();
  await chooseTab(early, "Workbench");
  await until(() => early.url().includes("tab=play"), "the address of the workbench");
  assert.equal(new URL(early.url()).hash, cut);
  await early.reload();
  await early.getByText(/truncated it/).first().waitFor();
  await early.release();

  const history = await open("#v1/history?begin&ops=0.w1.0-40;1.r1.5-12", options);
  await history.locator(".toast", { hasText: "link is incomplete" }).waitFor();
});

test("a link that is cut before its fields or in its task keeps its warning, and is never sealed again", async (t) => {
  const { open, url } = await chromium(t);
  const options = { simple: true, reducedMotion: "reduce" };
  for (const cut of ["?begin#v1/paxos", "?begin#v1/paxos?begin&n=3&ask=IVN0b3AgaXQ"]) {
    const page = await open(cut, options);
    await page.locator(".card .warning", { hasText: "truncated it" }).waitFor();
    await page.locator("#app .top-share").click();
    assert.doesNotMatch(await page.locator("dialog .link-field").inputValue(), /\.end/);
    await page.reload();
    await page.locator(".card .warning", { hasText: "truncated it" }).waitFor();
    await page.release();
  }

  const cut = "#v1/paxos?begin&name=opening&do=3:crash.0;crash.2;";
  const frame = await open(`embed.html?begin${cut}`, options);
  assert.equal(await frame.locator(".in-full").getAttribute("href"), url + cut);
  const empty = await open("embed.html?begin&lang=en", options);
  await empty.locator(".embed-error", { hasText: "link is incomplete" }).waitFor();
});

test("Firefox opens a link where it was shared, and says what is wrong with a damaged one", NOT_IN_DRAFT, async (t) => {
  const { open } = await firefox(t);
  for (const [hash, step, words] of [
    ["#v1/paxos?n=3&seed=7&do=3:crash.0&at=14&notes=14:look", 14, /look/],
    ["#v1/paxos?n=3&seed=7&do=3:crash.0;9:recovver.0&at=30", 3, /incomplete.*up to step 3/],
  ]) {
    const page = await open(`?lang=en&tab=play${hash}`);
    await until(async () => (await where(page)) === step, `step ${step}`);
    const told = () => page.evaluate(() => [...document.querySelectorAll(".note, .warning")].map((it) => it.textContent).join());
    await until(async () => words.test(await told()), String(words));
  }
});
