// The rules beside the picture: their marks and switches, at three sizes and by keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { chooseTab, headerTab } from "./navigation.mjs";
import { opened } from "./story.mjs";
import { chromium, until } from "./support.mjs";

const STILL = { simple: true, reducedMotion: "reduce", rules: true };

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const says = (page, hasText) => page.locator(".card .sentence", { hasText }).waitFor();
const marked = (page, key) => page.locator(`[data-rule="${key}"][aria-current="step"]`).waitFor();
const clause = (page, name) => page.locator(`[data-switch="${name}"]`);

const SIZES = [
  [{ width: 1440, height: 900 }, "#v1/paxos?name=opening&proposers=1", "ignore-promise", 5],
  [{ width: 1280, height: 720 }, "#v1/pbft?name=opening", "quorum-off-by-one", 5],
  [{ width: 390, height: 664 }, "#v1/paxos?name=opening&proposers=1", "ignore-votes", 2],
];

for (const [viewport, link, name, number] of SIZES) {
  test(`at ${viewport.width} pixels, a clause is switched off, fails, and makes the difference`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, link, { ...STILL, viewport });
    if (viewport.width < 1400) await chooseTab(page, "Rules");

    await clause(page, name).press("Space");
    await says(page, `Part of rule ${number} is off.`);
    await page.locator(".stage").waitFor();
    await until(() => page.url().includes(`bug=${name}`), "the address to keep the clause off");
    await accessible(page);

    await button(page, "Show me").press("Enter");
    await page.locator(".track-stop").first().waitFor();
    await page.locator(".track input").press("End");
    await button(page, "Replay with the rule").press("Enter");
    await says(page, `Rule ${number} makes the difference here.`);
    await page.locator(".stage").waitFor();

    await button(page, "Undo").press("Enter");
    await button(page, "Replay with the rule").waitFor();
  });
}

test("a paused step names its rule, a rule leads to its next use, and the choice to close them stays", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=3&at=15", STILL);
  await button(page, "Step").click();
  await says(page, /Rule 5.*because it has promised ballot 2/s);
  await marked(page, "vote");

  await page.locator('[data-rule="learn"] button').click();
  await marked(page, "learn");
  await page.locator('[data-rule="remember"] button').click();
  await page.getByText("Rule 6 is not used in this run.").waitFor();

  await button(page, "4 more bugs").click();
  await page.getByRole("button", { name: /^Inject:/ }).last().waitFor();
  await page.keyboard.press("Escape");

  await headerTab(page, "Rules").click();
  await page.reload();
  await page.locator('.top-tab[aria-pressed="false"]').waitFor();
  assert.equal(await page.locator(".rules").count(), 0);
  await page.locator(".rule-chip").click();
  await page.locator(".rules").waitFor();
});

test("a challenge strikes its bug out without switches, and its win replays with the rule", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=commit-impatient", STILL);
  await page.locator('.top-tab[aria-pressed="false"]').click();
  await page.locator(".rule s").waitFor();
  assert.equal(await page.locator(".rules :is([role=switch], .rule button)").count(), 0);

  await page.evaluate(() => bivalent.command("solve").then(({ view }) => bivalent.command({ seek: { step: view.challenge.verdict.step } })));
  await button(page, "Replay with the rule").click();
  await says(page, "Rule 5 makes the difference here.");
  await page.locator(".rule-remark", { hasText: "Without it:" }).waitFor();
});
