// The timeline and the Play tab of a scripted run. tests/figures/story.rs checks the stops themselves.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { NOT_IN_DRAFT, chromium } from "./support/support.mjs";

const LEADER_CRASH = "#v1/raft?name=leader-crashes&do=24:crash.3;71:recover.3";
const LOST_DISK =
  "#v1/paxos?n=3&proposers=1&learn=off&do=split.2;12:crash.1;recover.1.nothing;split.0;heal.1-2;heal.2-1;ask.2.propose.2&at=26";

/** Waits until playback is paused at a step. */
async function pausedAt(page, step) {
  await page.locator(".where", { hasText: new RegExp(`step ${step}\\b`) }).waitFor();
  await page.locator(".timeline").getByRole("button", { name: "Play", exact: true }).waitFor();
}

test("playback pauses at each stop and at the end of the script, and then continues", async (t) => {
  const { open } = await chromium(t);
  const page = await open(LEADER_CRASH);
  await page.locator(".where", { hasText: "0 of 79" }).waitFor();
  await page.locator(".rail-marks").getByText("p3 restarts").waitFor();
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  const play = page.locator(".timeline").getByRole("button", { name: "Play", exact: true });
  for (const step of [7, 24]) {
    await play.click();
    await pausedAt(page, step);
  }
  await page.locator(".stops .open", { hasText: "p3 sends no heartbeats" }).waitFor();
  await accessible(page);
  await page.locator(".stops").getByRole("button", { name: /p3 catches up/ }).click();
  await play.click();
  await pausedAt(page, 79);
  await play.click();
  await page.locator(".where", { hasText: /step \d{3}/ }).waitFor();
});

test("an action discards the later faults and captions of a built-in scenario, but not the user's own faults", async (t) => {
  const { open } = await chromium(t);
  for (const [link, faults] of [[LEADER_CRASH, 0], ["#v1/raft?do=24:crash.3;71:recover.3", 2]]) {
    const page = await open(`${link}&at=10`, { reducedMotion: "reduce" });
    await page.getByRole("button", { name: "Client request" }).click();
    await page.waitForURL(/11:ask\.3\.command/);
    assert.equal(page.url().match(/crash\.3|recover\.3/g)?.length ?? 0, faults, link);
    assert.equal(await page.locator(".rail-marks .fault").count(), faults, link);
    // With the user's own crash, the election still happens, and is a chapter.
    await page.locator(".stops").getByText("p0 wins term 2").waitFor({ state: faults ? "attached" : "detached" });
    await page.release();
  }
});

test("a fault that is also a stop has one label", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("?tab=play#v1/paxos?do=14:crash.0&at=27");
  await page.locator(".rail-marks .stop .label:not(.crowded)", { hasText: "p0 crashes" }).waitFor();
  assert.equal(await page.locator(".rail-marks .fault .label:not(.crowded)").count(), 0);
});

test("a shared violation does not blame its reader, and plays from the start", async (t) => {
  const { open } = await chromium(t);
  const page = await open(LOST_DISK);
  await page.getByRole("heading", { name: "p1 forgot its vote for X" }).waitFor();
  await page.locator(".violation", { hasText: /^Agreement is violated/ }).waitFor();
  await page.getByRole("button", { name: "Play from the start" }).click();
  await page.locator(".where", { hasText: /step \d of/i }).waitFor();
});

test("a phone's side panel shows the caption of the current stop", async (t) => {
  const { open } = await chromium(t);
  const page = await open(`${LEADER_CRASH}&at=59`, { viewport: { width: 390, height: 844 }, touch: true });
  await page.locator(".side-opener").tap();
  await page.locator(".stops").getByText("commitIndex becomes 4").waitFor();
});
