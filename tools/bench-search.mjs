// The same searches in the page's engine and in the command: how many times longer they take there.

import { execFileSync } from "node:child_process";
import { chromium, ready } from "../tests/browser/support.mjs";

const BIVALENT = process.env.BIVALENT ?? "target/release/bivalent";

/** How many times longer a search may take in a browser. */
const SLOWER = 2.5;

const whole = ["#v1/paxos?n=3&learn=off&proposers=3", { timeouts: 0 }];
const RULES = [
  ["promise-amnesia", { crashes: 1 }],
  ["vote-amnesia", { crashes: 1 }],
  ["late-persist", { crashes: 1 }],
  ["wrong-pick", { timeouts: 1 }],
  ["no-raise", { timeouts: 1 }],
  ["stale-replies", { timeouts: 1 }],
  ["count-twice", { duplicates: 1 }],
  ["count-by-value", { timeouts: 2 }],
  ["ballot-reuse", { crashes: 1, timeouts: 1, duplicates: 1 }],
];

const ends = [];
const { open } = await chromium({ after: (end) => ends.push(end) });
// With reduced motion, the home page does not play beside the measurement.
const page = await open("", { reducedMotion: "reduce" });
await ready(page);

const here = (link, faults) => {
  const options = Object.entries(faults).flatMap(([name, most]) => [`--${name}`, `${most}`]);
  const start = performance.now();
  try {
    execFileSync(BIVALENT, ["explore", link, "--json", ...options], { stdio: ["ignore", "pipe", "ignore"] });
  } catch (error) {
    if (error.status !== 1) throw error;
  }
  return (performance.now() - start) / 1000;
};

const there = (link, faults) =>
  page.evaluate(
    async ([link, given]) => {
      const faults = { crashes: 0, timeouts: 0, duplicates: 0, lies: 0, ...given };
      await bivalent.command({ open: { link } });
      const start = performance.now();
      for (;;) {
        const answer = await bivalent.command({ explore: { sought: "violation", faults, more: 1_000_000 } });
        if (answer.explored?.told) return (performance.now() - start) / 1000;
        if (!answer.explored) throw new Error(JSON.stringify(answer));
      }
    },
    [link, faults],
  );

const row = (name, link, faults) => {
  return there(link, faults).then((seconds) => {
    const native = here(link, faults);
    console.log(`${name.padEnd(18)} ${native.toFixed(2).padStart(7)} s ${seconds.toFixed(2).padStart(7)} s`);
    return [native, seconds];
  });
};

console.log(`${"".padEnd(18)} ${"command".padStart(9)} ${"page".padStart(9)}`);
const [native, seconds] = await row("everything", ...whole);
let longest = 0;
for (const [bug, faults] of RULES) {
  const [, seconds] = await row(bug, `#v1/paxos?n=3&learn=off&bug=${bug}`, faults);
  longest = Math.max(longest, seconds);
}
const word = (isReached) => (isReached ? "ok" : "NOT REACHED");
console.log(`${(seconds / native).toFixed(1)} times as long (target ${SLOWER}): ${word(seconds <= SLOWER * native)}`);
console.log(`a broken rule within ${longest.toFixed(2)} s`);
for (const end of ends) await end();
