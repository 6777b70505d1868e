// Embeds and files show the whole run, whatever step is shown when they are made.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { command } from "./command.mjs";
import { opened, step, stepIs } from "./story.mjs";
import { chromium, until } from "./support.mjs";

/** Opens a section of Share at step 2 of a built-in scenario. Returns the page and the scenario's length. */
async function share(t, section) {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?name=two-proposers", { reducedMotion: "reduce" });
  const { script } = await page.evaluate(() => bivalent.seek(2).then(() => bivalent.view()));
  assert.ok(script.length > 2);
  await stepIs(page, 2);
  await page.keyboard.press("s");
  await page.locator(".share summary", { hasText: section }).click();
  return { page, length: script.length };
}

test("an embed has the whole scenario, unless its author chooses less", async (t) => {
  const { page, length } = await share(t, "Embed");
  const code = page.getByLabel("Embed code");
  const endsAt = async (last) => {
    await page.locator(`.figure-preview [type=range][max="${last}"]`).waitFor();
    await until(async () => new RegExp(`src="[^"]*at=${last}\\b`).test(await code.inputValue()), `code for step ${last}`);
  };
  await endsAt(length);
  assert.match(await page.locator(".share .link-field").first().inputValue(), /at=2\b/, "the link stays");
  await page.getByRole("button", { name: "Only to step 2" }).click();
  await endsAt(2);
  await page.getByLabel("Last step").fill("5");
  await endsAt(5);
  assert.equal(await step(page), 2);
});

test("a file has the whole scenario, unless its author chooses less", async (t) => {
  const { page, length } = await share(t, "Download a file");
  const download = async (name) => {
    await page.locator(".export-deeds", { hasText: name }).waitFor();
    const coming = page.waitForEvent("download");
    await page.locator(".export-deeds .primary").click();
    return readFileSync(await (await coming).path(), "utf8");
  };
  const choose = (name) => page.locator(".exports").getByRole("button", { name, exact: true }).click();
  await choose("JSON");
  const whole = JSON.parse(await download(`step${length}.bivalent.json`));
  assert.equal(whole.step, length);
  await choose("Animated SVG");
  assert.equal(await download("animated.svg"), command("export", whole.link, "--format", "animated-svg"));
  await choose("JSON");
  await choose("Only to step 2");
  assert.equal(JSON.parse(await download("step2.bivalent.json")).step, 2);
});
