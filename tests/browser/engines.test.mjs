// A first visit starts with a small engine, which hands over to the full engine when a request needs that.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { smallEngineFor, unpacked } from "../../www/engines.js";
import { accessible } from "./axe.mjs";
import { chromium, until } from "./support.mjs";

const FULL_ENGINE = /\/engine-[0-9A-Z]+\.(wasm|js)$/;

test("an address selects its engine", async () => {
  const packed = `#v1z/${deflateRawSync("pbft?n=7").toString("base64url")}`;
  const expected = {
    "": "paxos",
    "#v1/multi-paxos?n=3": "raft",
    [packed]: "pbft",
    "?lesson=raft": "raft",
    "?algorithm=dls": "consensus",
    "#v1/pastry": "overlays",
    "#v1/own": undefined,
    "#v1/paxos?ask=IVRhc2s": undefined,
    "#v1z/damaged": undefined,
    "?exercise=any": undefined,
  };
  for (const [address, engine] of Object.entries(expected)) {
    const { search, hash } = new URL(address, "http://localhost/");
    assert.equal(smallEngineFor(search, await unpacked(hash)), engine, address);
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

test("a link of another protocol opens in the same page", async (t) => {
  const page = await paxosWithCrash(t, (route) => route.continue());
  await page.evaluate(() => void (location.hash = "#v1/raft"));
  await until(() => page.evaluate(async () => (await bivalent.view()).protocol === "raft"), "Raft");
});

test("the light page reloads as the full one for an overlay, and Back returns to the run", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("#v1/paxos?n=3&at=6", { light: true });
  await page.locator('[data-process="0"]').waitFor();
  const programs = () =>
    page.evaluate(() => performance.getEntriesByType("resource").flatMap((it) => it.name.match(/page-.*wasm/) ?? []));
  assert.match((await programs()).join(), /^page-light-\w+\.wasm$/);
  await page.evaluate(() => void (location.hash = "#v1/pastry?nodes=64"));
  await page.locator("canvas.ring").waitFor();
  assert.match((await programs()).join(), /^page-\w+\.wasm$/);
  await page.goBack();
  await until(() => page.evaluate(async () => (await bivalent.view())?.step === 6).catch(() => false), "the run");
});

test("the light frame reloads as the full one when a script opens a history", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("embed.html?embed=1#v1/paxos");
  await page.locator('[data-process="0"]').waitFor();
  assert.ok((await page.evaluate(() => bivalent.command({ open: { link: "#v1/history" } }))).lab);
  await page.locator(".lab").waitFor();
});
