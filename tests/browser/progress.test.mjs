// A student's work is not lost: drafts of programs, progress on a sheet, and the link that is handed in.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { append, editorText as text } from "./support/editor.mjs";
import { openList } from "./support/navigation.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const ACCEPTOR = "?exercise=write-the-acceptor";
const SHEET = "?exercise=receipt-number,always-zero,one-late-message";

const running = (page) => page.evaluate(() => globalThis.bivalent.view().then((view) => view.program?.source));
const button = (page, name) => page.getByRole("button", { name, exact: true });
const done = (page, count) => page.getByText(`${count} done`).waitFor();

/** Waits until the editor and the run both have a program that ends like this. */
async function has(page, end) {
  await until(async () => (await text(page)).endsWith(end), `the text to end in ${end}`);
  await until(async () => (await running(page))?.endsWith(end), `the run to end in ${end}`);
}

/** Opens another tab of the same browser. */
async function tab(page, address) {
  const other = await page.context().newPage();
  await other.goto(address);
  return other;
}

async function answerTwo(page) {
  await page.getByPlaceholder("Your answer").fill("4");
  await button(page, "Check").click();
  const top = async (selector) => (await page.locator(selector).boundingBox()).y;
  assert.ok((await top(".question-remark")) < (await top(".hand-in")), "the feedback comes first");
  await button(page, "Next exercise").click();
  await button(page, "No process proposed 0").click();
  await done(page, "2 of 3");
}

async function solveThird(page) {
  await button(page, "Exercise 3").click();
  await page.locator('[data-message="0-2"]').waitFor();
  await page.getByText("agreement: violated").waitFor();
  await page.evaluate(async () => {
    await globalThis.bivalent.command({ act: { act: "delay.0-2.300" } });
    await globalThis.bivalent.seek(9);
  });
  await page.locator(".question .met").waitFor();
}

test("a task's program survives a reload, a change of exercise or language, and a closed tab", NOT_IN_DRAFT, async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const page = await open(`${ACCEPTOR},follow-the-message`);
  for (const words of ["# one", " two", " three"]) {
    await append(page, words);
    await has(page, words);
  }
  await page.reload();
  await has(page, "# one two three");
  await button(page, "Exercise 2").click();
  await until(async () => (await text(page)).includes("stamp("), "the other program");
  await append(page, "def (");
  await button(page, "Exercise 1").click();
  await has(page, "# one two three");
  await button(page, "Exercise 2").click();
  await page.locator("#program-mistakes li").first().waitFor();
  assert.ok((await text(page)).endsWith("def ("), "a draft with an error is kept too");

  const other = await tab(page, `${url}${ACCEPTOR}&lang=zh-Hans`);
  await page.close();
  await has(other, "# one two three");
});

test("the original program can be restored, and that can be undone", async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const page = await open(ACCEPTOR);
  await page.locator(".cm-content").waitFor();
  const original = await text(page);
  const other = await tab(page, url + ACCEPTOR);
  await has(other, original);
  await append(page, "# mine");
  await has(other, "# mine");
  await button(page, "Restore the original program").click();
  await has(page, original);
  await button(page, "Back to my program").click();
  await has(page, "# mine");
});

test("both ways out of a dead worker keep the task and the program", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const before = (page) =>
    page.addInitScript(() => {
      globalThis.Worker = class extends Worker {
        constructor(...how) {
          super(...how);
          globalThis.lastWorker = this;
        }
      };
    });
  for (const link of [ACCEPTOR, "?lesson=own&beat=2"]) {
    const page = await open(link, { before });
    await append(page, "# alive");
    await has(page, "# alive");
    for (const way of ["Continue from one step earlier", "Restart this scenario"]) {
      await page.evaluate(() => globalThis.lastWorker.terminate());
      await append(page, ` ${way}`);
      await page.evaluate(() => globalThis.lastWorker.dispatchEvent(new MessageEvent("message", { data: "panicked" })));
      await button(page, way).click();
      await has(page, way);
      assert.equal(await page.locator(".question h2").count(), link === ACCEPTOR ? 1 : 0);
    }
    await page.release();
  }
});

test("two tabs merge their progress, and the link that is handed in restores it", NOT_IN_DRAFT, async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const first = await open(SHEET);
  await done(first, "0 of 3");
  const second = await tab(first, url + SHEET);
  await done(second, "0 of 3");
  await answerTwo(first);
  await solveThird(second);
  await done(first, "3 of 3");
  await first.reload();
  await done(first, "3 of 3");
  await first.getByLabel("Your name or number").fill("Ada");
  const handedIn = await first.locator(".hand-in .link-field").inputValue();

  const elsewhere = await open(handedIn.slice(url.length));
  await elsewhere.getByText("Solutions handed in by Ada: 3").waitFor();
  await button(elsewhere, "Exercise 3, done").click();
  await elsewhere.locator(".question .met").waitFor();
  const own = await tab(elsewhere, url + SHEET);
  await done(own, "0 of 3");

  await button(elsewhere, "Restore as my work").click();
  assert.equal(await elsewhere.locator(".hand-in .link-field").inputValue(), handedIn);
  await done(own, "3 of 3");
});

