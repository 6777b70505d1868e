// @ts-check
// Measures how long the page's worker takes to compute the outcome of an action. Each time also
// includes opening the run and building its view.

import { request } from "../../tests/browser/support/packets.mjs";
import { chromium, ready } from "../../tests/browser/support/support.mjs";

const TARGET_MS = 50;
const PROTOCOLS = `paxos raft multi-paxos pbft commit ben-or chandra-toueg dls initially-dead attempts ring register
  primary-backup total-order mutex lamport physical-clocks chord pastry kademlia one-hop own`.split(/\s+/);
const SIZES = [3, 5, 9];
/** Near the start, midway, and after most runs have decided. */
const STEPS = [3, 20, 100];

/**
 * Returns the actions that are tried with `n` processes. The last leaves no majority.
 * @param {number} n
 */
function actions(n) {
  const majority = Array.from({ length: (n + 1) / 2 }, (_, p) => `crash.${p}`);
  return ["crash.0", "split.1", "move.1.0.0", "lag.0.800", majority.join(";")];
}

/**
 * Opens each link in a worker, and returns the times in milliseconds. Runs in the page.
 * @param {Worker} worker
 * @param {typeof request} encode
 * @param {string[]} links
 */
async function measure(worker, encode, links) {
  const [OPEN, VIEW] = [0, 0];
  /** @type {number[]} */
  const times = [];
  // The first link is opened twice, because the worker is still loading.
  for (const link of [links[0], ...links]) {
    const start = performance.now();
    /** @type {Uint8Array} */
    const answer = await new Promise((resolve) => {
      worker.addEventListener("message", function hear({ data }) {
        if (data[0] !== 1) return;
        worker.removeEventListener("message", hear);
        resolve(data);
      });
      worker.postMessage(encode(1, OPEN, link));
    });
    if (answer[1] !== VIEW) throw new Error(`${link} does not open`);
    times.push(performance.now() - start);
  }
  worker.terminate();
  return times.slice(1);
}

/**
 * Prints the median, the 90th percentile and the maximum.
 * @param {string} name
 * @param {number[]} times
 */
function printRow(name, times) {
  const sorted = Float64Array.from(times).sort();
  const cells = [0.5, 0.9, 1].map((share) => sorted[Math.ceil(share * sorted.length) - 1].toFixed(1).padStart(10));
  console.log(name.padEnd(30), ...cells);
}

/** @type {(() => unknown)[]} */
const cleanups = [];
const { open } = await chromium({ after: (/** @type {() => unknown} */ cleanup) => cleanups.push(cleanup) });
const page = await open("");
await ready(page);
console.log("an outcome in the page, ms".padEnd(30), ...["median", "90%", "maximum"].map((title) => title.padStart(10)));
/** @type {number[]} */
const all = [];
for (const protocol of PROTOCOLS) {
  const links = SIZES.flatMap((n) =>
    STEPS.flatMap((step) => actions(n).map((action) => `#v1/${protocol}?n=${n}&do=${step}:${action}`)),
  );
  const times = await page.evaluate(`(${measure})(bivalentPage.engine(), ${request}, ${JSON.stringify(links)})`);
  printRow(protocol, times);
  all.push(...times);
}
printRow(`all (target: 90% under ${TARGET_MS})`, all);
for (const cleanup of cleanups) await cleanup();
