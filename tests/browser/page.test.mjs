// The page as people use it: a stranger, somebody without a mouse, somebody with a phone, somebody
// who is sent a link.  Conditions are waited for, never a span of time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { openMore, showView } from "./support/frame.mjs";
import { centreOf, click, clickAt, drag, tapAt } from "./support/hand.mjs";
import { openResult } from "./support/navigation.mjs";
import { sharedDigest } from "./support/sharing.mjs";
import { act, fragment, handle, inPlace, menu, opened, phone, rewritten, step, stepIs } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, sample, slowly, until } from "./support/support.mjs";

/** Opens a run, plays it to a step and stops it there. */
async function stoppedAt(open, least) {
  const page = await opened(open, undefined, { reducedMotion: "reduce" });
  await page.locator(".tool.primary").click();
  await until(async () => (await step(page)) >= least, `step ${least}`);
  await page.locator(".tool.primary").click();
  await page.locator('.tool.primary:is([aria-label="Play"], [aria-label="播放"])').waitFor();
  return page;
}

/** The digest that the page would share. */
async function digest(page) {
  const digest = await sharedDigest(page);
  assert.match(digest, /^[0-9a-f]{16}$/);
  return digest;
}

const title = (page) => page.locator("h1").innerText();

for (const [viewport, touch] of sample([[phone, true], [{ width: 1440, height: 900 }, false]], 2)) {
  test(`a stranger breaks agreement with two clicks, and is told how (${viewport.width} px)`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "", { panels: "", viewport, touch });
    assert.match(await title(page), /^Three computers must agree/);
    assert.equal(await page.locator(".process").count(), 3);
    const press = async (words) => {
      const prompt = page.getByRole("button", { name: words });
      const { y, height } = await prompt.boundingBox();
      assert.ok(y >= 0 && y + height <= viewport.height, `${words} is in sight`);
      await prompt.click();
    };
    await press("Try it yourself");
    await page.getByText("Time stands still").waitFor();
    // Playwright would scroll the page while it waits for the message to come to rest.
    const message = page.locator('[data-message="0-2"] .body-of');
    await (await message.elementHandle()).waitForElementState("stable");
    await (touch ? tapAt : clickAt)(page, await centreOf(message));
    await page.locator(".sentence.is-solved").waitFor();
    await page.locator('.card-play[aria-label="Play"]').waitFor();
    const inSight = (processes) =>
      processes.filter((process) => {
        const { left, right, top, bottom } = process.querySelector(".body").getBoundingClientRect();
        return process.contains(document.elementFromPoint((left + right) / 2, bottom - 2)) && top > 0;
      }).length;
    await until(async () => (await page.locator(".process").evaluateAll(inSight)) === 3, "all processes in sight");
    await page.keyboard.press("Control+z");
    await page.getByText("Time stands still").waitFor();
    await page.keyboard.press("Control+y");
    await page.locator(".sentence.is-solved").waitFor();
    await press(/^Next/);
    await until(async () => (await title(page)).startsWith("Now they wait for all."), "the next challenge");
  });
}

test("the diagram opens beside the network on demand, also on the next visit", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, undefined, { panels: "" });
  const diagram = page.locator(".place-second .diagram");
  const toggle = page.getByRole("button", { name: "Show both pictures side by side" });
  assert.equal(await diagram.count(), 0);
  await toggle.click();
  await diagram.waitFor();
  await page.reload();
  await diagram.waitFor();
  await toggle.click();
  await diagram.waitFor({ state: "detached" });
});