test("progress stored for a whole sheet is still found after an exercise was revised", async (t) => {
  const { open } = await chromium(t);
  const before = (page) =>
    page.addInitScript(() => {
      localStorage["bivalent.worksheet.2c66df281618a1cb"] =
        "2\t#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=delay.0-2.300&at=9\t";
    });
  await button(await open(SHEET, { before }), "Exercise 3, done").waitFor();
});

test("work on a superseded edition is kept, and is handed in as that edition", async (t) => {
  const table = readFileSync(new URL("../../src/playground/course/exercises/superseded.tsv", import.meta.url), "utf8");
  const [, old] = table.match(/^all-have-to-agree\t(\S+)/m);
  const step = (digest, byte) => BigInt.asUintN(64, (digest ^ BigInt(byte)) * 0x100000001b3n);
  const hash = Buffer.from(old).reduce(step, 0xcbf29ce484222325n).toString(16).padStart(16, "0");
  const stored = {
    "bivalent.exercise.all-have-to-agree": hash,
    [`bivalent.draft.${hash}`]: "def on_start():\n    pass  # mine",
    [`bivalent.solution.${hash}`]: `${old.split("&ask=")[0]}\t`,
  };

  const { open, url } = await chromium(t);
  const before = (page) => page.addInitScript((entries) => Object.assign(localStorage, entries), stored);
  const page = await open("?exercise=always-zero,all-have-to-agree", { before });
  await button(page, "Exercise 2, done").click();
  await has(page, "# mine");
  const handedIn = await page.locator(".hand-in .link-field").inputValue();

  await button(page, "Open the earlier version").click();
  await page.getByText("the setting against is kept").waitFor();
  await has(page, "# mine");

  const teacher = await open(handedIn.slice(url.length));
  await teacher.getByText("the setting against is kept").waitFor();
});

test("full storage is reported, and work stays while the page is open", async (t) => {
  const { open } = await chromium(t);
  const before = (page) =>
    page.addInitScript(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    });
  const page = await open(`${ACCEPTOR},always-zero`, { before });
  await page.getByText("Your progress is not being saved").waitFor();
  await page.getByText("Your program is not being saved").waitFor();
  await append(page, "# mine");
  await button(page, "Exercise 2").click();
  await button(page, "No process proposed 0").click();
  await button(page, "Exercise 1").click();
  await has(page, "# mine");
  await done(page, "1 of 2");
});

test("a task's checklist follows the run and the language", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=one-late-message");
  const items = (verdict) => page.locator(`.checklist li.verdict-${verdict}`).allInnerTexts();
  await page.getByText("agreement: violated").waitFor();
  assert.deepEqual(await items("pending"), ["agreement: violated"]);
  assert.equal((await items("holds")).length, 3);
  await page.evaluate(() => globalThis.bivalent.command({ act: { act: "crash.0" } }));
  await until(async () => (await items("violated")).join() === "only delays, pauses and reordering", "a broken rule");
  await accessible(page);
  await button(page, "中文").click();
  await page.getByText("只推迟、暂停和改变顺序").waitFor();
});

test("on paper each task has a code that phones can read, or a sentence", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const task = (link, words) => `${link}&ask=${Buffer.from(`!${words}\ndecided = 0\n\n`).toString("base64url")}`;
  const tasks = [task("#v1/paxos?n=3", "a".repeat(300)), task(`#v1/paxos?do=${"pause.0;resume.0;".repeat(200)}join`, "Long")];
  const before = (page) => page.addInitScript((sheet) => (localStorage["bivalent.sheet"] ??= sheet), ["Mine", ...tasks].join("\n"));
  const page = await open("", { before });
  await openList(page, "Exercises");
  await page.getByLabel("Put on your sheet: Always zero").click();
  await page.getByText("On paper", { exact: true }).click();
  await page.locator(".paper li", { hasText: "Long" }).getByText("too long for a QR code").waitFor();
  const codes = await page.locator(".paper li > .paper-code").evaluateAll((all) =>
    all.map((code) => [code.viewBox.baseVal.x, (code.getBoundingClientRect().width / code.viewBox.baseVal.width / 96) * 25.4]),
  );
  assert.equal(codes.length, 2);
  for (const [margin, millimetres] of codes) assert.ok(margin === -4 && millimetres >= 0.4, `${margin}, ${millimetres}`);

  for (const _ of tasks) await page.locator(".your-sheet").getByRole("button", { name: "Remove" }).first().click();
  const address = await page.locator(".your-sheet .link-field").inputValue();
  assert.ok(address.endsWith("?exercise=always-zero&title=Mine"), address);
  await (await tab(page, address)).locator(".question-head", { hasText: "Mine" }).waitFor();
});
