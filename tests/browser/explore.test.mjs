// "Find a counterexample": the page searches for a run that violates a property, and explains it in two lines.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const NAIVE = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out";

const view = (page) => page.evaluate(async () => (await bivalent.command("look")).view);
const click = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
const find = (page) => page.getByRole("button", { name: "Find a counterexample" }).click();
const search = (page) => page.getByRole("region", { name: "Find a counterexample" });
const says = (page, hasText) => search(page).locator(".sentence", { hasText }).waitFor();

test("a counterexample on a first screen has three processes, and Undo returns from it", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?proposers=1&name=opening&bug=ignore-votes", { simple: true, reducedMotion: "reduce" });
  await find(page);
  await says(page, /Counterexample: p0 decides X, but p1 decides Y\..*The search used 3 processes and 2 proposers/);
  assert.equal((await view(page)).processes.length, 3);
  assert.equal(await page.locator(".process.proves").count(), 2);
  await page.locator(".card-step").first().click();
  await search(page).waitFor({ state: "detached" });
  await page.locator(".card-step").last().click();
  await click(page, "Details");
  await page.getByText("Without the bug, the same steps violate no property").waitFor();
  await accessible(page);
  await click(page, "Undo");
  await search(page).waitFor({ state: "detached" });
  assert.equal((await view(page)).processes.length, 5);
});

test("a bug that needs restarts is explained by its key steps, and replays with the rule", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?n=3&crashes=stop&bug=forget-vote", { panels: "" });
  await click(page, "Allow restarts");
  await find(page);
  await says(page, /one term has two leaders.*p\d voted twice in term 1/);
  await page.getByRole("tab", { name: /diagram/i, selected: true }).waitFor();
  const steps = await page.getByRole("list", { name: "Key steps" }).locator(".stop-title").allInnerTexts();
  assert.equal(steps.filter((title) => /votes for/.test(title)).length, 2, steps.join());
  assert.equal(steps.filter((title) => /restarts/.test(title)).length, 1, steps.join());
  await accessible(page);

  // One frame could play the whole counterexample at this speed, and must not go further.
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  await click(page, "Replay with the rule");
  await page.getByRole("heading", { name: "Rule 9 makes the difference here." }).waitFor();
  assert.equal(await page.locator(".lane .verdict-violated").count(), 0);
});

test("a paused counterexample can be left for a step after its end", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&bug=ignore-promise", { panels: "" });
  await page.locator(".speed select").selectOption({ index: 0 });
  await find(page);
  await says(page, "broke its promise");
  const later = (await view(page)).step + 1;
  await click(page, "Replay");
  await page.locator(".timeline").getByRole("button", { name: "Pause" }).click();
  await page.evaluate((step) => bivalent.command({ seek: { step } }), later);
  assert.equal((await view(page)).step, later);
});

test("two-phase commit blocks, and only the livelock of Paxos cites FLP", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const [algorithm, text, citations] of [["commit", /Blocks if the coordinator crashes/, 0], ["paxos", /Livelock.*ignores .* Accept/, 1]]) {
    const page = await open(`?algorithm=${algorithm}`);
    await find(page);
    await click(page, "Show a run that never terminates");
    await says(page, text);
    assert.equal(await page.locator(".play-tab .background", { hasText: "FLP" }).count(), citations);
    await click(page, "Play the loop");
    await page.locator(".timeline").getByRole("button", { name: "Pause" }).waitFor();
  }
});

test("a tick needs the tolerated fault within the bounds", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/attempts?n=2&rule=own&values=same");
  await find(page);
  await says(page, /No run within the bounds breaks agreement.*2 crashes/);
  await click(page, "Details");
  await click(page, "Change the bounds");
  await accessible(page);
  await search(page).getByLabel("crashes").fill("0");
  await click(search(page), "Search");
  await says(page, /no proof.*but no crashes/);
});

test("a search starts after the user's last action, and can be stopped and continued", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=5&at=6");
  await find(page);
  await says(page, "Searching for a counterexample");
  await page.evaluate(async () => {
    await bivalent.command({ act: { act: "crash.4" } });
    await bivalent.seek(12);
  });
  await search(page).waitFor({ state: "detached" });
  await until(() => page.workers().length === 1, "the search's workers to end");
  await find(page);
  await says(page, "Searching from step 7");
  await click(page, "Stop");
  await click(page, "Search longer");
  await click(page, "Stop");
  await click(page, "Details");
  await click(page, "Search from the beginning");
  await says(page, "Searching for a counterexample");
});

test("a search ends by itself even if its workers are killed, and then shows the bug's scenario", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("#v1/raft?n=3&bug=timer-by-any-request");
  await page.locator('[data-process="0"]').waitFor();
  const [own] = page.workers();
  await page.clock.install();
  await find(page);
  await says(page, "Now trying");
  for (const worker of page.workers()) if (worker !== own) worker.evaluate(() => self.close()).catch(() => {});
  await page.clock.runFor(3_600_000);
  await says(page, /A rejected vote resets the election timer.*prepared scenario/);
});

test("on a phone the result leaves the picture visible", async (t) => {
  const { open } = await chromium(t);
  for (const simple of [true, false]) {
    const page = await open(NAIVE, { simple, panels: "", reducedMotion: "reduce", viewport: { width: 390, height: 664 } });
    await page.locator('[data-process="0"]').waitFor();
    await page.keyboard.press("e");
    await says(page, "Counterexample");
    // The layout can change between the two measurements while the counterexample opens.
    await until(async () => {
      const picture = await page.locator(simple ? ".card-picture" : ".place").first().boundingBox();
      const result = await search(page).boundingBox();
      return picture.height > 150 && picture.y + picture.height <= result.y + 1 && result.y + result.height <= 664;
    }, "the result is on screen, below the picture");
  }
});

test("a search whose worker cannot load says so, and can be tried again", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open(NAIVE);
  await page.locator('[data-process="0"]').waitFor();
  await page.context().route("**/*.js", (route) => route.abort());
  await find(page);
  await says(page, "could not be loaded");
  assert.ok(await page.locator("#failure").isHidden());
  await page.context().unroute("**/*.js");
  await click(page, "Search again");
  await says(page, "Counterexample");
  page.faults = page.faults.filter((fault) => !fault.includes("ERR_FAILED"));
});

test("a refused Paxos table opens for correction", async (t) => {
  const { open } = await chromium(t);
  const page = await open(NAIVE);
  await page.locator('[data-process="0"]').waitFor();
  const table = "S1: p1 a1X\nS2: p1 p2 a2Y\nS3: p1 a1X p2 a2Y";
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, table);
  const dialog = page.getByRole("dialog", { name: "Correct the text" });
  await dialog.locator(".warning", { hasText: "bug: ignore-votes" }).waitFor();
  assert.equal(await dialog.getByRole("textbox").inputValue(), table);
  assert.equal(await page.locator(".toast").count(), 0, "the error is shown once");
  assert.doesNotMatch(await dialog.locator(".warning").innerText(), /^[a-z]{2}|`/);

  // A file that is refused while the dialog is open replaces the text too.
  const other = table.replaceAll("Y", "Z");
  await dialog.locator("[type=file]").setInputFiles({ name: "table.txt", mimeType: "text/plain", buffer: Buffer.from(other) });
  await until(async () => (await dialog.getByRole("textbox").inputValue()) === other, "the text of the file");
  await dialog.getByRole("textbox").fill(`${table}\nbug: ignore-votes`);
  await click(dialog, "Open the text");
  await dialog.waitFor({ state: "detached" });
  assert.equal((await view(page)).protocol, "paxos");
});
