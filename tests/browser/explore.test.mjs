// "Find a counterexample": the page searches for a run that violates a property, and explains it in the Play tab.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { useTool } from "./frame.mjs";
import { chromium, until } from "./support.mjs";

const hash = (page) => page.evaluate(() => location.hash);
const find = (page) => page.getByRole("button", { name: "Find a counterexample" }).click();
const search = (page) => page.getByRole("region", { name: "Find a counterexample" });

test("a counterexample without a known cause leads with its violation, and can be left again", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/attempts?n=3&rule=all-but-one&values=odd-one-out", { panels: "", reducedMotion: "reduce" });
  await page.locator('[data-process="0"]').waitFor();
  await page.keyboard.press("e");
  const heading = page.getByRole("heading", { name: /Counterexample: agreement is violated in/ });
  await heading.waitFor();
  await until(async () => /do=/.test(await hash(page)), "the run in the address");
  await page.getByRole("button", { name: "Back to my run" }).click();
  await until(async () => !/next|crash/.test(await hash(page)), "the run as it was");
  await heading.waitFor({ state: "detached" });
  await search(page).getByRole("button", { name: "Show it" }).click();
  await heading.waitFor();
});

test("a bug that crash-stop rules out is found once restarts are allowed, and is explained by its cause", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?n=3&crashes=stop&bug=forget-vote", { panels: "" });
  await find(page);
  await page.locator(".bounds li", { hasText: "no violation" }).first().waitFor();
  await page.getByRole("button", { name: "Allow restarts" }).click();
  await page.getByRole("heading", { name: /^p\d voted twice in term 1$/ }).waitFor();
  await page.getByRole("tab", { name: /diagram/i, selected: true }).waitFor();
  const steps = await page.getByRole("list", { name: "Key steps" }).locator(".stop-title").allInnerTexts();
  assert.equal(steps.filter((title) => /votes for/.test(title)).length, 2, steps.join());
  assert.equal(steps.filter((title) => /restarts/.test(title)).length, 1, steps.join());
  await page.getByText("Without the bug, the same steps violate no property").waitFor();
  await accessible(page);

  const end = await page.locator(".where").innerText();
  // One frame could play the whole counterexample at this speed, and must not go further.
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  await page.getByRole("button", { name: "Replay without the bug" }).click();
  await page.getByRole("heading", { name: "Replay without the bug" }).waitFor();
  await page.locator(".where").getByText(end, { exact: true }).waitFor();
  assert.equal(await page.locator(".lane .verdict-violated").count(), 0);
});

test("a paused counterexample can be left for a step after its end", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?bug=wrong-pick", { panels: "" });
  await page.locator(".speed select").selectOption({ index: 0 });
  await find(page);
  await page.getByRole("heading", { name: /adopted X instead of Y/ }).waitFor();
  const step = () => page.evaluate(async () => (await bivalent.command("look")).view.step);
  const later = (await step()) + 1;
  await page.getByRole("button", { name: "Replay", exact: true }).click();
  await page.locator(".timeline").getByRole("button", { name: "Pause" }).click();
  await page.evaluate((step) => bivalent.command({ seek: { step } }), later);
  assert.equal(await step(), later);
});

test("three clicks from the home page show two-phase commit block and Paxos livelock", async (t) => {
  const { open } = await chromium(t);
  for (const [algorithm, name] of [["commit", /Blocks if the coordinator crashes/], ["paxos", /Livelock/]]) {
    const page = await open("");
    await page.locator(`[data-algorithm="${algorithm}"]`).click();
    await page.getByRole("button", { name: "Find a counterexample" }).click();
    await page.getByRole("button", { name: "Show a run that never terminates" }).click();
    await page.getByRole("heading", { name }).waitFor();
    assert.match(await page.locator(".play-tab .background").innerText(), /FLP/);
    await page.getByRole("button", { name: "Play the loop" }).click();
    await page.locator(".timeline").getByRole("button", { name: "Pause" }).waitFor();
  }
});

