// The panels around the pictures: what they tell, where they have their place, and that they cost
// no frames.

import assert from "node:assert/strict";
import { test } from "node:test";
import { showView, useTool } from "./support/frame.mjs";
import {
  PAXOS, act, closed, crashed, dialog, fragment, handle, inPlace, menu, opened, phone, rewritten, step, stepIs,
  steppedTo,
} from "./support/story.mjs";
import { click, tap } from "./support/hand.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const text = (locator) => locator.innerText();
const says = (locator, pattern) =>
  until(async () => pattern.test(await locator.innerText()), `${pattern} to be said`);

/** The width and height of an element. */
async function size(page, selector) {
  const { width, height } = await page.locator(selector).boundingBox();
  return { width, height };
}

test("the inspector tells what a step changed, and what was there before", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 10);
  // A promise is the first thing that an acceptor writes down.
  let changed;
  for (let steps = 0; steps < 20 && !changed; steps += 1) {
    await page.keyboard.press("ArrowLeft");
    await stepIs(page, 9 - steps);
    const text = await page.locator(".happened").innerText();
    changed = /(p\d) receives Prepare.*replies with Promise/.exec(text)?.[1];
  }
  await handle(page, Number(changed.slice(1))).click();
  await page.keyboard.press("Escape");
  await showView(page, "Inspector");
  const field = page.locator(".inspector .stable .field.changed");
  await says(field.first(), /promised\s+before:\s+(–|\d+)\s+→\s+now:\s+\d+/);
});

test("a message leads to its cause and to its effect", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20);
  await showView(page, "Next");
  await page.locator(".chance .text-link").first().click();
  await showView(page, "Inspector");
  await page.locator("h1").focus();
  const inspector = page.locator(".inspector");
  await says(inspector, /Its cause[\s\S]*step \d+[\s\S]*Its effect[\s\S]*still in flight/);
  await page.keyboard.press("ArrowRight");
  await stepIs(page, 21);
  await says(inspector, /Its effect[\s\S]*step 21/);
  const cause = inspector.locator(".row.told").first();
  const sent = Number(/\d+/.exec(await text(cause))[0]);
  await cause.click();
  await stepIs(page, sent);
  await says(inspector, new RegExp(`step ${sent}[\\s\\S]*What led to it`));
});

test("an ignored message says why it was ignored", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 30);
  await showView(page, "Events");
  await page.getByLabel("What happened").selectOption({ label: "ignored messages" });
  await page.locator(".event").first().click();
  await showView(page, "Inspector");
  const inspector = page.locator(".inspector");
  await says(inspector, /ignores .* Prepare.*, because it has promised/);
  // The message itself says so too, found from what sent it.
  await inspector.locator(".row.told").first().click();
  await stepIs(page, 0);
  const prepares = inspector.locator("li .row", { hasText: "prepare" });
  await prepares.first().waitFor();
  const count = await prepares.count();
  for (let place = 0; place < count; place += 1) {
    await prepares.nth(place).click();
    await says(inspector, /Its effect/);
    if (/It was ignored, because/.test(await inspector.innerText())) return;
    await inspector.locator(".row.told").first().click();
    await says(inspector, /Messages sent/);
  }
  assert.fail("one of the prepares was ignored");
});

test("the list of events is filtered, searched, and walked by keyboard", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 30);
  await showView(page, "Events");
  await page.getByLabel("Process", { exact: true }).selectOption("1");
  const texts = () => page.locator(".event-text").allInnerTexts();
  await until(async () => (await texts()).every((text) => text.startsWith("p1")), "only p1");
  await page.getByLabel("Process", { exact: true }).selectOption("");
  await page.keyboard.press("Escape");
  await page.locator("h1").focus();
  await page.keyboard.press("v");
  await page.keyboard.type("PROMISE");
  await until(async () => {
    const all = await texts();
    return all.length > 2 && all.every((text) => /promise/i.test(text));
  }, "only sentences with the word");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Home");
  const pointed = page.locator(".event.pointed");
  await until(async () => {
    await page.keyboard.press("ArrowDown");
    return pointed.count();
  }, "an event to be pointed at");
  const chosen = Number(await pointed.getAttribute("data-step"));
  const active = await page.locator(".event-list").getAttribute("aria-activedescendant");
  assert.equal(active, `event-${chosen}`);
  await page.keyboard.press("Enter");
  await stepIs(page, chosen);
  assert.equal(await page.locator(".event[aria-selected=true]").getAttribute("data-step"), `${chosen}`);
});

