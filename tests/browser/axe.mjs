// The accessibility rules that a machine can check, by axe-core.  Its source is evaluated in the page
// by the debugger's protocol, which the page's security policy does not concern.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/** Fails with one line for each element that breaks a rule. */
export async function accessible(page) {
  await page.evaluate(source);
  const violations = await page.evaluate(async (values) => {
    // All rules run, but axe describes only the elements that fail.
    const options = { runOnly: { type: "tag", values }, resultTypes: ["violations"] };
    return (await globalThis.axe.run(document, options)).violations;
  }, tags);
  // What an open menu half covers is pressed once that is closed; what is in the menu has to be free.
  const covered = await page.evaluate((targets) => {
    const menu = document.querySelector("div[role=dialog]");
    return targets.filter((target) => menu && !menu.contains(document.querySelector(target)));
  }, violations.flatMap(({ nodes }) => nodes.map(({ target }) => String(target[0]))));
  const isFault = ({ target, failureSummary }) =>
    !covered.includes(String(target[0])) || !/partially obscured/.test(failureSummary);
  const lines = violations.flatMap(({ id, help, nodes }) =>
    nodes.filter(isFault).map(({ target, failureSummary }) => `${id} (${help}): ${target}\n${failureSummary}`),
  );
  assert.deepEqual(lines, []);
}