test("a search ends where everything is excluded, and is limited or stopped at any time", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/attempts?n=2&rule=own&values=same");
  await find(page);
  await search(page).getByText(/No run with at most 2 crashes.* violates agreement/).waitFor();
  await search(page).getByRole("button", { name: "Change" }).click();
  await search(page).getByLabel("crashes").fill("0");
  await search(page).getByLabel("timeouts").fill("0");
  await search(page).getByRole("button", { name: "Search", exact: true }).click();
  await search(page).getByText(/No run without crashes.* violates agreement/).waitFor();

  const correct = await open("#v1/paxos?n=5");
  const stop = search(correct).getByRole("button", { name: "Stop" });
  await find(correct);
  await stop.click();
  await correct.getByText(/^Stopped\..*not a proof/).waitFor();
  await correct.evaluate(() => bivalent.seek(10));
  await correct.getByRole("button", { name: "Search from here" }).click();
  await correct.getByText("Searching from step 10").waitFor();
  await stop.click();
  await correct.getByRole("button", { name: "Try it with three processes" }).click();
  await until(async () => /n=3/.test(await hash(correct)), "three processes");
  await correct.locator(".bounds li", { hasText: "no violation" }).first().waitFor();
});

test("a bug of Raft is found from its featured scenario, and one that only stops progress leads to its prepared run", async (t) => {
  const { open } = await chromium(t);
  const searched = async (bug) => {
    const page = await open("#v1/raft?name=leader-crashes&do=24:crash.3;71:recover.3&at=16", { panels: "", reducedMotion: "reduce" });
    await useTool(page, "Settings");
    await page.locator("#parameter-bug").selectOption(bug);
    await page.locator(".broken-rule").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    await find(page);
    return page;
  };
  const page = await searched("vote-for-anybody");
  await page.getByRole("heading", { name: /voted for a candidate with a stale log/ }).waitFor();
  await page.getByText(/Leader completeness violated in \d+ steps/).waitFor();
  const lively = await searched("timer-by-any-request");
  await search(lively).getByRole("button", { name: "Stop" }).click();
  await lively.locator(".provoked").getByRole("button").click();
  await lively.getByRole("heading", { name: "A rejected vote resets the election timer", level: 2 }).waitFor();
});

test("on a short phone a counterexample is explained in the bottom sheet, and its cause stays in the strip", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?bug=wrong-pick", { panels: "", reducedMotion: "reduce", viewport: { width: 360, height: 640 } });
  await find(page);
  const cause = page.getByRole("heading", { name: /adopted X instead of Y/ });
  await cause.waitFor();
  await page.getByText("Without the bug, the same steps violate no property").waitFor();
  await page.getByRole("button", { name: "Collapse the panel" }).click();
  await page.getByRole("list", { name: "Key steps" }).waitFor({ state: "hidden" });
  const box = await cause.boundingBox();
  assert.ok(box.y > 0 && box.y + box.height < 200, JSON.stringify(box));
});

test("a search starts at the beginning, or after the user's last intervention", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=5&at=6");
  await find(page);
  await search(page).getByText("Searching from step 0").waitFor();
  await page.evaluate(async () => {
    await bivalent.command({ act: { act: "crash.4" } });
    await bivalent.seek(12);
  });
  await find(page);
  await search(page).getByText("Searching from step 7").waitFor();
  await search(page).getByRole("button", { name: "Search from the beginning" }).click();
  await search(page).getByText("Searching from step 0").waitFor();
});

test("a search whose worker cannot load says so, and can be tried again", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("#v1/attempts?n=3&rule=all-but-one&values=odd-one-out");
  await page.locator('[data-process="0"]').waitFor();
  await page.context().route("**/*.js", (route) => route.abort());
  await find(page);
  await search(page).getByText("could not be loaded").waitFor();
  assert.ok(await page.locator("#failure").isHidden());
  await page.context().unroute("**/*.js");
  await search(page).getByRole("button", { name: "Search again" }).click();
  await page.getByRole("heading", { name: /Counterexample: agreement/ }).waitFor();
  page.faults = page.faults.filter((fault) => !fault.includes("ERR_FAILED"));
});