test("a key in the list leads where it leads, also before the list has gone to the present", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 60, "#v1/paxos?n=9");
  await showView(page, "Events");
  await page.locator(".event").first().waitFor();
  // The key arrives after the list is drawn, and before it scrolls to the present in the next frame.
  const scrolled = await page.evaluate(async () => {
    const list = document.querySelector(".event-list");
    const search = document.querySelector(".event-search");
    const found = document.querySelector(".events [role=status]");
    const pictures = async (count) => {
      for (let n = 0; n < count; n += 1) await new Promise(requestAnimationFrame);
    };
    await pictures(1);
    list.focus();
    // After a render that seems slow, Yew handles the key before it runs the render's effects.
    const now = Date.now;
    let skipped = 0;
    Date.now = () => now() + (skipped += 100);
    search.value = "promise";
    search.dispatchEvent(new Event("input", { bubbles: true }));
    await new Promise((resolve) => new MutationObserver(resolve).observe(found, { childList: true, subtree: true }));
    list.dispatchEvent(new KeyboardEvent("keydown", { key: "Home", bubbles: true, cancelable: true }));
    Date.now = now;
    await new Promise((resolve) => setTimeout(resolve));
    await pictures(5);
    return list.scrollTop;
  });
  assert.equal(scrolled, 0);
  await page.locator(".event.pointed").waitFor();
});

test("ten thousand events are listed, and only those in view are in the document", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/lamport?n=5&at=10000", { reducedMotion: "reduce" });
  await until(async () => (await step(page)) === 10_000, "the ten thousandth step");
  await showView(page, "Events");
  await page.locator('.event[data-step="10000"]').waitFor();
  assert.ok((await page.locator(".event").count()) < 80, "a few rows are enough");
  const list = page.locator(".event-list");
  // The row is there a moment before the list is scrolled to it.
  await until(() => list.evaluate((list) => list.scrollTop > list.scrollHeight / 2), "its end");
  await list.evaluate((list) => {
    list.scrollTop = list.scrollHeight / 2;
  });
  // What is scrolled to is fetched.
  const middle = page.locator('.event[data-step="5000"]');
  await says(middle, /p\d/);
  assert.ok((await page.locator(".event").count()) < 80);
  await page.locator(".event-search").fill("step that no sentence has");
  await page.locator(".none-fits").waitFor();
});

test("what may be next is chosen, dropped and held from a list", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20);
  await showView(page, "Next");
  const rows = page.locator(".chance");
  const last = rows.filter({ has: page.getByRole("button", { name: "Make it next" }) }).last();
  await last.getByRole("button", { name: "Make it next" }).click();
  await rewritten(page, /21:next\.\d+-\d+/);
  await stepIs(page, 21);
  await rows.first().getByRole("button", { name: "Hold" }).click();
  await rewritten(page, /;hold\.\d+-\d+/);
  // What is held comes last, and can be let go.
  await rows.getByRole("button", { name: "Release" }).waitFor();
  await rows.first().getByRole("button", { name: "Drop" }).click();
  await rewritten(page, /;drop\.\d+-\d+/);
});

test("what cannot be next says why", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20);
  await showView(page, "Next");
  await click(handle(page, 1));
  await inPlace(page, () => act(page, "Pause"));
  await page.locator('[data-process="1"].status-paused').waitFor();
  await says(page.locator(".chance .chip.not").first(), /p1/);
});

