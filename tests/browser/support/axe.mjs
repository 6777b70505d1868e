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
    const { violations } = await globalThis.axe.run(document, options);
    // A target that has scrolled halfway under a sticky header is judged in the middle of its pane.
    const sizes = violations.find(({ id }) => id === "target-size");
    for (const node of sizes?.nodes ?? []) {
      const target = document.querySelector(node.target[0]);
      const panes = [];
      for (let pane = target; pane; pane = pane.parentElement) panes.push([pane, pane.scrollLeft, pane.scrollTop]);
      target.scrollIntoView({ block: "center", inline: "nearest", behavior: "instant" });
      const again = await globalThis.axe.run(target, { runOnly: ["target-size"] });
      if (again.violations.length === 0) sizes.nodes = sizes.nodes.filter((other) => other !== node);
      for (const [pane, left, top] of panes) pane.scrollTo({ left, top, behavior: "instant" });
    }
    return violations;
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
