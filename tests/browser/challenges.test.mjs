// Challenges: their verdicts and help on the simple screen, the stars, and their addresses.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { closeShare, openShare, sharedText } from "./sharing.mjs";
import { handle, opened } from "./story.mjs";
import { chromium, ready, until } from "./support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const title = (page, name) => page.getByRole("heading", { name }).waitFor();
const missed = (page, hasText) => page.locator(".sentence.is-missed", { hasText }).waitFor();
const solved = (page, hasText) => page.locator(".sentence.is-solved", { hasText }).waitFor();
const waiting = (page) => page.locator(".sentence", { hasText: "Time stands still" }).waitFor();
const stars = (page) => page.locator(".steps .is-solved").count();
const hasStars = (page, count) => until(async () => (await stars(page)) === count, `${count} stars`);

test("the home page's four challenges lead to Paxos, and its tile then shows a star", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true });
  await ready(page);
  await button(page, "Let me try").click();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await waiting(page);
  await handle(page, 0).click();
  await missed(page, "Not yet.");
  await accessible(page);

  await button(page, "Try again").click();
  await button(page, "Hint").click();
  await page.locator('[data-message="0-2"].hinted').click();
  await solved(page, "They decided too early.");
  await accessible(page);
  for (const premise of ["Now they wait for all.", "Now they vote.", "Now they run Paxos."]) {
    await button(page, "Next challenge").click();
    await title(page, premise);
    await handle(page, 2).click();
    await solved(page);
  }
  await hasStars(page, 4);

  await button(page, "Next: Paxos").click();
  await title(page, "Five processes must choose one value.");
  for (const id of [4, 3, 2]) {
    await handle(page, id).click();
    await page.locator(`.card:has([data-process="${id}"].status-crashed) .sentence:not(.is-watching)`).waitFor();
  }
  await hasStars(page, 1);

  await page.goBack();
  await title(page, "Now they run Paxos.");
  await page.reload();
  const tile = page.locator('.tiles [data-algorithm="paxos"]');
  await tile.getByRole("img", { name: "1 of 3 solved" }).waitFor();
  await tile.filter({ hasText: "Next: Make p4 propose X" }).click();
  await title(page, "X is chosen, but no process knows yet.");
});

test("the place in the former ladder carries over", async (t) => {
  const { open } = await chromium(t);
  const before = (page) => page.addInitScript(() => (sessionStorage["bivalent.rung"] = "3"));
  const page = await opened(open, "", { ...STILL, before });
  await title(page, "Now they vote.");
  await hasStars(page, 2);
});

test("a third miss gives the hint, and Show me earns no star", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=raft-two-leaders", STILL);
  for (let miss = 1; miss <= 3; miss += 1) {
    await button(page, "Send a command").click();
    await until(async () => (await page.evaluate(() => bivalent.view())).screen.acted.length === miss, "the command");
    await missed(page, miss < 3 ? "commits" : "Hint:");
  }
  await page.locator(".move.hinted", { hasText: "Cut off the leader" }).waitFor();

  await button(page, "Show me").click();
  await solved(page, "Two leaders");
  await until(() => page.url().includes("split"), "the address of the solution");
  await page.reload();
  await button(page, "Try it yourself").waitFor();
  assert.equal(await stars(page), 0);

  await button(page, "Try it yourself").click();
  await button(page, "Cut off the leader").click();
  await hasStars(page, 1);
  await button(page, "Heal the network").click();
  await hasStars(page, 2);
});

test("Share offers the challenge, then the win, which its reader gets as a story without a star", async (t) => {
  const { open, url } = await chromium(t);
  const page = await opened(open, "?exercise=commit-in-doubt", STILL);
  assert.match(await sharedText(page), /\?exercise=commit-in-doubt$/);
  await closeShare(page);

  await button(page, "Crash the coordinator").click();
  await solved(page);
  const address = await sharedText(page);
  assert.match(address, /\?exercise=commit-in-doubt#v1.*crash/);
  await (await openShare(page)).getByLabel("Send only the challenge").check();
  assert.match(await sharedText(page), /\?exercise=commit-in-doubt$/);

  const reader = await open(address.slice(url.length), STILL);
  await reader.locator(".story", { hasText: "These are the sender's moves. They solve the challenge" }).waitFor();
  await button(reader, "Try the challenge yourself").click();
  await reader.locator(".screen:not(.story)").waitFor();
  await reader.locator(".status-crashed").waitFor({ state: "detached" });
  assert.equal(await stars(reader), 0);
  assert.ok(reader.url().endsWith("?exercise=commit-in-doubt"));
});

test("a run that does not extend its challenge is a plain story with a button to it", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=commit-in-doubt#v1/paxos?n=3&do=crash.0;crash.2&at=2", STILL);
  await page.locator(".story h1", { hasText: "p0 and p2 crash" }).waitFor();
  await page.getByText("These are the sender's moves.", { exact: true }).waitFor();
  await button(page, "Try the challenge yourself").click();
  await button(page, "Crash the coordinator").waitFor();
});

test("free play has no verdict, and Back returns to the challenge", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=commit", STILL);
  await title(page, "Make the transaction abort.");
  await button(page, "Free play").click();
  await page.locator(".free-play[aria-current]").waitFor();
  await button(page, "Crash the coordinator").click();
  await page.locator(".sentence.is-stuck").waitFor();
  assert.doesNotMatch(page.url(), /exercise=/);

  await page.goBack();
  await title(page, "Make the transaction abort.");
});

test("the keyboard sends a message in a diagram", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=lamport-jump", STILL);
  await waiting(page);
  await page.locator('.card-picture [tabindex="0"]').first().focus();
  await page.keyboard.type("d12");
  await solved(page, "p2 jumped from 0 to 5.");
});

test("on a phone, one button lists the challenges", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=paxos", { ...STILL, touch: true, viewport: { width: 390, height: 664 } });
  await button(page, "1 of 3").tap();
  await accessible(page);
  await button(page, "3 Get two values chosen.").tap();
  await waiting(page);
  await handle(page, 0).tap();
  await solved(page, "Two values are chosen.");
});
