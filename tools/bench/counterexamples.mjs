// @ts-check
// How long a visitor waits for "Find a counterexample" after choosing a broken rule, for each variant that the tests convict.
//
//   node tools/bench/counterexamples.mjs [SECONDS [BUG...]]   gives up on a bug after SECONDS, 60 by default

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { launch } from "../test/chromium.mjs";
import { serve } from "../serve.mjs";

const timeout = 1000 * Number(process.argv[2] ?? 60);
const BIVALENT = process.env.BIVALENT ?? "target/release/bivalent";

/** Runs the command and parses its JSON output. @param {string[]} words */
const query = (...words) => JSON.parse(execFileSync(BIVALENT, [...words, "--json"], { encoding: "utf8", stdio: "pipe", maxBuffer: Infinity }));

/** The seeded bugs that the search must find, as in tests/support/variants. @type {[string, string][]} */
const variants = [];
const testSource = readFileSync("tests/support/variants/mod.rs", "utf8").split("\n");
const { protocols, overlays } = query("list");
for (const { name } of protocols) {
  // The bugs of overlays need identifiers of their own.
  if (overlays.some((/** @type {{ name: string }} */ overlay) => overlay.name === name)) continue;
  /** @type {{ name: string, options: [string, string][] }[]} */
  const parameters = query("run", `#v1/${name}?at=0`).parameters;
  const skipped = testSource.find((line) => line.includes(`("${name}", &[`)) ?? "";
  for (const [bug] of parameters.find((parameter) => parameter.name === "bug")?.options.slice(1) ?? []) {
    if (!skipped.includes(`"${bug}"`)) variants.push([name, bug]);
  }
}

const server = await serve({ root: process.env.BIVALENT_DIST ?? "dist" });
const browser = await launch();
const page = await browser.newPage({ locale: "en", reducedMotion: "reduce", serviceWorkers: "block" });

/** @type {number[]} */
const times = [];
for (const [protocol, bug] of variants) {
  if (process.argv.length > 3 && !process.argv.includes(bug)) continue;
  await page.goto(`${server.url}?${times.length}&tab=play#v1/${protocol}`);
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  await page.locator("#parameter-bug").selectOption(bug);
  await page.locator(".broken-rule").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.locator(".actions").getByRole("button", { name: "Find a counterexample" }).click();
  const start = performance.now();
  const found = page.waitForFunction(() => document.querySelector(".explore.shown"), null, { timeout, polling: 50 });
  const seconds = await found.then(() => (performance.now() - start) / 1000, () => Infinity);
  console.log(`${protocol.padEnd(16)}${bug.padEnd(30)}${seconds.toFixed(2).padStart(9)} s`);
  times.push(seconds);
}
const [one, five] = [1, 5].map((most) => times.filter((seconds) => seconds < most).length);
console.log(`in the page: ${one} of ${times.length} within a second, ${five} within five`);
await browser.close();
await server.close();