test("a run fills the screen to present it, and is led by the keys of a clicker", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, undefined, { viewport: { width: 1280, height: 720 } });
  await page.keyboard.press("f");
  await page.locator('.lecture').waitFor();
  const { width, height } = await page.locator(".card").boundingBox();
  assert.ok(width >= 1200 && height >= 430, `${width} × ${height} px`);
  const view = () => page.evaluate(() => globalThis.bivalent.view());
  const stop = (await view()).script.stops.find((first) => first.step > 0).step;
  await page.keyboard.press("PageDown");
  await until(async () => (await view()).step === stop, "the first stop");
  await page.keyboard.press("PageUp");
  await until(async () => (await view()).step === 0, "the start");
  await page.keyboard.press("Escape");
  await until(async () => (await page.locator(".lecture, .places[data-alone]").count()) === 0, "all views");
});

test("a run of Paxos plays to its end, and its promises are judged", async (t) => {
  const { open } = await chromium(t);
  // This run has no stops at which playback would pause.
  const page = await opened(open, "#v1/paxos?at=1");
  assert.equal(await page.locator(".process").count(), 5);
  await page.locator(".tool.primary").click();
  const token = page.locator(".token").first();
  const place = () => token.getAttribute("transform");
  const first = await place();
  await until(async () => (await place()) !== first, "a message to travel");
  await until(async () => (await step(page)) >= 12, "twelve steps");
  const lanes = (await page.locator(".lane-title").allTextContents()).map((title) => title.trim());
  for (const lane of ["agreement", "validity", "termination"]) assert.ok(lanes.includes(lane), lane);
  const drawn = () => page.locator(".diagram-drawing").getAttribute("aria-label");
  await until(async () => Number(/\d+/.exec(await drawn())[0]) > 12, "events drawn");

  // Fast, to the end: everybody decides, and the page says that nothing more will happen.
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  await until(async () => (await page.locator(".process .decision").count()) === 5, "decisions");
  const words = page.locator(".lane .verdict-word");
  await until(
    async () => (await words.allTextContents()).every((word) => word === "holds"),
    "every lane to hold",
  );
  await page.locator(".verdict-counts").click();
  for (const lane of await page.locator(".lane").all()) {
    await until(async () => (await lane.locator(".lane-why").innerText()) !== "", "the reason");
  }
});

test("a process is dragged, a message dropped, a process crashed; the link says it all", async (t) => {
  const { open } = await chromium(t);
  const page = await stoppedAt(open, 6);

  const before = await handle(page, 2).boundingBox();
  const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
  await inPlace(page, () => drag(page, { x, y }, { x: x + 60, y: y - 40 }));
  await rewritten(page, /move\.2\.\d+\.\d+/);
  assert.equal(await menu(page).count(), 0, "a drag is not a click");
  const after = await handle(page, 2).boundingBox();
  assert.ok(after.x > before.x + 20, "the process stays where it was put");

  // The last one is drawn above the others.
  const name = await page.locator(".token").last().getAttribute("data-message");
  await click(page.locator(`[data-message="${name}"] [role=button]`));
  await inPlace(page, () => act(page, "Drop"));
  await rewritten(page, new RegExp(`drop\\.${name}`));

  await click(handle(page, 1));
  await inPlace(page, () => act(page, "Crash"));
  await page.locator('[data-process="1"].status-crashed').waitFor();
  await rewritten(page, /crash\.1/);

  // What cannot be done now says why, and does nothing.
  await click(handle(page, 1));
  await openMore(page);
  const crash = menu(page).locator(".rest").getByRole("button", { name: /^Crash/ }).first();
  await until(async () => /p1 is down/.test(await crash.innerText()), "the reason");
  assert.equal(await crash.getAttribute("aria-disabled"), "true");
  await page.keyboard.press("Escape");
  await menu(page).waitFor({ state: "detached" });

  const reached = await step(page);
  await page.keyboard.press("Shift+ArrowRight");
  await until(async () => (await step(page)) === reached + 10, "ten steps");
  const shared = await digest(page);
  await rewritten(page, new RegExp(`at=${await step(page)}`));

  const second = await opened(open, await fragment(page));
  assert.equal(await step(second), await step(page));
  assert.equal(await digest(second), shared);
  await second.locator('[data-process="1"].status-crashed').waitFor();
});

