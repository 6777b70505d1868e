// A first visit starts with a small engine, which hands over to another engine when a request needs that.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { smallEngineFor, unpacked } from "../../www/engines.js";
import { accessible } from "./support/axe.mjs";
import { nextPart } from "./support/lesson.mjs";
import { openList } from "./support/navigation.mjs";
import { chromium, engineTable, ready, until } from "./support/support.mjs";

const FULL_ENGINE = /\/engine-[0-9A-Z]+\.(wasm|js)$/;

test("an address selects its engine", async () => {
  const packed = `#v1z/${deflateRawSync("pbft?n=7").toString("base64url")}`;
  const expected = {
    "": "paxos",
    "#v1/multi-paxos?n=3": "raft",
    [packed]: "pbft",
    "?lesson=raft": "raft",
    "?lesson=clocks": "others",
    "?algorithm=dls": "consensus",
    "#v1/pastry": "overlays",
    "#v1/pastry?n=8": "pastry",
    "#v1/history": "histories",
    "#v1/constructor": undefined,
    "#v1/own": undefined,
    "#v1/paxos?ask=IVRhc2s": undefined,
    "#v1z/damaged": undefined,
    "?exercise=any": undefined,
  };
  for (const [address, engine] of Object.entries(expected)) {
    const { search, hash } = new URL(address, "http://localhost/");
    assert.equal(smallEngineFor(engineTable(), search, await unpacked(hash)), engine, address);
  }
});

/** Opens Paxos, with a crash on a second branch. `download(route)` handles requests for the full engine. */
async function paxosWithCrash(t, download) {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("#v1/paxos?n=3&at=6", { before: (page) => page.context().route(FULL_ENGINE, download) });
  await until(() => page.evaluate(() => globalThis.bivalent?.view().catch(() => null)), "the run");
  await page.evaluate(() => Promise.all([bivalent.seek(3), bivalent.command({ act: { act: "crash.1" } })]));
  return page;
}

const exportText = (page) =>
  page.evaluate(() =>
    bivalent.command({ export: { format: "text", figure: {} } }).then(
      (answer) => Object.keys(answer)[0],
      (error) => error.message,
    ),
  );

test("the handover shows progress and keeps the run, undo and the order of requests", async (t) => {
  let release;
  const released = new Promise((done) => (release = done));
  const page = await paxosWithCrash(t, (route) => released.then(() => route.continue()));
  const before = await page.evaluate(() => bivalent.view());
  const answers = page.evaluate(() =>
    Promise.all([
      bivalent.command({ export: { format: "text", figure: {} } }),
      bivalent.view(),
      bivalent.step(2),
      bivalent.command("undo"),
    ]),
  );
  await page.locator(".engine-loading progress").waitFor();
  await accessible(page);
  release();
  const [exported, after, stepped, undone] = await answers;
  assert.ok(exported.file);
  assert.deepEqual(after, before);
  assert.equal(stepped.step, before.step + 2);
  assert.equal(undone.view.step, 3);
  assert.equal(await page.locator(".engine-loading").count(), 0);
});

for (const lost of [".wasm", ".js"]) {
  test(`a failed download (${lost}) is reported, keeps the run and can be retried`, async (t) => {
    let isDown = true;
    const page = await paxosWithCrash(t, (route) =>
      isDown && route.request().url().endsWith(lost) ? route.abort() : route.continue(),
    );
    const [message, stepped] = await Promise.all([exportText(page), page.evaluate(() => bivalent.step(1))]);
    assert.match(message, /could not be downloaded/);
    assert.equal(stepped.step, 5);
    isDown = false;
    assert.equal(await exportText(page), "file");
    assert.equal(await page.evaluate(async () => (await bivalent.view()).step), 5);
    // The browser logs the failed request.
    page.faults.length = 0;
  });
}

/** Returns the engines that a page has downloaded, in order. */
const engines = (page) =>
  page.evaluate(() =>
    performance.getEntriesByType("resource").flatMap(({ name }) => {
      const found = /\/engine-(?:([a-z]+)-)?\w+\.wasm$/.exec(name);
      return found ? [found[1] ?? "full"] : [];
    }));

const isOpen = (page, protocol) =>
  until(() => page.evaluate(async (name) => (await bivalent.view())?.protocol === name, protocol), protocol);

const openLink = (page, link) =>
  page.evaluate((link) => bivalent.command({ open: { link } }).then(() => "opened", (error) => error.message), link);

