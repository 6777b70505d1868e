// The lab: a history is dragged, and the page says at once whether one order explains it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { editorText, says as editorSays } from "./support/editor.mjs";
import { centreOf, drag } from "./support/hand.mjs";
import { chooseTab, openList } from "./support/navigation.mjs";
import { openShare } from "./support/sharing.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const HISTORY = "#v1/history?name=new-then-old";

const verdicts = (page) =>
  page.evaluate(() => {
    const words = document.querySelectorAll(":is(.lab, .lab-verdicts) > .lab-lanes .verdict-word, .history-card .verdict-word");
    return [...words].map((word) => word.textContent).join();
  });

const says = (page, expected) =>
  until(async () => (await verdicts(page)) === expected, `the verdicts ${expected}`);

test("free play opens a history that fills the card, and its workbench has the weaker models", async (t) => {
  const { open } = await chromium(t);
  const page = await open("");
  await page.locator("#skeleton").waitFor({ state: "detached" });
  await page.locator('[data-algorithm="history"]').click();
  await chooseTab(page, "Free play");
  await says(page, "no,yes");
  const sentence = page.locator('.card-sentence[aria-live="polite"]');
  await sentence.getByText("Client 1 read 0 after 1 had been written.").waitFor();
  const height = async (selector) => (await page.locator(selector).boundingBox()).height;
  await until(async () => (await height(".lab-room svg[height]")) > 0.75 * (await height(".card-picture")), "a fitted picture");
  await accessible(page);

  await page.getByRole("button", { name: "sequentially consistent yes" }).click();
  await sentence.getByText("One order of the operations explains every result.").waitFor();
  assert.equal(await page.getByLabel("Shared object").count(), 0);
  await page.getByRole("button", { name: "Add a write" }).click();
  await page.locator('[data-place="2"]').waitFor();

  await chooseTab(page, "Workbench");
  await page.getByText("Weaker models").waitFor();
  assert.equal(await page.locator(".lab-bar").count(), 3);
});

test("a history is changed by mouse, by keys and in fields, and one undo takes a whole drag back", async (t) => {
  const { open } = await chromium(t);
  const page = await open(HISTORY, { simple: true });
  await says(page, "no,yes");
  assert.equal(await page.locator(".lab-bar.guilty").count(), 2, "who contradict each other");
  const arrows = page.locator(".lab-room p", { hasText: "must come before" });
  assert.equal(await arrows.count(), 2, "a screen reader gets each arrow");
  const write = await centreOf(page.locator('[data-place="0"]'));

  // Client 2 reads the old value early enough.
  const from = await centreOf(page.locator('[data-place="2"]'));
  await drag(page, from, { ...from, x: from.x - 300 });
  await says(page, "yes,yes");
  assert.equal(await page.locator(".lab-form").count(), 0, "a drag opens no form");
  assert.equal(await arrows.count(), 0);
  assert.equal((await centreOf(page.locator('[data-place="0"]'))).y, write.y, "the verdict moves no line");
  await page.getByRole("button", { name: "Undo" }).click();
  await says(page, "no,yes");

  const read = page.locator('[data-place="2"]');
  await read.focus();
  const left = () => read.evaluate((bar) => bar.style.left);
  for (let nth = 0; nth < 8; nth += 1) {
    const before = await left();
    await page.keyboard.press("ArrowLeft");
    await until(async () => (await left()) !== before, "the read moves");
  }
  await says(page, "yes,yes");

  await read.click();
  await page.getByLabel("value").fill("7");
  await page.keyboard.press("Tab");
  await says(page, "no,no");
  await until(() => page.evaluate(() => location.hash.includes("2.r7.")), "the address says the same");
  await page.reload();
  await says(page, "no,no");
});

test("an order is numbered, and a history can be added to and embedded", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?ops=0.w1.0-10");
  await says(page, "yes,yes");
  await page.getByRole("button", { name: "Add a read" }).click();
  await until(async () => (await page.locator(".lab-nth").allTextContents()).join() === "1,2", "the order");
  const embedded = await open("embed.html#v1/history?name=either");
  await says(embedded, "yes,yes");
});

