// Bad luck while loading: files that are missing, damaged, late or of another version, no network, and a
// new version on the server. Either the run opens, or one sentence says what is wrong and "Try again" opens
// the run. BIVALENT_MATRIX=all tries every file in every way with every kind of link, in both browsers.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { KINDS } from "../../tools/bench/loading.mjs";
import { chromium, dist, firefox, until } from "./support/support.mjs";

const isWhole = process.env.BIVALENT_MATRIX === "all";

const links = { ...KINDS, "a lesson": "?lesson=paxos&beat=9" };
const faults = ["missing", "truncated", "previous", "late"];

/** What a visit may ask for; the other files are for other people's pages. */
// Of a missing page only the host can say that it is missing.
const files = readdirSync(dist, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => relative(dist, join(entry.parentPath, entry.name)))
  .filter((name) => !/^(previews|post|manual|icons)\/|^(embed\.js|licenses\.txt|raster-.*)$|\.(br|gz)$/.test(name));

/** Whether the run is there, or the sentence that says why not. Works in both browsers. */
const outcome = (page) =>
  page.evaluate(() => {
    const failure = document.getElementById("failure");
    if (failure && !failure.hidden) {
      const shown = [...failure.querySelectorAll("[data-cause]")].filter((words) => !words.hidden);
      return shown.map((words) => words.dataset.cause).join();
    }
    const isThere = document.querySelector('[data-process="0"], .diagram-room, .story-picture > svg, canvas.over, .card .ledger svg');
    return isThere ? "open" : "";
  });

const settled = (page) => until(() => outcome(page), "the run or a reason");

/** Opens a link while a file is spoiled, and again once the server is well. */
async function visit(open, link, trouble) {
  const page = await open(link);
  const found = await settled(page);
  page.faults.length = 0;
  trouble.file = null;
  if (found !== "open") {
    assert.match(found, /^(connection|missing|damaged)$/);
    await page.evaluate(() => document.getElementById("failure-again").click());
    await until(async () => (await outcome(page).catch(() => "")) === "open", "the run after trying again");
    page.faults.length = 0;
  }
  // Hundreds of open pages would slow down all that follow.
  await page.close();
}

/** A server on which one file at a time is spoiled; it notes which files are asked for. */
function troubled() {
  const trouble = { file: null, fault: null, asked: new Set() };
  const spoil = async (path) => {
    const name = path === "/" ? "index.html" : path?.slice(1);
    trouble.asked.add(name);
    if (name !== trouble.file) return null;
    if (trouble.fault !== "late") return trouble.fault;
    // As late as the others need to arrive, and more.
    await new Promise((done) => setTimeout(done, isWhole ? 10_000 : 500));
    return null;
  };
  return { trouble, server: { spoil, revalidate: true } };
}

for (const [name, browser] of Object.entries({ Chromium: chromium, Firefox: firefox })) {
  test(`a file that does not arrive as it should costs one press at most (${name})`, async (t) => {
    const { trouble, server } = troubled();
    const { open } = await browser(t, { server });
    const all = files
      .flatMap((file) => faults.map((fault) => ({ file, fault })))
      .filter(({ file, fault }) => !(file.endsWith(".html") && fault === "missing"));
    const kinds = Object.entries(links);
    // A file that a kind of link does not ask for cannot trouble it.
    const needed = new Map();
    for (const [kind, link] of isWhole ? kinds : []) {
      trouble.asked.clear();
      await visit(open, link, trouble);
      needed.set(kind, new Set(trouble.asked));
    }
    const chosen = all.flatMap((one, nth) => {
      if (isWhole) {
        const asking = kinds.filter(([kind]) => needed.get(kind).has(one.file));
        return asking.map(([kind, link]) => ({ ...one, kind, link }));
      }
      // A sample: each file of the home page with every other fault, and the kinds of links in turn.
      if (!/^(index|page-boot|page-[0-9A-Z]|engine-paxos|guard|style)/.test(one.file)) return [];
      const isChosen = (files.indexOf(one.file) + faults.indexOf(one.fault)) % 2 === 0;
      if (name === "Firefox" ? one.fault !== "missing" : !isChosen) return [];
      const [kind, link] = one.file.startsWith("engine") ? kinds[0] : kinds[nth % kinds.length];
      return [{ ...one, kind, link }];
    });
    for (const { file, fault, kind, link } of chosen) {
      await t.test(`${file} is ${fault}: ${kind}`, async () => {
        Object.assign(trouble, { file, fault });
        await visit(open, link, trouble);
      });
    }
  });
}

const kept = (page) => page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
const opened = (page) => until(async () => (await outcome(page)) === "open", "the run");

test("a first visit opens another protocol after the network is lost", async (t) => {
  const { open } = await chromium(t, { server: { revalidate: true } });
  const page = await open("#v1/paxos", { serviceWorkers: "allow" });
  await opened(page);
  await until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), "the service worker");
  await page.context().setOffline(true);
  const { view } = await page.evaluate(() => bivalent.command({ open: { link: "#v1/raft" } }));
  assert.equal(view.protocol, "raft");
  page.faults.length = 0;
});

test("who was here before finds every kind of run without a network, in a new tab and after F5", async (t) => {
  // A server that has files asked for anew is one whose cache time is over.
  const { open } = await chromium(t, { server: { revalidate: true } });
  const page = await open("", { serviceWorkers: "allow" });
  await opened(page);
  // The home page stores its offline copy at the second visit.
  await page.reload();
  await kept(page);
  const home = page.url().replace(/#.*/, "");
  await page.context().setOffline(true);
  for (const [kind, link] of Object.entries(links).filter(([, link]) => !link.startsWith("embed"))) {
    await t.test(kind, async () => {
      const tab = await page.context().newPage();
      await tab.goto(home + link);
      await opened(tab);
      await tab.reload();
      await opened(tab);
      await tab.close();
    });
  }
  // The browser says on the console that it looked for a new version in vain.
  page.faults.length = 0;
});