test("another protocol opens with its own small engine, and Back restores the branches", async (t) => {
  const page = await paxosWithCrash(t, (route) => route.continue());
  await until(() => page.url().includes("crash.1"), "the address");
  const before = await page.evaluate(() => bivalent.view());
  await page.evaluate(() => void (location.hash = "#v1/raft"));
  await isOpen(page, "raft");
  await page.goBack();
  await isOpen(page, "paxos");
  assert.equal((await page.evaluate(() => bivalent.view())).digest, before.digest);
  assert.deepEqual(await engines(page), ["paxos", "raft"]);
});

for (const isDown of [false, true]) {
  test(`an invalid link of another protocol keeps the run${isDown ? ", also without the full engine" : ""}`, async (t) => {
    const page = await paxosWithCrash(t, (route) => (isDown ? route.abort() : route.continue()));
    const before = await page.evaluate(() => bivalent.view());
    assert.match(await openLink(page, "#v1/raft?n=many"), isDown ? /could not be downloaded/ : /`n`/);
    assert.deepEqual(await page.evaluate(() => bivalent.view()), before);
    assert.equal(await openLink(page, "#v1/raft"), "opened");
    // The browser logs the failed request.
    if (isDown) page.faults.length = 0;
  });
}

test("a first visitor goes to Raft, Chord, an exercise and through the PBFT lesson with one page load", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  let loads = 0;
  const before = (page) => page.on("request", (request) => (loads += request.isNavigationRequest()));
  const page = await open("", { before, reducedMotion: "reduce" });
  await page.locator("#skeleton").waitFor({ state: "detached" });
  await page.locator('.tiles [data-algorithm="raft"]').click();
  await isOpen(page, "raft");
  await page.goBack();
  await page.locator('.tiles [data-algorithm="chord"]').click();
  await isOpen(page, "chord");
  assert.deepEqual(await engines(page), ["paxos", "raft", "chord"]);

  await openList(page, "Exercises");
  await page.locator("dialog").getByRole("button", { name: /One late message/ }).first().click();
  await page.locator(".question").first().waitFor();

  await openList(page, "Lessons");
  await page.locator("dialog").getByText("PBFT").first().click();
  const title = page.locator(".lesson-beat h1");
  const parts = readFileSync(new URL("../../www/lessons/liars/en.md", import.meta.url), "utf8").match(/(?<=^## ).*(?= \{#)/gm);
  for (const [index, part] of parts.entries()) {
    await title.filter({ hasText: part }).waitFor();
    await page.locator(".card-picture :is(.stage, .diagram-room, .ledger, .quorums), .is-text-only").first().waitFor();
    if (index + 1 < parts.length) await nextPart(page);
  }
  assert.equal(loads, 1);
});

test("an embed opens a history without a reload", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("embed.html?embed=1#v1/paxos");
  await page.locator('[data-process="0"]').waitFor();
  assert.ok((await page.evaluate(() => bivalent.command({ open: { link: "#v1/history" } }))).lab);
  await page.locator(".lab-room").waitFor();
  assert.deepEqual(await engines(page), ["paxos", "histories"]);
});

for (const prefetch of [true, false]) {
  test(`an idle page ${prefetch ? "fetches" : "under Save-Data does not fetch"} the full engine and the offline copy`, async (t) => {
    const { open } = await chromium(t, { fresh: true });
    const page = await open("#v1/paxos?at=3", { prefetch, serviceWorkers: "allow", before: (page) => page.clock.install() });
    await page.locator('[data-process="0"]').waitFor();
    await page.evaluate(() => bivalent.view());
    await page.clock.runFor(10_000);
    if (prefetch) await until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), "the offline copy");
    const requested = [];
    page.on("request", (request) => requested.push(request.url()));
    assert.equal(await openLink(page, "#v1/raft"), "opened");
    assert.equal(requested.some((url) => /engine-raft-\w+\.wasm/.test(url)), !prefetch);
    assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), Number(prefetch));
  });
}

for (const [when, leave] of [
  ["opens an algorithm", (page) => page.locator('.tiles [data-algorithm="paxos"]').click()],
  ["makes a move", (page) => page.locator('[data-process="1"] .body-of').click()],
  ["returns", (page) => page.reload()],
]) {
  test(`an idle home page fetches the full engine and the offline copy only once its visitor ${when}`, async (t) => {
    const { open } = await chromium(t, { fresh: true });
    const page = await open("", { serviceWorkers: "allow", reducedMotion: "reduce", before: (page) => page.clock.install() });
    const requested = [];
    page.on("request", (request) => requested.push(request.url()));
    const hasFullEngine = () => requested.some((url) => FULL_ENGINE.test(url));
    await ready(page);
    await page.evaluate(() => bivalent.view());
    await page.clock.runFor(20_000);
    assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
    assert.equal(hasFullEngine(), false);

    await leave(page);
    await until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), "the offline copy");
    assert.equal(hasFullEngine(), true);
  });
}