test("an order of one's own is put together by keys, and judged as it grows", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?name=either", { simple: true });
  await says(page, "yes,yes");
  const propose = page.getByRole("button", { name: "Propose an order" });
  await propose.click();
  const press = async (place, expected) => {
    await page.locator(`[data-place="${place}"]`).focus();
    await page.keyboard.press("Enter");
    await page.locator(`[data-place="${place}"][aria-pressed="true"]`).waitFor();
    await says(page, expected);
  };
  await press(1, "yes,yes,pending");
  await press(0, "yes,yes,pending");
  await press(2, "yes,yes,yes");
  await until(() => page.evaluate(() => location.hash.includes("order=1-0-2")), "the order in the address");
  await propose.click();
  await says(page, "yes,yes");
});

const event = (type, f, value) => `{:process 0, :type :${type}, :f :${f}, :value ${value}}`;

const drop = (page, events) =>
  page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "history.edn"));
    const target = document.querySelector("main");
    for (const name of ["dragover", "drop"]) {
      target.dispatchEvent(new DragEvent(name, { dataTransfer: data, bubbles: true, cancelable: true }));
    }
  }, events.join("\n"));

test("a file about objects that are not drawn is judged all the same, and names what contradicts itself", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?name=either");
  await says(page, "yes,yes");
  await drop(page, [event("invoke", "add", 1), event("ok", "add", 1), event("invoke", "read", "nil"), event("ok", "read", "#{}")]);
  await says(page, "no,no");
  const listed = await page.locator(".lab-listed li").allTextContents();
  assert.deepEqual(listed, ["line 1: client 0 added 1", "line 3: client 0 found the set empty"]);
});

test("a long history keeps its verdicts in the editor, and a reload gives its excerpt no others", async (t) => {
  const { open } = await chromium(t);
  const writes = Array.from({ length: 70 }, (_, n) => [event("invoke", "write", n + 1), event("ok", "write", n + 1)]);
  const staleRead = [...writes.flat(), event("invoke", "read", "nil"), event("ok", "read", 5)];

  const page = await open("#v1/history?name=either");
  await says(page, "yes,yes");
  await drop(page, staleRead);
  await says(page, "no,no");
  await until(() => page.url().includes("excerpt=71"), "the excerpt's address");
  await (await openShare(page)).getByText("only an excerpt of the history").waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "An excerpt of a history", level: 1 }).waitFor();
  await says(page, "no,unknown");

  const editor = await open("?algorithm=own");
  await editor.locator(".cm-content").waitFor();
  await drop(editor, staleRead);
  await editorSays(editor, "Linearizable: no. Sequentially consistent: no.");
  const figure = editor.locator(".figure-preview");
  await figure.locator("text", { hasText: "of 71 operations" }).first().waitFor({ state: "attached" });
  assert.equal(await figure.getByText("unknown").count(), 0);
  assert.equal(await editorText(editor), staleRead.join("\n"));
});

test("a recorded history opens by dropping its file, with queues as well", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?name=either");
  await says(page, "yes,yes");
  const recorded = [
    event("invoke", "enqueue", 1),
    event("ok", "enqueue", 1),
    event("invoke", "dequeue", "nil"),
    event("ok", "dequeue", 7),
  ];
  await drop(page, recorded);
  await says(page, "no,no");
  await page.getByRole("heading", { name: "A history from a file", level: 1 }).waitFor();
  await page.getByLabel("Shared object").selectOption("lock");
  await until(async () => (await page.getByRole("button", { name: "Add an unlock" }).count()) === 1, "a lock");
});

test("what a store answered in a run is opened as bars", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open(
    "?tab=play#v1/register?n=3&operations=1&bug=own-copy&do=fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;fire.2-1&at=6",
  );
  await page.getByRole("button", { name: "linearizability violated" }).click();
  await page.getByRole("link", { name: "View and edit the history of operations" }).click();
  await says(page, "no,yes");
});

test("the switcher leads to the history of the field, whose papers can be played", async (t) => {
  const { open } = await chromium(t);
  const page = await open("");
  await openList(page, "History of the field");
  await page.getByRole("button", { name: /^1974.*Dijkstra/ }).waitFor();
  await page.getByRole("button", { name: /^1982.*The Byzantine Generals Problem/ }).waitFor();
  await page.getByRole("button", { name: /^1995/ }).click();
  await page.locator(".top-place", { hasText: "ABD register" }).waitFor();
});
