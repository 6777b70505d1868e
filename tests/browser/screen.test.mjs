// The simple screen: first screens in free play, and the way to the workbench.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { click } from "./support/hand.mjs";
import { chooseTab } from "./support/navigation.mjs";
import { handle, opened, runView } from "./support/story.mjs";
import { chromium, sample, until } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };
const LAPTOP = { width: 1280, height: 720 };
const SHORT_PHONE = { width: 390, height: 664 };
const MAX_CONTROLS = 32;

const PAXOS = "#v1/paxos?proposers=1&backoff=on&name=opening";

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const outcome = (page) => page.locator(".sentence:not(.is-watching)");
const link = (page) => page.evaluate(async () => (await bivalent.view()).link);

async function crash(page, id) {
  await click(handle(page, id));
  await page.locator(`.card:has([data-process="${id}"]:is(.status-crashed, .status-stopped)) .sentence:not(.is-watching)`).waitFor();
}

test("a screen reader hears the visible sentence, and no events", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "", { simple: true });
  const region = await page.locator(".card-foot > [aria-live]").elementHandle();
  await button(page, "Try it yourself").click();
  await until(async () => (await region.textContent()).includes("Time stands still"), "the same region to change");
  assert.equal(await region.getAttribute("aria-live"), "polite");
  assert.equal(await page.locator(".narration").count(), 0);
});

test("an upright tablet stacks both pictures", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=raft", { ...STILL, viewport: { width: 820, height: 1180 } });
  const [network, log] = await Promise.all([0, 1].map((index) => page.locator(".card-picture").nth(index).boundingBox()));
  assert.ok(network.y + network.height <= log.y && log.y + log.height < 1180 && log.height > 250);
});

test("three clicks block Paxos, its remedy works, and Undo takes back one action", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, STILL);
  for (const id of [3, 4]) await crash(page, id);
  await page.locator(".sentence.is-survived").waitFor();
  await page.locator(".verdict-word.verdict-holds", { hasText: "for survivors" }).waitFor();
  await crash(page, 2);
  await page.locator(".sentence.is-stuck", { hasText: /majority/ }).waitFor();
  await page.locator(".lane-head", { hasText: "stuck" }).waitFor();
  await accessible(page);
  const blocked = await link(page);
  await page.locator(".sentence").getByRole("button", { name: /^Restart p\d$/ }).click();
  await page.locator(".sentence.is-survived").waitFor();
  await button(page, "Undo").click();
  await until(async () => (await link(page)) === blocked, "the blocked run");
});

for (const reducedMotion of ["reduce", "no-preference"]) {
  test(`a crash after the decision announces a new run, and Undo returns to the first (motion: ${reducedMotion})`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, `${PAXOS}&at=2`, { simple: true, reducedMotion });
    await crash(page, 4);
    // The announcement passes by itself, so the page keeps what it has said.
    await page.evaluate(() => {
      const region = document.querySelector(".card-sentence");
      globalThis.said = [];
      new MutationObserver(() => said.push(region.textContent)).observe(region, { subtree: true, childList: true, characterData: true });
    });

    await click(handle(page, 3));
    await page.locator(".sentence.is-survived", { hasText: "Run 2: X is chosen anyway." }).waitFor();
    assert.equal(await page.locator(".run-label").innerText(), "Run 2");
    const isAnnounced = await page.evaluate(() => said.some((text) => text.includes("Run 2, with p3 and p4 down.")));
    assert.ok(isAnnounced || reducedMotion === "reduce");

    await button(page, "Undo").click();
    await page.locator(".run-label").waitFor({ state: "detached" });
  });
}

for (const viewport of sample([SHORT_PHONE, LAPTOP], 2)) {
  test(`the row under a result leads to a chapter and back (${viewport.width} px)`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "?algorithm=pbft", { ...STILL, viewport });
    await button(page, "Crash the primary").click();
    const row = page.getByRole("group", { name: "How it came about" });
    await row.getByRole("button", { name: /takes over/ }).click();

    await page.locator(".sentence.is-chapter", { hasText: "p1 takes over" }).locator(".rule-chip").waitFor();
    await page.locator(".stage .faded").first().waitFor({ state: "attached" });
    await accessible(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

    await row.getByRole("button", { name: "Result" }).click();
    await page.locator(".sentence.is-survived").waitFor();
  });
}

