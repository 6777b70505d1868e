// Challenges: their verdicts and help on the simple screen, the stars, and their addresses.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { centreOf, click, drag, tap } from "./support/hand.mjs";
import { chooseTab } from "./support/navigation.mjs";
import { closeShare, openShare, sharedText } from "./support/sharing.mjs";
import { handle, opened } from "./support/story.mjs";
import { chromium, ready, until } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const title = (page, name) => page.getByRole("heading", { name }).waitFor();
const missed = (page, hasText) => page.locator(".sentence.is-missed", { hasText }).waitFor();
const solved = (page, hasText) => page.locator(".sentence.is-solved", { hasText }).waitFor();
const waiting = (page) => page.locator(".sentence", { hasText: "Time stands still" }).waitFor();
const dragBy = async (page, id, distance) => {
  const from = await centreOf(handle(page, id));
  await drag(page, from, { ...from, x: from.x + distance });
};
const stars = (page) => page.locator(".steps .is-solved").count();
const hasStars = (page, count) => until(async () => (await stars(page)) === count, `${count} stars`);

test("the home page's four challenges lead to Paxos, and its tile then shows a star", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true });
  await ready(page);
  await button(page, "Try it yourself").click();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await waiting(page);
  await click(handle(page, 0));
  await missed(page, "Not yet.");
  await accessible(page);

  await button(page, "Try again").click();
  await button(page, "Hint").click();
  await click(page.locator('[data-message="0-2"].hinted'));
  await solved(page, "They decided too early.");
  await accessible(page);
  for (const premise of ["Now they wait for all.", "Now they vote.", "Now they run Paxos."]) {
    await button(page, "Next challenge").click();
    await title(page, premise);
    await click(handle(page, 2));
    await solved(page);
  }
  await hasStars(page, 4);

  await button(page, "Next: Paxos").click();
  await title(page, "Five processes must choose one value.");
  for (const id of [4, 3, 2]) {
    await click(handle(page, id));
    await page.locator(`[data-process="${id}"].status-crashed`).waitFor();
  }
  await hasStars(page, 1);

  await page.goBack();
  await title(page, "Now they run Paxos.");
  await page.reload();
  const tile = page.locator('.tiles [data-algorithm="paxos"]');
  await tile.getByRole("img", { name: "1 of 4 solved" }).waitFor();
  await tile.click();
  await chooseTab(page, "Challenges");
  await title(page, "X needs one more vote.");
});

test("the ladder of failure models leads from a flipped bit to PBFT", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "", STILL);
  const token = (id) => page.locator(`[data-message="${id}"] .body-of`);
  const next = async (premise) => {
    await button(page, "Next challenge").click();
    await title(page, premise);
  };
  await page.locator('.tiles [data-algorithm="failures"]').click();
  await page.locator(".top-place", { hasText: "Failure models" }).waitFor();
  await page.getByRole("button", { name: "Flip bit 12 of p0" }).press("Space");
  await page.locator(".is-spent").waitFor();
  await accessible(page);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await solved(page, "fell silent");

  await next("Each sends its value once.");
  await page.locator(".allowed-note", { hasText: "A crash destroys" }).waitFor();
  await click(handle(page, 0));
  await next("Two rounds survive any one crash.");
  await token("0-4").click();
  await next("This Paxos has no disk.");
  await click(handle(page, 1));
  await button(page, "Try it with a disk").click();
  await page.locator(".sentence.is-survived", { hasText: "agreement holds" }).waitFor();

  await next("You control p1.");
  await token("1-2").click();
  await button(page, "Send").click();
  await hasStars(page, 5);
  await button(page, "Next: PBFT").click();
  await page.locator(".top-place", { hasText: "PBFT" }).waitFor();
});

test("the place in the former ladder carries over", async (t) => {
  const { open } = await chromium(t);
  const before = (page) => page.addInitScript(() => (sessionStorage["bivalent.rung"] = "3"));
  const page = await opened(open, "", { ...STILL, before });
  await title(page, "Now they vote.");
  await hasStars(page, 2);
});

test("a tile shows the algorithm at work, and Challenges opens the first unsolved one", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "", STILL);
  await page.locator('.tiles [data-algorithm="raft"]').click();
  await title(page, "Five servers keep one log.");
  await button(page, "First challenge").click();
  await waiting(page);

  // A drag that stays within the line is no move.
  await dragBy(page, 0, 20);
  await waiting(page);
  await dragBy(page, 0, 150);
  await solved(page, "Two leaders");
  assert.equal(await page.locator(".win-ring").count(), 2);
  await accessible(page);

  await page.locator(".top .brand").click();
  await page.locator('.tiles [data-algorithm="raft"]').click();
  await title(page, "Five servers keep one log.");
  await chooseTab(page, "Challenges");
  await title(page, "Only p0 has command 7.");
});