test("the matrix counts what was sent to whom, and agrees with the events", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20);
  await showView(page, "Messages");
  const total = page.locator(".counts tfoot td").last();
  await total.waitFor();
  const sent = Number(/\d+/.exec(await text(total))[0]);
  assert.ok(sent > 10, `${sent} messages`);
  const sums = await page.locator(".costs tbody td:nth-of-type(1)").allInnerTexts();
  assert.equal(sums.map(Number).reduce((a, b) => a + b), sent);
  await page.getByLabel("Kind of message").selectOption({ label: "prepare" });
  const prepares = Number(/\d+/.exec(await text(total))[0]);
  assert.ok(prepares > 0 && prepares < sent);
  // It follows the run.
  await page.keyboard.press("Escape");
  await page.locator("h1").focus();
  await page.keyboard.press("Home");
  await until(async () => Number(/\d+/.exec(await text(total))?.[0]) !== prepares
    || (await step(page)) === 0, "the first step's matrix");
});

test("the run is taken to a decision, and to a value that changes", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 1);
  await page.keyboard.press("u");
  await dialog(page).waitFor();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await says(page.locator(".happened"), /decides|decided|outcome/);
  await page.keyboard.press("Home");
  await stepIs(page, 0);
  await page.keyboard.press("u");
  await page.getByLabel("a value of a process changes").check();
  await dialog(page).getByLabel("Process", { exact: true }).selectOption("3");
  await page.getByLabel("Value", { exact: true }).selectOption({ label: "promised" });
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await says(page.locator(".happened"), /^.*p3 receives Prepare/);
  // What never happens is told, where the run ended.
  await page.keyboard.press("u");
  await page.getByLabel("a property is violated").check();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await says(page.locator(".toast p"), /ended before this happened/);
});

test("two branches are drawn as a tree, and a click switches between them", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20);
  await page.keyboard.press("Home");
  await crashed(page, 0);
  await page.locator("h1").focus();
  await page.keyboard.press("Shift+ArrowRight");
  await stepIs(page, 11);
  await page.getByRole("button", { name: "2 branches" }).click();
  await until(async () => (await page.locator(".tree-line").count()) === 2, "two lines");
  assert.equal(await page.locator(".tree-line.current").count(), 1);
  await page.locator(".branch .row").first().click();
  await dialog(page).waitFor({ state: "detached" });
  await page.locator('[data-process="0"].status-up').waitFor();
});

test("a note is written, read at its step, changed, and removed", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 10);
  await page.keyboard.press("n");
  await dialog(page).locator("textarea").fill("Here <b>both</b> have begun");
  await page.getByRole("button", { name: "Save" }).click();
  await says(page.locator(".notices .note"), /Here <b>both<\/b> have begun/);
  await rewritten(page, /notes=|v1z/);
  const second = await opened(open, `?tab=play${await fragment(page)}`);
  await says(second.locator(".notices .note"), /Here <b>both<\/b> have begun/);
  await page.keyboard.press("n");
  const written = dialog(page).locator("textarea");
  await until(async () => (await written.inputValue()) === "Here <b>both</b> have begun", "the note");
  await page.getByRole("button", { name: "Remove" }).click();
  await page.locator(".notices .note").waitFor({ state: "detached" });
  await page.keyboard.press("Control+z");
  await page.locator(".notices .note").waitFor();
});

test("divisions are moved by pointer and by keyboard, put back, and kept", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 1);
  const line = page.locator(".divider");
  const before = await size(page, ".place-second");
  const { x, y, height } = await line.boundingBox();
  await page.mouse.move(x, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x - 100, y + height / 2);
  await page.mouse.move(x - 200, y + height / 2);
  await page.mouse.up();
  const after = await size(page, ".place-second");
  assert.ok(Math.abs(after.width - before.width - 200) < 15, `${before.width} to ${after.width}`);
  await line.focus();
  const value = async () => Number(await line.getAttribute("aria-valuenow"));
  const at = await value();
  await page.keyboard.press("ArrowRight");
  await until(async () => (await value()) === at + 1, "the line to move");
  assert.equal(await step(page), 10, "the arrow key did nothing else");
  await page.reload();
  await page.locator(".divider").waitFor();
  assert.equal(await value(), at + 1);

  // A cancelled drag restores the position, and later movements of the pointer are ignored.
  await line.hover();
  await page.mouse.down();
  await page.mouse.move(x + 100, y + height / 2);
  await until(async () => (await value()) > at + 1, "the line to follow the pointer");
  await line.dispatchEvent("pointercancel");
  await page.mouse.move(x + 120, y + height / 2);
  await page.mouse.up();
  await until(async () => (await value()) === at + 1, "the position before the drag");
  await line.dblclick();
  await until(async () => (await size(page, ".place-second")).width === before.width, "the old place");
});