test("everything by keyboard", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, undefined, { reducedMotion: "reduce" });

  await page.keyboard.press("ArrowRight");
  await until(async () => (await step(page)) === 1, "a step");
  await page.keyboard.press("Shift+ArrowRight");
  await until(async () => (await step(page)) === 11, "ten steps");
  await page.keyboard.press("ArrowLeft");
  await until(async () => (await step(page)) === 10, "a step back");
  await page.keyboard.press("Home");
  await until(async () => (await step(page)) === 0, "the start");
  await page.keyboard.press("End");
  await until(async () => (await step(page)) === 11, "the end of what is known");

  await handle(page, 3).focus();
  await inPlace(page, () => page.keyboard.press("ArrowUp"));
  await rewritten(page, /move\.3\./);
  await handle(page, 3).focus();
  await page.keyboard.press("Enter");
  await menu(page).waitFor();
  await menu(page).getByRole("button", { name: /^Crash/ }).first().focus();
  await inPlace(page, () => page.keyboard.press("Enter"));
  await page.locator('[data-process="3"].status-crashed').waitFor();
  assert.equal(
    await page.evaluate(() => document.activeElement?.closest("[data-process]")?.dataset.process),
    "3",
    "the focus comes back to the process",
  );
  await page.keyboard.press("Control+z");
  await page.locator('[data-process="3"].status-up').waitFor();
  await page.keyboard.press("Control+y");
  await page.locator('[data-process="3"].status-crashed').waitFor();

  await page.locator('.token [role=button][tabindex="0"]').focus();
  const chosen = () =>
    page.evaluate(() => document.activeElement?.closest("[data-message]")?.dataset.message);
  const first = await chosen();
  await page.keyboard.press("ArrowRight");
  await until(async () => (await chosen()) !== first, "the next message");
  const second = await chosen();
  await page.keyboard.press("Enter");
  await menu(page).getByRole("button", { name: /^Drop/ }).focus();
  await inPlace(page, () => page.keyboard.press("Enter"));
  await rewritten(page, new RegExp(`drop\\.${second}`));

  await page.keyboard.press("?");
  await page.locator("dialog").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });

  const now = await step(page);
  await page.locator("h1").focus();
  await page.keyboard.press("Space");
  await until(async () => (await step(page)) > now, "the run to go on");
  await page.keyboard.press("Space");
  await page.locator('.tool.primary[aria-label="Play"]').waitFor();
});

test("a scenario that violates a property stops there and shows the proof", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open);
  await openResult(page, "One message is slow");
  await page.locator(".speed select").selectOption({ label: "Fastest" });
  const lane = page.locator(".lane", { hasText: "agreement" });
  await until(async () => {
    // Playback also pauses at each stop on the way.
    return lane.evaluate((lane) => {
      if (lane.querySelector(".verdict-word").textContent === "violated") return true;
      document.querySelector('.tool.primary[aria-label="Play"]')?.click();
      return false;
    });
  }, "agreement to be violated");
  // Playback stops there and opens the reason by itself.
  const steps = page.locator(".explanation .chip");
  await until(async () => (await steps.count()) > 0, "the steps that prove it");
  await page.locator('.tool.primary[aria-label="Play"]').waitFor();
  await page.locator(".narration", { hasText: "agreement: violated. " }).waitFor({ state: "attached" });
  const proof = Number(/\d+/.exec(await steps.first().innerText())[0]);
  await steps.first().click();
  await until(async () => (await step(page)) === proof, "the step of the proof");
  const lit = () => page.locator(".diagram-drawing").getAttribute("data-lit");
  await until(async () => (await lit()).split(" ").includes(String(proof)), "the proof to be lit");
  await showView(page, "Events");
  await page.locator(`.event.witness[data-step="${proof}"]`).waitFor();
});