test("an opening plays by itself and repeats, and the visitor can skip from an action to its outcome", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=commit", { simple: true });
  const letter = page.locator(".sentence-mark");
  await letter.filter({ hasText: "d" }).waitFor();
  await letter.filter({ hasText: /[abc]/ }).waitFor();
  // A slow machine could reach the outcome between two calls, so the page presses the button itself.
  const skipped = page.waitForFunction(() => {
    const skip = document.querySelector(".sentence .skip");
    const said = document.querySelector(".sentence > p").textContent;
    skip?.click();
    return skip && said;
  }, null, { polling: 10 });
  await button(page, "Crash the coordinator").click();
  assert.match(await (await skipped).jsonValue(), /p0 crashes/);
  await page.locator(".sentence.is-stuck", { hasText: /voted yes/ }).waitFor();
  await button(page, "Play").waitFor();
});

test("Space pauses a run that waits at a caption", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=raft", { simple: true });
  await page.locator(".sentence-mark", { hasText: "a" }).waitFor();
  await page.keyboard.press("Space");
  await button(page, "Play").waitFor();
});

test("a phone resizes Paxos, partitions it and heals it", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { ...STILL, viewport: SHORT_PHONE, touch: true });
  for (let added = 0; added < 3; added++) await button(page, "Add a process").tap();
  await handle(page, 7).waitFor();
  await button(page, "Undo").tap();
  await page.locator(".card-size", { hasText: "7" }).waitFor();

  await button(page, "Partition").tap();
  for (const name of ["p0", "p1", "p2"]) await page.getByRole("checkbox", { name }).check();
  await page.getByRole("dialog").getByRole("button", { name: "Partition", exact: true }).tap();
  await outcome(page).waitFor();
  assert.equal((await runView(page)).cuts.length, 2 * 3 * 4);

  await page.locator(".screen-actions").getByRole("button", { name: "Heal the network" }).tap();
  await page.locator(".sentence.is-survived").waitFor();
  assert.deepEqual((await runView(page)).cuts, []);
});

test("the track of an endless opening reaches its last stop before it plays", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=raft", STILL);
  const { script } = await page.evaluate(() => bivalent.view());
  assert.equal(await page.getByRole("slider").getAttribute("max"), String(script.stops.at(-1).step));
});

test("the workbench has the same run and undo history", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=paxos", STILL);
  await crash(page, 3);
  const run = await link(page);
  await chooseTab(page, "Workbench");
  await page.locator(".places").waitFor();
  assert.equal(await link(page), run);
  await page.locator(".timeline").getByRole("button", { name: "Undo" }).click();
  await page.locator(".status-crashed").waitFor({ state: "detached" });
});

test("a link opens at its step, in the workbench if only that can show it", async (t) => {
  const { open } = await chromium(t);
  for (const [address, screen] of [
    ["#v1/paxos?do=3:crash.0&at=7", ".card"],
    ["?home=1#v1/attempts?n=3&rule=all&at=7", ".card"],
    ["?tab=play#v1/paxos?at=7", ".places"],
    ["#v1/paxos?n=10&at=7", ".places"],
    ["#v1/paxos?event-clocks=vector&at=7", ".places"],
  ]) {
    const page = await open(address, { simple: true });
    await page.locator(`#app > main ${screen}`).waitFor();
    await button(page, "Play").waitFor();
    assert.match(await link(page), /at=7\b/, address);
    await page.release();
  }
});

for (const [size, options] of sample([
  ["a short phone", { viewport: SHORT_PHONE, touch: true, language: "zh-CN", theme: "dark" }],
  ["a laptop", { viewport: LAPTOP }],
], 2)) {
  test(`on ${size}, first screens are small, and show the outcome without scrolling`, async (t) => {
    const { open } = await chromium(t);
    for (const name of ["raft", "pbft", "commit", "lamport", "pastry"]) {
      const page = await open(`?algorithm=${name}`, { ...STILL, ...options });
      await page.locator(".rules-button").waitFor();
      const controls = await page.locator("#app :is(a, button:enabled, input, select):not(.card-pictures *):visible").count();
      assert.ok(controls <= MAX_CONTROLS, `${name} has ${controls} controls`);
      await page.locator(".screen-actions .move").first().click();
      await outcome(page).waitFor();
      const overflows = (all) => all.some((it) => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1);
      assert.equal(await page.locator(".screen, .sentence > p").evaluateAll(overflows), false, name);
      await accessible(page);
      await page.release();
    }
  });
}