test("a view can be alone, and comes back", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 10);
  for (const name of ["Diagram", "Inspector", "Events"]) {
    await showView(page, name);
    await page.getByRole("button", { name: `Maximize ${name}` }).click();
    const seen = page.locator(".places .place:visible");
    await until(async () => (await seen.count()) === 1, `${name} alone`);
    assert.equal((await seen.boundingBox()).width, (await size(page, ".places")).width);
    await page.keyboard.press("Escape");
    await until(async () => (await seen.count()) === 2, "all views");
  }
});

test("verdicts are told in Chinese too, while a run plays fast", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos", { language: "zh-CN" });
  await page.locator(".speed select").selectOption({ label: "最快" });
  await page.locator(".tool.primary").click();
  await says(page.locator(".narration"), /可终止性：成立/);
});

test("what is read is not drawn anew with every frame while a run plays", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/lamport?n=5&seed=3");
  await page.locator(".speed select").selectOption({ label: "Very fast" });
  await showView(page, "Inspector");
  await page.locator("h1").focus();
  await page.evaluate(() => {
    globalThis.changes = [];
    new MutationObserver(() => globalThis.changes.push(performance.now())).observe(
      document.querySelector(".inspector"),
      { subtree: true, childList: true, characterData: true },
    );
  });
  if (await page.locator('.tool.primary[aria-label="Play"]').count()) {
    await page.keyboard.press("Space");
  }
  const gaps = await until(async () => {
    const changes = await page.evaluate(() => globalThis.changes);
    // Changes within one frame are one picture.
    const pictures = changes.filter((time, i) => i === 0 || time - changes[i - 1] > 16);
    return pictures.length > 20 && pictures.slice(1).map((time, i) => time - pictures[i]);
  }, "twenty changes of the reasons");
  gaps.sort((a, b) => a - b);
  assert.ok(gaps[Math.floor(gaps.length / 2)] > 60, `${gaps.map(Math.round)}`);
});

test("single keys can be switched off", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 1);
  await page.keyboard.press("?");
  await page.getByLabel("Single-key shortcuts").uncheck();
  await closed(page);
  const before = await step(page);
  for (const key of ["ArrowRight", "n", "u", "?", "/"]) await page.keyboard.press(key);
  assert.equal(await dialog(page).count(), 0);
  assert.equal(await step(page), before);
  await page.keyboard.press("Control+z");
  await useTool(page, "Help");
  await page.getByLabel("Single-key shortcuts").check();
  await closed(page);
  await page.keyboard.press("ArrowRight");
  await stepIs(page, before + 1);
});

