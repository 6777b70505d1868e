// How long a visitor waits and how much is downloaded, for every kind of link, until a process can be
// crashed by hand (in an overlay: until a key can be looked up). The server is as far and as slow as one
// on the internet: 60 ms away, 10 Mbit/s, files compressed with brotli.
//
//   node tools/bench/loading.mjs [--root dist] [--against OTHER_DIST] [--rounds 5]

import { readdir, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { create, saveData } from "../../tests/browser/support/profiles.mjs";
import { launch } from "../test/chromium.mjs";
import { types } from "../serve.mjs";
import { compress } from "../build/sizes.mjs";

const LATENCY_MS = 60;
const BYTES_PER_MS = 1250;
const PIECE = 16 * 1024;

/** What people open; the last one is a run with something done to it, as Share copies it. */
export const KINDS = {
  "first visit": "",
  paxos: "#v1/paxos",
  raft: "#v1/raft",
  lamport: "#v1/lamport",
  attempts: "#v1/attempts",
  pbft: "#v1/pbft",
  pastry: "#v1/pastry?nodes=64&seed=7",
  "README's embed": "embed.html?embed=1#v1/paxos?n=3&seed=7",
  "a shared link": "#v1/paxos?n=3&do=2:drop.0-3;crash.1&at=5",
};

const compressed = new Map();

/** A file as it travels: compressed where that helps. */
export function packed(path) {
  const pack = async () => {
    const bytes = await readFile(path);
    if (extname(path) === ".png") return { body: bytes, gzipBytes: bytes.length };
    return { body: await compress(bytes), gzipBytes: gzipSync(bytes, { level: 9 }).length, encoding: "br" };
  };
  if (!compressed.has(path)) compressed.set(path, pack());
  return compressed.get(path);
}

/** Serves a folder as from far away; `isSlow` says whether that is felt. Counts what travels. */
async function far(root, isSlow) {
  const [sent, gzipped] = [new Map(), new Map()];
  // One line for all connections: what is sent next begins when all before it has left.
  let free = 0;
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    const path = join(root, pathname.endsWith("/") ? `${pathname}index.html` : pathname);
    const file = await packed(path).catch(() => null);
    if (isSlow) await pause(LATENCY_MS);
    if (!file) return response.writeHead(404).end();
    response.writeHead(200, {
      "Content-Type": types[extname(path)] ?? "application/octet-stream",
      "Content-Length": file.body.length,
      ...(file.encoding && { "Content-Encoding": file.encoding }),
    });
    sent.set(pathname, file.body.length);
    gzipped.set(pathname, file.gzipBytes);
    for (let at = 0; at < file.body.length; at += PIECE) {
      const piece = file.body.subarray(at, at + PIECE);
      if (isSlow) {
        free = Math.max(free, performance.now()) + piece.length / BYTES_PER_MS;
        await pause(Math.max(0, free - performance.now()));
      }
      response.write(piece);
    }
    response.end();
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  // A failed test does not close the server, which must not keep the process alive.
  server.unref();
  const close = () => (server.closeAllConnections(), server.close());
  return { url: `http://127.0.0.1:${server.address().port}/`, sent, gzipped, close };
}

/** Does what a visitor wants to do first. */
async function use(page, link) {
  if (/#v1\/(pastry|one-hop|chord|kademlia)/.test(link) && !/[?&]n=/.test(link)) {
    if (link !== KINDS.pastry) return page.locator("canvas").first().waitFor();
    await page.getByRole("tab", { name: "Actions" }).click();
    return page.getByRole("button", { name: "Look up", exact: true }).first().click();
  }
  const process = page.locator('[data-process="0"]');
  const crash = page.locator(".menu").getByRole("button", { name: "Crash", exact: true });
  // Some protocols open with the diagram or the logs. There, the visitor takes a step.
  await process.or(page.locator(".diagram-room, .story-picture > svg, .embed .ledger svg, .place-first .ledger svg")).first().waitFor();
  if (!(await page.locator(".stage").count())) return page.evaluate(() => globalThis.bivalent.step(1));
  // A challenge has no menus, and may accept no crash.
  if (await page.locator('.steps [aria-current="step"]').count()) return page.evaluate(() => globalThis.bivalent.step(1));
  // Unlike a click, Enter opens the menu on every other screen.
  await process.locator(".body-of").press("Enter");
  // Not every protocol's processes can crash.
  if (!Object.values(KINDS).includes(link)) return page.locator(".menu").waitFor();
  await crash.click();
  await process.and(page.locator(".status-crashed, .status-stopped")).waitFor();
}

/**
 * Opens a link with an empty cache. Returns the bytes sent and the milliseconds until it can be used.
 * `profileFor` is `create` or, where the time does not matter, `borrow`. With `next`, a function that uses the page
 * further, only the bytes of that step are counted.
 */
export async function load(browser, root, link, { isSlow = false, profileFor = create, next } = {}) {
  // Compressing a program takes up to a minute, which must not count as its download.
  const programs = (await readdir(root)).filter((name) => /\.(css|js|wasm)$/.test(name));
  await Promise.all(programs.map((name) => packed(join(root, name))));
  const { url, sent, gzipped, close } = await far(root, isSlow);
  const profile = await profileFor(browser, { viewport: { width: 1280, height: 720 }, serviceWorkers: "block" }, url, root);
  const page = await profile.newPage();
  // What the page fetches while idle does not delay it, and would make the sizes depend on the machine's speed.
  await page.addInitScript(saveData);
  // Preparing a profile may have fetched files.
  for (const sizes of [sent, gzipped]) sizes.clear();
  // The other files are compressed on demand.
  page.setDefaultTimeout(60_000);
  const began = performance.now();
  await page.goto(url + link, { waitUntil: "commit" });
  await use(page, link);
  const took = performance.now() - began;
  if (next) {
    for (const sizes of [sent, gzipped]) sizes.clear();
    await next(page);
  }
  const [bytes, gzipBytes] = [sent, gzipped].map((sizes) => [...sizes.values()].reduce((sum, size) => sum + size, 0));
  await profile.release();
  close();
  return { bytes, gzipBytes, took, sent };
}

const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

async function main() {
  const { values } = parseArgs({
    options: {
      root: { type: "string", default: "dist" },
      against: { type: "string" },
      rounds: { type: "string", default: "5" },
    },
  });
  const builds = [values.root, values.against].filter(Boolean);
  const browser = await launch();
  console.log(`until it can be used: ${builds.map((build) => build.padStart(30)).join("")}`);
  for (const [kind, link] of Object.entries(KINDS)) {
    const found = builds.map(() => []);
    // Turn and turn about, so that a busy moment hits all builds.
    for (let round = 0; round < Number(values.rounds); round++) {
      for (const [place, build] of builds.entries()) found[place].push(await load(browser, build, link, { isSlow: true }));
    }
    const cells = found.map((loads) => {
      const thousands = (key, digits) => (median(loads.map((load) => load[key])) / 1000).toFixed(digits).padStart(5);
      return `${thousands("bytes", 0)} kB (gzip ${thousands("gzipBytes", 0)}) ${thousands("took", 2)} s`;
    });
    console.log(kind.padEnd(22) + cells.join("  "));
  }
  await browser.close();
}

if (import.meta.main) await main();
