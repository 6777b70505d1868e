// @ts-check
// Compares the random rounds of "Find a counterexample" in a warm engine with the same searches on one thread of the command.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chromium, ready } from "../../tests/browser/support/support.mjs";

const BIVALENT = process.env.BIVALENT ?? "target/release/bivalent";
const LINKS = ["#v1/paxos?n=3", "#v1/raft?n=3", "#v1/pbft"];

/** The fault budget and the work of a round, as in src/portfolio/tuning.rs. */
const LIMITS = { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };
const WORK = 100_000;
const ROUNDS = 10;
const REPETITIONS = 5;

/** @typedef {{ seconds: number, searches: number, steps: number }} Measurement */

/**
 * Runs the rounds in the page, on consecutive seeds.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<Measurement>}
 */
function measurePage(page) {
  const run = async (/** @type {{ limits: object, work: number, rounds: number }} */ { limits, work, rounds }) => {
    const start = performance.now();
    let [searches, steps] = [0, 0];
    for (let count = 0; count < rounds; count += 1) {
      const round = { random: { limits, from: searches, work } };
      const { searched } = await Reflect.get(globalThis, "bivalent").command({ search: { round } });
      searches += searched.samples;
      steps += searched.configurations;
    }
    return { seconds: (performance.now() - start) / 1000, searches, steps };
  };
  return page.evaluate(run, { limits: LIMITS, work: WORK, rounds: ROUNDS });
}

/**
 * Runs the searches with the first `count` seeds in the command.
 * @param {string} link
 * @param {number} count
 * @returns {Measurement}
 */
function measureCommand(link, count) {
  const limits = Object.entries(LIMITS).flatMap(([name, most]) => [`--${name}`, String(most)]);
  const words = ["explore", link, "--random", String(count), "--workers", "1", "--json", ...limits];
  const start = performance.now();
  const { searches, steps } = JSON.parse(execFileSync(BIVALENT, words, { encoding: "utf8", stdio: "pipe" }));
  return { seconds: (performance.now() - start) / 1000, searches, steps };
}

/** @param {Measurement[]} measurements */
const medianSeconds = (measurements) => measurements.map(({ seconds }) => seconds).sort((a, b) => a - b)[measurements.length >> 1];

/** @type {(() => Promise<void>)[]} */
const cleanups = [];
const { open } = await chromium({ after: (/** @type {() => Promise<void>} */ cleanup) => cleanups.push(cleanup) });
// With reduced motion, the home page does not play beside the measurement.
const page = await open("", { reducedMotion: "reduce" });
await ready(page);

console.log(`${"".padEnd(16)}${"command".padStart(10)}${"page".padStart(10)}${"ratio".padStart(8)}`);
for (const link of LINKS) {
  await page.evaluate((/** @type {string} */ link) => Reflect.get(globalThis, "bivalent").command({ open: { link } }), link);
  // The first rounds download the full engine, and run before the browser has optimized it.
  const { searches, steps } = await measurePage(page);

  /** @type {Measurement[]} */
  const inPage = [];
  /** @type {Measurement[]} */
  const inCommand = [];
  for (let count = 0; count < REPETITIONS; count += 1) {
    inPage.push(await measurePage(page));
    inCommand.push(measureCommand(link, searches));
  }
  assert.equal(inCommand[0].steps, steps, "the page and the command take the same steps");

  const [native, browser] = [inCommand, inPage].map(medianSeconds);
  const times = [native, browser].map((seconds) => `${seconds.toFixed(2)} s`.padStart(10));
  console.log(`${link.padEnd(16)}${times.join("")}${(browser / native).toFixed(1).padStart(8)}`);
}
for (const cleanup of cleanups) await cleanup();