test("everything that is pressed is as large as a finger", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20, PAXOS, { viewport: phone, touch: true });
  assert.ok(await page.evaluate(() => matchMedia("(pointer: coarse)").matches));
  const small = () =>
    page.evaluate(() => {
      // What is drawn on the stage and in the diagram has its own test.
      const drawn = ".stage-drawing *, .diagram-room *";
      const pressed = "button, select, textarea, summary, input, [role=tab], [role=option]";
      const covering = document.querySelector("dialog[open]") ?? document;
      return [...covering.querySelectorAll(pressed)]
        .filter((element) => !element.matches(drawn) && element.checkVisibility())
        // What cannot be seen is pressed by its label.
        .map((element) => [element, element.closest(".hidden, label.choice")?.closest("label") ?? element])
        .map(([element, target]) => [element, target.getBoundingClientRect()])
        .filter(([, { width, height }]) => width > 1 && (width < 43.5 || height < 43.5))
        .filter(([element]) => !element.matches("[readonly], [type=range]"))
        .map(([element, { width, height }]) =>
          `${element.className || element.tagName} "${element.textContent.slice(0, 20)}" ${width}x${height}`);
    });
  assert.deepEqual(await small(), []);
  await page.locator(".verdict-counts").tap();
  assert.deepEqual(await small(), []);
  await page.locator(".verdict-counts").tap();
  for (const name of ["Diagram", "Inspector", "Events", "Next", "Messages"]) {
    await showView(page, name);
    await page.getByRole("tabpanel", { name, exact: true }).locator(".panel").waitFor();
    if (name === "Inspector") await page.locator(".inspector .row").first().tap();
    assert.deepEqual(await small(), [], name);
  }
  for (const name of ["Paxos", "Settings", "Share", "Help"]) {
    await (name === "Paxos" ? page.locator("button.top-place").click() : useTool(page, name));
    await dialog(page).waitFor();
    assert.deepEqual(await small(), [], name);
    await closed(page);
  }
  // Run until, the branches and the note.
  for (const key of ["u", "b", "n"]) {
    await page.locator("h1").press(key);
    await dialog(page).waitFor();
    assert.deepEqual(await small(), [], key);
    await closed(page);
  }
});

test("what is set up wrongly is said beside its field; what is off or on is a box", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const [language, setup, refusal, box] of [
    ["en", "Settings", "999 is not valid: enter a whole number from 1 to 100.", "FIFO links"],
    ["zh-CN", "设置", "不能是 999：需要 1 到 100 之间的整数。", "FIFO 链路"],
  ]) {
    const page = await steppedTo(open, 10, PAXOS, { language });
    await rewritten(page, /at=10/);
    const before = await fragment(page);
    await page.getByRole("button", { name: setup, exact: true }).click();
    const processes = page.locator("#parameter-n");
    await processes.fill("999");
    await processes.press("Enter");
    const told = dialog(page).getByRole("alert");
    assert.equal(await told.innerText(), refusal);
    assert.equal(await processes.inputValue(), "5");
    assert.equal(await fragment(page), before, "nothing was started anew");
    await processes.fill("4");
    await processes.press("Enter");
    await rewritten(page, /n=4/);
    await told.waitFor({ state: "detached" });

    // It shows what the run has, so it changes when the run has changed.
    const switched = async (field, pattern) => {
      const ticked = await field.isChecked();
      await field.click();
      await rewritten(page, pattern);
      await until(async () => (await field.isChecked()) !== ticked, "the box to change");
    };
    for (const group of await page.locator(".parameter-group summary").all()) await group.click();
    const inOrder = dialog(page).getByRole("checkbox", { name: box, exact: true });
    await switched(inOrder, /fifo=1/);
    await switched(inOrder, /^(?!.*fifo)/);
    await switched(page.locator("#parameter-learn"), /learn=off/);
    await page.release();
  }
});

test("shares are typed in percent, a bug leads to what provokes it, and an algorithm can be chosen", async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 10, "#v1/paxos?n=3");
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  await page.locator(".parameter-group", { hasText: "Network" }).locator("summary").click();
  const loss = page.locator("#parameter-loss");
  await loss.fill("2.5");
  await loss.press("Enter");
  await rewritten(page, /loss=25\b/);
  assert.equal(await loss.inputValue(), "2.5");

  const algorithm = page.locator("#algorithm");
  await algorithm.selectOption({ label: "Pastry" });
  await page.locator("#parameter-ids").waitFor();
  await algorithm.selectOption({ label: "Paxos" });
  await page.locator("#parameter-bug").selectOption("vote-amnesia");
  await rewritten(page, /^#v1\/paxos\?bug=vote-amnesia/);
  const provoked = page.locator(".provoked");
  await says(provoked, /An acceptor restarts and forgets its vote/);
  await provoked.getByRole("button").click();
  await dialog(page).waitFor({ state: "detached" });
  await says(page.locator(".side .headline"), /^A forgotten vote$/);
});

