// One story under two protocols.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

test("figure 8 stands under Raft and Multi-Paxos side by side on a small phone, and leads into either run", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?name=figure-8", { viewport: { width: 360, height: 640 }, touch: true, panels: "" });
  await page.locator(".side-opener").click();
  await page.getByRole("button", { name: "Compare with Multi-Paxos" }).click();
  await page.getByRole("tab", { name: "Scene 3" }).click();
  const [raft, paxos] = [0, 1].map((nth) => page.locator(".telling").nth(nth));
  await raft.getByText("it is not committed").waitFor();
  const [left, right] = await Promise.all([raft, paxos].map((side) => side.locator(".log-grid-room").boundingBox()));
  assert.ok(left.y === right.y && left.x + left.width <= right.x && right.x + right.width <= 360, JSON.stringify([left, right]));
  await accessible(page);
  await paxos.getByRole("button", { name: "Continue from here" }).click();
  await until(async () => /^#v1\/multi-paxos.*at=49/.test(await page.evaluate(() => location.hash)), "the other run");
});
