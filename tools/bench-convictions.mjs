// @ts-check
// How long a visitor waits for "Break it from here" after choosing a broken rule, for each variant that the tests convict.
//
//   node tools/bench-convictions.mjs [SECONDS]   gives up on a variant after so many, 60 by default

import { readFileSync } from "node:fs";
import { launch } from "./chromium.mjs";
import { serve } from "./serve.mjs";

const timeout = 1000 * Number(process.argv[2] ?? 60);
const variants = readFileSync("tests/variants/mod.rs", "utf8").matchAll(/^ +\("([a-z-]+)", "([a-z-]+)", \d/gm);

const server = await serve({ root: "dist" });
const browser = await launch();
const page = await browser.newPage({ locale: "en", reducedMotion: "reduce", serviceWorkers: "block" });

/** @type {number[]} */
const times = [];
for (const [, protocol, bug] of variants) {
  await page.goto(`${server.url}?${times.length}#v1/${protocol}`);
  await page.getByRole("button", { name: "Set up" }).click();
  await page.locator("#parameter-bug").selectOption(bug);
  await page.locator(".broken-rule").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.getByRole("button", { name: "Let the computer try" }).click();
  const start = performance.now();
  const found = page.waitForFunction(() => document.querySelector("h1")?.textContent?.startsWith("Found"), null, { timeout, polling: 50 });
  const seconds = await found.then(() => (performance.now() - start) / 1000, () => Infinity);
  console.log(`${protocol.padEnd(16)}${bug.padEnd(30)}${seconds.toFixed(2).padStart(9)} s`);
  times.push(seconds);
}
const [one, five] = [1, 5].map((most) => times.filter((seconds) => seconds < most).length);
console.log(`in the page: ${one} of ${times.length} within a second, ${five} within five`);
await browser.close();
await server.close();