test("what is being typed stays while the run plays on", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=5");
  const kept = async (field, typed) => {
    await field.fill(typed);
    const from = await step(page);
    await until(async () => (await step(page)) > from + 2, "the run to go on");
    assert.equal(await field.inputValue(), typed);
  };
  await click(handle(page, 1));
  await page.keyboard.press("Escape");
  await showView(page, "Inspector");
  await page.locator("details.clock summary").click();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await kept(page.locator("details.clock input").first(), "250");
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  const processes = page.locator("#parameter-n");
  await kept(processes, "4");
  await processes.press("Enter");
  await rewritten(page, /n=4/);

  // What was not taken over is gone with the field that it was typed in.
  await processes.fill("3");
  await processes.evaluate((field) => field.dispatchEvent(new FocusEvent("blur")));
  assert.equal(await processes.inputValue(), "4");
});

test("what is refused while a sheet is open is said over that sheet", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pastry?nodes=50&build=joins", { reducedMotion: "reduce" });
  await page.locator(".overlay-places").waitFor();
  await page.getByRole("button", { name: "Settings", exact: true }).click();
  await page.locator(".parameter-group", { hasText: "Algorithm" }).locator("summary").click();
  const [nodes, build] = [page.locator("#parameter-nodes"), page.locator("#parameter-build")];
  const told = dialog(page).getByRole("alert");
  const refused = async () => {
    await says(told, /can join one by one, not 100000/);
    await told.getByRole("button", { name: "Close" }).click();
    await told.waitFor({ state: "detached" });
  };
  await nodes.fill("100000");
  await nodes.press("Enter");
  await refused();
  assert.equal(await nodes.inputValue(), "50", "what was not taken is gone with the focus");
  await build.selectOption("ideal");
  await build.press("Tab");
  await rewritten(page, /^(?!.*joins)/);
  await until(async () => (await build.inputValue()) === "ideal", "what was taken to stay");
  await nodes.fill("100000");
  await nodes.press("Enter");
  // The address follows only when the network is built, which takes long.
  await page.locator(".model dd", { hasText: "100,000" }).waitFor();
  await build.focus();
  await build.selectOption("joins");
  await refused();
  assert.equal(await build.inputValue(), "ideal");
});

test("a phone that is turned has the stage beside what is read, and controls in one line", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 20, PAXOS, { viewport: phone, touch: true });
  await page.setViewportSize({ width: 844, height: 390 });
  const box = (selector) => page.locator(selector).first().boundingBox();
  await until(async () => (await box(".stage-room")).width < 500, "the stage to be beside");
  const [stage, lanes, text, timeline] =
    await Promise.all([".stage-room", ".verdicts", ".side-sheet", ".timeline"].map(box));
  assert.ok(stage.height > 200, `the stage is ${stage.height} px high`);
  assert.ok(text.x >= stage.x + stage.width, "the text is beside the stage");
  assert.ok(lanes.y + lanes.height <= 390, "the properties are visible");
  assert.ok(timeline.height < 64 && timeline.y + timeline.height <= 391, "one line");
  await showView(page, "Diagram");
  assert.ok((await box(".diagram-room")).height > 100, "the diagram can be read");
  await showView(page, "Network");
  await tap(handle(page, 1));
  await menu(page).waitFor();
  const [sheet, chosen] = [await box(".menu"), await handle(page, 1).boundingBox()];
  assert.ok(sheet.x >= chosen.x + chosen.width, "what is chosen is still seen");
});

test("with letters twice as large no line lies on another, and everything can be pressed", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const large = (page) => page.addInitScript(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(":root { font-size: 200% }");
    document.adoptedStyleSheets = [sheet];
  });
  const page = await steppedTo(open, 20, PAXOS, { before: large });
  await showView(page, "Events");
  await page.locator(".event").nth(3).waitFor();
  const rows = await page.locator(".event").evaluateAll((all) =>
    all.map((row) => {
      const text = row.querySelector(".event-text").getBoundingClientRect();
      const { top, bottom } = row.getBoundingClientRect();
      return text.top >= top - 1 && text.bottom <= bottom + 1;
    }),
  );
  assert.ok(rows.length > 3 && rows.every(Boolean), "each event within its row");
});