test("a third miss gives the hint beside its reason, and Show me earns no star", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=raft-two-leaders", STILL);
  assert.equal(await page.locator(".screen-actions, .invitation").count(), 0);
  for (let miss = 1; miss <= 2; miss += 1) {
    await button(page, "Play").click();
    await missed(page, "You made no move.");
    await button(page, "Try again").click();
    await waiting(page);
  }
  await click(handle(page, 0));
  await missed(page, /does not count[^]*Hint:/);

  await button(page, "Show me").click();
  await solved(page, "Two leaders");
  await until(() => page.url().includes("lag"), "the address of the solution");
  await page.reload();
  await button(page, "Try it yourself").waitFor();
  assert.equal(await stars(page), 0);

  await button(page, "Try it yourself").click();
  await waiting(page);
  await handle(page, 0).press("ArrowLeft");
  await hasStars(page, 1);
});

test("in FLP the visitor delivers each message, and a univalent run is a miss at once", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=flp-three-rounds", STILL);
  const message = (id) => page.locator(`[data-message="${id}"] .body-of`);
  const spent = (count) => until(async () => (await page.locator(".is-spent").count()) === count, `${count} moves`);
  await page.locator(".sentence", { hasText: "Bivalent:" }).waitFor();
  await click(message("2-7"));
  await missed(page, "Now only Y can be chosen.");

  await button(page, "Try again").click();
  await spent(0);
  await button(page, "Time out p0").press("Enter");
  for (const [index, id] of ["2-6", "0-11", "2-7"].entries()) {
    await spent(index + 1);
    await message(id).press("Space");
  }
  await solved(page, "nothing is chosen");
});

test("Share offers the challenge, then the win, which its reader gets as a story without a star", async (t) => {
  const { open, url } = await chromium(t);
  const page = await opened(open, "?exercise=commit-in-doubt", STILL);
  assert.match(await sharedText(page), /\?exercise=commit-in-doubt$/);
  await closeShare(page);

  await click(handle(page, 0));
  await solved(page);
  const address = await sharedText(page);
  assert.match(address, /\?begin&exercise=commit-in-doubt#v1.*crash/);
  await (await openShare(page)).getByLabel("Send only the challenge").check();
  assert.match(await sharedText(page), /\?exercise=commit-in-doubt$/);

  const reader = await open(address.slice(url.length), STILL);
  await reader.locator(".story", { hasText: "These are the sender's moves: p0 crashes. They solve the challenge" }).waitFor();
  await button(reader, "Try the challenge yourself").click();
  await reader.locator(".screen:not(.story)").waitFor();
  await reader.locator(".status-crashed").waitFor({ state: "detached" });
  assert.equal(await stars(reader), 0);
  assert.ok(reader.url().endsWith("?exercise=commit-in-doubt"));
});

test("a run that does not extend its challenge is a plain story with a button to it", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=one-hop-second-try#v1/paxos?n=3&do=crash.0;crash.2&at=2", STILL);
  await page.locator(".story h1", { hasText: "p0 and p2 crash" }).waitFor();
  await page.getByText("These are the sender's moves.", { exact: true }).waitFor();
  await button(page, "Try the challenge yourself").click();
  await waiting(page);
});

test("free play has no verdict, and Back returns to the challenge", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=commit-abort", STILL);
  await waiting(page);
  await chooseTab(page, "Free play");
  await button(page, "Crash the coordinator").click();
  await page.locator(".sentence.is-stuck").waitFor();
  assert.doesNotMatch(page.url(), /exercise=/);

  await page.goBack();
  await waiting(page);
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
  const page = await opened(open, "?exercise=paxos-no-majority", { ...STILL, touch: true, viewport: { width: 390, height: 664 } });
  await button(page, "1 of 4").tap();
  await accessible(page);
  await button(page, "4 Get Y chosen as well as X.").tap();
  await waiting(page);
  await tap(handle(page, 1));
  await page.locator(".sentence", { hasText: "Make another move" }).waitFor();
  // A second tap so soon would be a double tap, which counts once.
  await click(handle(page, 1));
  await solved(page, "X and Y are both chosen.");
  await page.getByRole("tab", { name: "Ballots", selected: true }).waitFor();
});