test("Scenarios lists one algorithm, and the search finds scenarios of all", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?tab=scenarios#v1/pbft?name=one-request", { reducedMotion: "reduce" });
  await page.locator('.scenario[aria-current="true"]', { hasText: "One request" }).waitFor();
  await accessible(page);
  await page.getByRole("searchbox").fill("acceptor");
  await page.getByRole("status").filter({ hasText: "No scenario of this algorithm matches" }).waitFor();
  await page.keyboard.press("Escape");
  await openResult(page, "An acceptor restarts");
  await page.locator("button.top-place", { hasText: "Paxos" }).waitFor();
});

test("a run that is picked while another plays plays too, however late the other is heard of", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos", { before: slowly });
  await page.evaluate(() => { globalThis.late = 300; });
  await page.keyboard.press("Space");
  await until(async () => (await step(page)) > 3, "the first run to play");
  await openResult(page, "One message is slow");
  // It plays to its first stop.
  await rewritten(page, /rule=.*&at=[1-9]/);
});

test("a worker that ends leaves its words, the link and a way to go on", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?seed=3", {
    before: (page) =>
      page.context().route("**/engine-*.js", (route) =>
        route.fulfill({
          contentType: "text/javascript",
          body: 'onmessage = () => postMessage("panicked at the disco");',
        }),
      ),
  });
  await page.locator(".failure").waitFor();
  assert.match(await page.locator(".failure pre").textContent(), /panicked at the disco/);
  assert.match(await page.locator(".failure .link-field").inputValue(), /#v1\/paxos\?begin&seed=3&\.end$/);
  await accessible(page);
});

test("the language is asked for, kept, and everywhere", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?lang=zh-Hans&tab=play");
  assert.equal(await page.evaluate(() => document.documentElement.lang), "zh-Hans");
  const texts = page.locator("#app :is(button, h1, h2, h3, .lane, .caption)");
  for (const text of await texts.allInnerTexts()) {
    const words = text.replace(/p\d+|EN|Bivalent|Lamport|by |ms/g, "");
    assert.doesNotMatch(words, /[a-z]{4,}/, text);
  }
  await page.getByRole("button", { name: "EN" }).click();
  await until(async () => (await page.evaluate(() => document.documentElement.lang)) === "en", "en");
  await page.locator(".lane-title", { hasText: "agreement" }).waitFor({ state: "attached" });
});

test("the space bar plays on from where the timeline was pressed", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&at=10", { reducedMotion: "reduce" });
  await stepIs(page, 10);
  await page.getByRole("slider", { name: "Timeline" }).click();
  await until(async () => (await step(page)) < 10, "an earlier step");
  const pressed = await step(page);
  await page.keyboard.press("Space");
  await until(async () => (await step(page)) > pressed, "the run to go on");
});

test("with letters twice as large a phone shows all that is asked for, and nothing covers a process", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t, { letters: 32 });
  const page = await open("#v1/pbft?at=12", {
    viewport: phone,
    touch: true,
    reducedMotion: "reduce",
  });
  await showView(page, "Network");
  await page.locator('[data-process="0"]').waitFor();
  const box = (selector) => page.locator(selector).first().boundingBox();
  const process = await box('[data-process="0"] .body');
  for (const tool of await page.locator(".stage-tools .chip").all()) {
    const { x, y, width, height } = await tool.boundingBox();
    const beside = x + width <= process.x || x >= process.x + process.width;
    assert.ok(beside || y + height <= process.y, "a tool covers the uppermost process");
  }
  await showView(page, "Inspector");
  const panel = page.locator(".inspector");
  await panel.scrollIntoViewIfNeeded();
  const { y, height } = await panel.boundingBox();
  const seen = Math.min(y + height, phone.height) - Math.max(y, 0);
  assert.ok(seen >= 120, `${seen} px of the inspector are visible`);
  await showView(page, "Diagram");
  const canvas = page.locator(".diagram-drawing");
  await canvas.waitFor();
  await until(async () => (await canvas.boundingBox()).height >= 60, "the diagram to have room");
});
