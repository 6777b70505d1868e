// The home page, an algorithm's page with its tabs and addresses, the search, and looking up a term.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { chooseTab, openScenario } from "./support/navigation.mjs";
import { runView } from "./support/story.mjs";
import { chromium, ready, slowly, unsealed, until } from "./support/support.mjs";

const back = (page) => page.evaluate(() => history.back());
const at = (page, pattern) => until(() => pattern.test(unsealed(page.url())), `the address ${pattern}`);

test("the home page shows every tile without scrolling, and Raft is one click away", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("", { viewport: { width: 1280, height: 720 }, simple: true });
  await ready(page);
  for (const [viewport, lowest] of [[{ width: 1440, height: 900 }, "#cases-title"], [{ width: 1280, height: 720 }, ".tiles a"]]) {
    await page.setViewportSize(viewport);
    const { y, height } = await page.locator(lowest).last().boundingBox();
    assert.ok(y + height <= viewport.height, `${lowest} ends at ${y + height}`);
  }
  await page.locator(".tiles").getByRole("link", { name: /^Raft/ }).click();
  await page.getByRole("heading", { name: "Five servers keep one log." }).waitFor();
  await page.getByRole("button", { name: "Pause" }).waitFor();
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.locator("[data-process].status-crashed").waitFor();
  await back(page);
  await page.getByRole("heading", { name: "Make them disagree." }).waitFor();
  assert.equal(page.url(), url);
});

test("the workbench keeps its address if it is chosen while a run opens", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos", { before: slowly, simple: true, reducedMotion: "reduce" });
  await page.getByRole("link", { name: "Workbench" }).evaluate((tab) => {
    globalThis.late = 500;
    addEventListener("hashchange", () => setTimeout(() => tab.click()));
    location.hash = "#v1/paxos?n=4";
  });
  await at(page, /\?tab=play#v1\/paxos\?n=4$/);
});

test("an address opens a list, and its entries lead to a bug, a scenario and an exercise", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?tab=bugs#v1/raft", { reducedMotion: "reduce" });
  await page.getByRole("searchbox", { name: "Filter the scenarios" }).fill("forget-vote");
  await accessible(page);
  await page.getByRole("button", { name: /^(Add bug|Switch clause off):/ }).first().click();
  await at(page, /\/#v1\/raft.*bug=forget-vote/);
  const bug = page.locator("h1", { hasText: "Raft with a bug" });
  await bug.waitFor();
  await openScenario(page, "Split vote");
  await at(page, /\/#v1\/raft.*name=split-votes/);
  await bug.waitFor({ state: "detached" });
  await back(page);
  await bug.waitFor();

  await chooseTab(page, "Challenges");
  await page.locator(".steps").waitFor();
  await chooseTab(page, "Challenges");
  await page.getByText(/^0 of \d+ done$/).waitFor();
  await page.locator(".tab-list .scenario").first().click();
  await page.locator(".question .answer").first().click();
  await chooseTab(page, "Challenges");
  await page.getByText(/^1 of \d+ done$/).waitFor();
});

test("natural guesses open the algorithm or its lesson, and an unknown name is explained", async (t) => {
  const { open } = await chromium(t);
  for (const [guess, outcome] of [
    ["#raft", /\?tab=play#v1\/raft/],
    ["#v1/2pc", /\?tab=play#v1\/commit/],
    ["?lesson=pbft", /\?lesson=liars&beat=problem$/],
    ["?algorithm=nonesuch", "no algorithm named “nonesuch”"],
    ["?lesson=nonesuch", "no lesson named “nonesuch”"],
  ]) {
    const page = await open(guess, { reducedMotion: "reduce" });
    if (typeof outcome === "string") await page.locator(".toast", { hasText: outcome }).waitFor();
    else await at(page, outcome);
    await page.locator('[data-process="0"], .lesson-beat').first().waitFor();
    if (typeof outcome !== "string") assert.equal(await page.locator(".toast").count(), 0, guess);
    await page.release();
  }
});

test("the search works by keyboard, also with a term of the other language", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos");
  await ready(page);
  await page.keyboard.press("/");
  await page.locator('.switcher a[aria-current="page"]', { hasText: "Paxos" }).waitFor();
  const field = page.locator(".switcher input:focus");
  await field.fill("健忘");
  await page.locator(".term-result", { hasText: "Amnesia" }).waitFor();
  await accessible(page);
  await field.fill("xyzzy");
  await page.getByText("Nothing found for “xyzzy”").waitFor();
  await field.fill("raft xyzzy");
  await page.getByText("These are the closest results.").waitFor();
  await field.fill("2pc");
  await page.locator(".results .scenario").first().waitFor();
  await page.keyboard.press("Enter");
  await at(page, /#v1\/commit/);
});

test("an underlined term is explained by click and by keyboard", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { reducedMotion: "reduce" });
  const term = page.locator(".lead .glossary-term", { hasText: "consensus" });
  const definition = page.locator(".definition", { hasText: "deciding on one of the proposed values" });
  await term.click();
  await definition.waitFor();
  await accessible(page);
  await page.keyboard.press("Escape");
  await definition.waitFor({ state: "detached" });
  await page.keyboard.press("Tab");
  await term.press("Space");
  await definition.waitFor();
  assert.equal(await page.locator(".card-play").getAttribute("aria-label"), "Play");
  const { step, challenge } = await runView(page);
  assert.equal(step, challenge.start, "the space bar did not start the run");
});

test("a catalog that did not load can be requested again", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const before = (page) => page.route("**/catalog.*", (route) => route.abort(), { times: 1 });
  const page = await open("?tab=scenarios#v1/raft", { before });
  await page.getByRole("alert").getByRole("button", { name: "Try again" }).click();
  await page.locator(".scenario", { hasText: "Split vote" }).waitFor();
  page.faults.length = 0;
});
