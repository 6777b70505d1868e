// "Find a counterexample": the page searches for a run that violates a property, by itself, and shows it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { chromium, until } from "./support.mjs";

test("the computer breaks the first run without being told how, plays it, and leads back", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { panels: "", reducedMotion: "reduce" });
  await page.locator('[data-process="0"]').waitFor();
  await page.keyboard.press("e");
  await page.getByRole("heading", { name: /Counterexample: agreement is violated in/ }).waitFor();
  await page.locator(".lane", { hasText: "agreement" }).getByText("violated").waitFor();
  const hash = () => page.evaluate(() => location.hash);
  await until(async () => /do=/.test(await hash()), "the run in the address");
  await page.getByRole("button", { name: "Back to my run" }).click();
  await until(async () => !/next|crash/.test(await hash()), "the run as it was");
  await page.getByRole("heading", { name: /Counterexample/ }).waitFor({ state: "detached" });
});

test("a broken rule of Paxos is found, with what it takes and that the rule would have helped", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?bug=wrong-pick");
  await page.locator('[data-process="0"]').waitFor();
  await page.keyboard.press("e");
  await page.getByRole("heading", { name: /Counterexample: agreement is violated in/ }).waitFor();
  await page.locator(".about", { hasText: /timer fires.*Without the bug/ }).waitFor();
});

test("a search ends where everything is excluded, and is limited or stopped at any time", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/attempts?n=2&rule=two-phase");
  await page.locator('[data-process="0"]').waitFor();
  await page.keyboard.press("e");
  const dialog = page.getByRole("dialog", { name: "Find a counterexample" });
  await dialog.getByText(/No run with at most 2 crashes.* violates agreement/).waitFor();
  await dialog.getByRole("button", { name: "Watch it get stuck" }).waitFor();
  await dialog.getByText("Limit the faults").click();
  await dialog.getByLabel("crashes").fill("0");
  await dialog.getByLabel("timeouts").fill("0");
  await dialog.getByRole("button", { name: "Search", exact: true }).click();
  await dialog.getByText(/No run without crashes.* violates agreement/).waitFor();

  const correct = await open("#v1/paxos?n=5");
  await correct.locator('[data-process="0"]').waitFor();
  await correct.keyboard.press("e");
  await correct.getByText(/states explored so far/).waitFor();
  await correct.getByRole("button", { name: "Stop" }).click();
  await correct.getByRole("button", { name: "Search from a later step" }).click();
  await until(async () => /at=\d\d/.test(await correct.evaluate(() => location.hash)), "a later step");
  await correct.getByRole("button", { name: "Stop" }).click();
  await correct.getByRole("button", { name: "Try it with three processes" }).click();
  await until(async () => /n=3/.test(await correct.evaluate(() => location.hash)), "three processes");
  await correct.getByText(/No run/).waitFor();
});

test("a rule of Raft that is broken in Settings takes one button, and one that only stops progress leads to its prepared run", async (t) => {
  const { open } = await chromium(t);
  const searched = async (bug) => {
    const page = await open("#v1/raft", { panels: "", reducedMotion: "reduce" });
    await page.getByRole("button", { name: "Settings" }).click();
    await page.locator("#parameter-bug").selectOption(bug);
    await page.locator(".broken-rule").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    await page.locator(".prompts").getByRole("button", { name: "Find a counterexample" }).click();
    return page;
  };
  const page = await searched("vote-for-anybody");
  await page.getByRole("heading", { name: /Counterexample: leader completeness is violated/ }).waitFor();
  const lively = await searched("timer-by-any-request");
  await lively.getByText(/states explored so far/).waitFor();
  await lively.getByRole("button", { name: "Stop" }).click();
  await lively.locator(".provoked").getByRole("button").click();
  await lively.getByRole("heading", { name: "A rejected vote resets the election timer" }).waitFor();
});

test("on a short phone a find is explained, above the whole stage", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?bug=wrong-pick", { panels: "", reducedMotion: "reduce", viewport: { width: 360, height: 640 } });
  await page.locator(".prompts").getByRole("button", { name: "Find a counterexample" }).click();
  const about = page.locator(".about", { hasText: /Without the bug/ });
  await about.waitFor();
  const above = await about.evaluate((it) => {
    const text = document.createRange();
    text.selectNodeContents(it);
    return it.getBoundingClientRect().top - text.getBoundingClientRect().top;
  });
  assert.ok(above < 2, `${above} px of its beginning cannot be scrolled to`);
  for (const process of await page.locator(".stage [data-process]").all()) {
    const box = await process.boundingBox();
    assert.ok(box.y > 0 && box.y + box.height < 640, JSON.stringify(box));
  }
});
