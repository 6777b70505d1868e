// The rules beside the picture: their marks and switches, at three sizes and by keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { opened } from "./support/story.mjs";
import { chromium, sample, until } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const says = (page, hasText) => page.locator(".card .sentence", { hasText }).waitFor();
const marked = (page, key) => page.locator(`[data-rule="${key}"][aria-current="step"]`).waitFor();
const clause = (page, name) => page.locator(`[data-switch="${name}"]`);
const toggleRules = (page) => page.locator(".rules-button").click();

const SIZES = [
  [{ width: 1440, height: 900 }, "#v1/paxos?name=opening&proposers=1", "ignore-promise", 5],
  [{ width: 1280, height: 720 }, "#v1/pbft?name=opening", "quorum-off-by-one", 5],
  [{ width: 390, height: 664 }, "#v1/paxos?name=opening&proposers=1", "ignore-votes", 2],
];

for (const [viewport, link, name, number] of sample(SIZES, 3)) {
  test(`at ${viewport.width} pixels, a clause is switched off, fails, and makes the difference`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, link, { ...STILL, viewport });
    await toggleRules(page);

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

test("on a phone, a counterexample is announced and can be skipped, and another switch returns to the opening", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=paxos", { simple: true, viewport: SIZES[2][0] });
  // A slow machine could reach the result between two calls, so the page presses the button itself.
  const skipAfter = async (name) => {
    const skipped = page.waitForFunction(() => {
      const skip = document.querySelector(".sentence .skip");
      const said = document.querySelector(".sentence > p").textContent;
      if (said) skip?.click();
      return skip && said;
    }, null, { polling: 10 });
    await button(page, name).click();
    return (await skipped).jsonValue();
  };
  await toggleRules(page);
  await clause(page, "ignore-votes").click();
  await says(page, "Part of rule 2 is off.");

  assert.match(await skipAfter("Find a counterexample"), /with 3 processes instead of 5/);
  await button(page, "Replay with the rule").waitFor();
  await skipAfter("Replay with the rule");
  await page.locator(".struck-clause", { hasText: /If they report votes.*Without it:/s }).waitFor();

  await toggleRules(page);
  await clause(page, "ignore-promise").click();
  await says(page, "Part of rule 5 is off.");
});

test("a paused step names its rule, a rule leads to its next use, and the choice to open or close them stays", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=3&at=15", STILL);
  await toggleRules(page);
  await page.reload();
  await says(page, /Rule 5.*because it has promised ballot 2/s);
  await marked(page, "vote");

  // The next step is a chapter, which names its rule too.
  await button(page, "Step").click();
  await says(page, /Rule 5.*p1 and p2 refuse to vote for X/s);
  await marked(page, "vote");

  await page.locator('[data-rule="learn"] button').click();
  await marked(page, "learn");
  await page.locator('[data-rule="remember"] button').click();
  await page.getByText("Rule 6 is not used in this run.").waitFor();

  await button(page, "4 more bugs").click();
  await page.getByRole("button", { name: /^Add bug:/ }).last().waitFor();
  await page.keyboard.press("Escape");

  await toggleRules(page);
  await page.reload();
  await page.locator('.rules-button[aria-pressed="false"]').waitFor();
  assert.equal(await page.locator(".rules").count(), 0);
  await page.locator(".rule-chip").click();
  await page.locator(".rules").waitFor();
});

test("a challenge strikes its bug out without switches, and its win replays with the rule", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=commit-impatient", STILL);
  await toggleRules(page);
  await page.locator(".rule s").waitFor();
  assert.equal(await page.locator(".rules :is([role=switch], .rule button)").count(), 0);

  await page.evaluate(() => bivalent.command("solve").then(({ view }) => bivalent.command({ seek: { step: view.challenge.verdict.step } })));
  await button(page, "Replay with the rule").click();
  await says(page, "Rule 5 makes the difference here.");
  await page.locator(".rule-remark", { hasText: "Without it:" }).waitFor();
});

for (const [device, viewport] of sample([["a phone", SIZES[2][0]], ["a desk", SIZES[0][0]]], 2)) {
  test(`at ${device}, three clicks from the home page switch a clause off, and a challenge leads to the switches`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "", { ...STILL, viewport });
    await page.locator('.tiles [data-algorithm="paxos"]').click();
    await toggleRules(page);
    await clause(page, "ignore-votes").click();
    await says(page, "Part of rule 2 is off.");
    const struck = page.getByRole("switch", { name: "If they report votes", checked: false });
    for (const part of [struck, page.locator(".stage")]) {
      const { y, height } = await part.boundingBox();
      assert.ok(y >= 0 && y + height <= viewport.height, "the clause and the picture are in sight");
    }

    const challenge = await opened(open, "?exercise=commit-abort", { ...STILL, viewport });
    await toggleRules(challenge);
    await button(challenge, "Switch a clause off in Free play").click();
    await clause(challenge, "impatient").waitFor();
  });
}

test("during playback, the mark changes only with the sentence", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=commit", { simple: true });
  await toggleRules(page);
  await page.locator(".rule[aria-current]").first().waitFor();
  const marksBySentence = await page.evaluate(async () => {
    const seen = new Map();
    while (seen.size < 4) {
      await new Promise(requestAnimationFrame);
      const sentence = document.querySelector(".sentence > p").textContent;
      const marks = [...document.querySelectorAll(".rule[aria-current]")].map((rule) => rule.dataset.rule);
      seen.set(sentence, (seen.get(sentence) ?? new Set()).add(marks.join()));
    }
    return [...seen.values()].map((marks) => [...marks]);
  });
  assert.deepEqual(marksBySentence.filter((marks) => marks.length > 1), []);
  assert.ok(new Set(marksBySentence.flat()).size > 1, "the mark moves");
});

test("a presentation keeps the open rules, and the workbench has one list below Settings", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=raft", STILL);
  await toggleRules(page);
  await button(page, "Present").click();
  await page.locator(".lecture .clause").first().click();
  await button(page, "Show me").waitFor();
  await button(page, "Stop presenting").click();

  await page.getByRole("link", { name: "Workbench" }).click();
  await page.locator(".side .clause").first().waitFor();
  assert.equal(await page.locator(".rules").count(), 1);
  assert.ok((await button(page, "Settings").boundingBox()).y < 200);
});
