// The frame that all algorithms share: what opens first, the row of actions, the status line.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { showView } from "./support/frame.mjs";
import { click } from "./support/hand.mjs";
import { handle, menu, opened, rewritten } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const FIRST_VISIT = { panels: "", reducedMotion: "reduce" };
const action = (page, name) => page.locator(".actions").getByRole("button", { name, exact: true });

test("each algorithm opens with the views it is known by, and names itself", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?name=leader-crashes&do=24:crash.3;71:recover.3", FIRST_VISIT);
  await until(async () => (await page.title()) === "Raft › Leader crash · Bivalent", "the tab's title");
  const tabs = page.locator('.place [role=tab][aria-selected="true"]');
  for (const [name, expected] of [
    ["pbft", "Phases,Quorums"],
    ["paxos", "Network,Ballots"],
    ["lamport", "Diagram"],
    ["physical-clocks", "Skew,Network"],
    ["commit", "Diagram,Votes"],
    ["ben-or", "Rounds,Events"],
    ["chandra-toueg", "Rounds,Network"],
    ["dls", "Phases,Network"],
    ["mutex", "Diagram,Queues"],
    ["register", "Diagram,Replicas"],
    ["memory", "Diagram,Bits"],
    ["diagram", "Diagram"],
    ["own", "Program,Network"],
    ["raft", "Network,Log"],
  ]) {
    await page.evaluate((name) => { location.hash = `#v1/${name}`; }, name);
    await until(async () => (await tabs.allTextContents()).join() === expected, `${name} to open with ${expected}`);
  }
});

test("one click sends a request to the leader, and a form crashes a process", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/raft?at=30", FIRST_VISIT);
  await action(page, "Client request").click();
  await rewritten(page, /31:ask\.3\.command\.\d/);

  await action(page, "Crash").press("Enter");
  await menu(page).getByText("Choose the process to crash.").waitFor();
  await accessible(page);
  await page.keyboard.press("Enter");
  await page.locator('[data-process="0"].status-crashed').waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Crash");

  await action(page, "Partition").click();
  await menu(page).getByLabel("p1").check();
  await menu(page).getByRole("button", { name: "Partition", exact: true }).click();
  await rewritten(page, /split\.1/);
});

test("an injected bug stays in the row of actions until it is removed", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/raft?bug=forget-vote", FIRST_VISIT);
  await action(page, "Remove the bug").click();
  await rewritten(page, /^(?!.*bug=)/);
});

test("menus, reasons and other tabs neither move nor cover the network", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const link = "?tab=play#v1/paxos?do=split.0-4;31:crash.3;recover.3.nothing;split.1-2;join;split.1-2&at=52";
  const page = await opened(open, link, FIRST_VISIT);
  const stage = () => page.locator(".stage-room").boundingBox();
  const before = await stage();
  const isBeside = async (locator) => {
    const { x, width } = await locator.boundingBox();
    return x >= before.x + before.width - 1 || x + width <= before.x + 1;
  };
  assert.deepEqual(await page.locator(".lane-title:visible").allTextContents(), ["one value chosen", "agreement", "validity", "termination"]);
  await page.locator(".lane-head", { hasText: "agreement" }).click();
  assert.ok(await isBeside(page.locator(".explanation")), "the reason");
  await page.locator(".verdict-counts").click();
  assert.ok(await isBeside(page.locator(".verdicts > ul")), "the list of properties");
  await page.keyboard.press("Escape");
  await click(handle(page, 1));
  await until(() => isBeside(menu(page)), "the menu to be beside the network");
  await page.keyboard.press("Escape");
  await showView(page, "Events");
  assert.deepEqual(await stage(), before);
});

test("at 1280 × 720 the tabs fit on one line, and the verdicts stand apart", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const link of [
    "paxos?do=split.0-4;31:crash.3;recover.3.nothing;split.1-2;join;split.1-2&at=52",
    "pbft?n=5&clients=2&f=1&quorum=live&do=turn.0.equivocate&at=20",
    "pbft?n=6&clients=2&do=turn.0-1.collude&at=70",
    "raft?at=30",
  ]) {
    const page = await open(`?tab=play#v1/${link}`, { ...FIRST_VISIT, viewport: { width: 1280, height: 720 } });
    await showView(page, "Messages");
    const cramped = await page.locator(".tab-row, .status-line, .status-line .named, .status-line .named .lane-head").evaluateAll((all) =>
      all
        .filter((box) => box.scrollWidth > box.clientWidth + 1 || (!box.matches(".status-line") && box.clientHeight > 44))
        .map((box) => box.textContent),
    );
    assert.deepEqual(cramped, [], link);
    await page.release();
  }
});
