// Programs in the workbench: their searches and key steps, and the editor of a task.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { command } from "./support/command.mjs";
import { editorText as text, type } from "./support/editor.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { openQuestionForm } from "./support/sharing.mjs";
import { NOT_IN_DRAFT, chromium, unsealed, until } from "./support/support.mjs";

const TWO_LEADERS = `leader = None

def on_start():
    leader = me

def never_two_leaders(processes):
    return sum(p.leader == p.me for p in processes) > 1
`;

/** Messages that are late have two processes wait at once. In an ordinary run each hears of the other first. */
const ONE_AFTER_THE_OTHER = `waiting = False

def on_start():
    if me == 0:
        send(1, "go")

def on_go(sender):
    waiting = True
    send(2, "stop")
    send(me, "done")

def on_done(sender):
    waiting = False

def on_stop(sender):
    waiting = True

def never_two_waiting(processes):
    return sum(p.waiting for p in processes) > 1
`;

const verdict = (page, lane) => page.locator(".verdicts .lane", { hasText: lane }).count();

const find = (page) => page.getByRole("button", { name: "Find a counterexample" }).click();
const result = (page) => page.getByRole("region", { name: "Find a counterexample" });
const headline = (page, hasText) => result(page).locator(".sentence b", { hasText });

/** Opens a program in the workbench, at a step. */
async function openProgram(t, source, step = 0) {
  const { open } = await chromium(t);
  const folder = scratchFolder();
  writeFileSync(join(folder, "program.py"), source);
  return open(`${command("program", join(folder, "program.py")).trim()}&at=${step}`);
}

test("a task's program is opened from a file and saved, and an error is told with its line", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=write-the-acceptor");
  await page.locator(".cm-content").waitFor();
  const choose = (buffer) => page.locator(".program-tools input").setInputFiles({ name: "mine.py", mimeType: "text/x-python", buffer });
  await choose(Buffer.alloc(300_000, "#"));
  await page.getByRole("alert").filter({ hasText: "at most 64 KB" }).waitFor();
  await choose(Buffer.from(`\ufeff${TWO_LEADERS.replaceAll("\n", "\r\n")}`, "utf16le"));
  await until(() => verdict(page, "never two leaders"), "the file runs");
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Save .py" }).click()]);
  assert.equal(download.suggestedFilename(), "mine.py");
  assert.equal(readFileSync(await download.path(), "utf8"), TWO_LEADERS);

  await type(page, TWO_LEADERS.replace("def on_start():", "def on_start()"));
  await page.locator("#program-mistakes", { hasText: "Line 3" }).waitFor();
  await page.getByRole("button", { name: "Reference" }).click();
  await page.locator(".program-reference", { hasText: "links: assume" }).waitFor();
});

test("the search judges a program from its start, and gives no tick from a later step", async (t) => {
  const failing = await openProgram(t, ONE_AFTER_THE_OTHER, 60);
  await find(failing);
  await headline(failing, /never two waiting.* is violated/).waitFor();

  const page = await openProgram(t, `crashes: assume = 0\n${ONE_AFTER_THE_OTHER.replace("> 1", "> 2")}`, 60);
  const ticks = result(page).locator(".verdict-holds");
  await find(page);
  await headline(page, "No run within the bounds").waitFor();
  assert.equal(await ticks.count(), 1);
  await page.evaluate(() => bivalent.seek(1));
  await result(page).getByRole("button", { name: "Details" }).click();
  await result(page).getByRole("button", { name: "Search from here" }).click();
  await headline(page, "No counterexample found after step 1").waitFor();
  assert.equal(await ticks.count(), 0);
});

test("a key step of a violation scrolls the editor to its line", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const link = command("program", join(import.meta.dirname, "../programs/viewstamped-longest_log.py")).trim();
  const page = await open(`${link}&do=fire.1-1;next.1-3;next.1-2;next.1-4;next.2-1;next.1-6;next.1-7;next.2-2;next.1-8;fire.2-1;next.2-3;next.2-5;next.0-1;next.2-6;next.2-7;next.2-9;next.0-2;next.2-10&at=18`);
  await page.locator(".read-variables", { hasText: "R1.entries" }).waitFor();
  for (const [text, line] of [["R0 starts with", "line 28"], ["R2 picks", "line 52"]]) {
    await page.locator(".stops button", { hasText: line }).click();
    await until(async () => {
      const note = await page.locator(".own-message-key", { hasText: text }).boundingBox();
      const editor = await page.locator(".program-editor").boundingBox();
      return note && note.y > editor.y && note.y + note.height < editor.y + editor.height;
    }, `${line} is in view`);
  }
});

const ENDLESS_PING = `links: assume = "reliable"
done = False

def on_start():
    if me == 0:
        send(1, "ping")

def on_ping(sender):
    send(sender, "ping")

def eventually_done(processes):
    return processes[0].done
`;

const IN_ORDER = `links: assume = "reliable"
crashes: assume = 0
got = []

def on_start():
    if me == 0:
        send(1, "number", 1)
        send(1, "number", 2)

def on_number(sender, k):
    got.append(k)

def never_out_of_order(processes):
    return processes[1].got == [2]
`;

test("a counterexample shows its loop, or offers the declaration that rules it out", NOT_IN_DRAFT, async (t) => {
  const search = async (source) => {
    const page = await openProgram(t, source);
    await page.getByRole("button", { name: "Find a counterexample" }).click();
    return page;
  };
  const looping = await search(ENDLESS_PING);
  await looping.getByText(/Prefix: up to step \d+\. Loop: steps \d+ to \d+\./).waitFor();
  await looping.getByRole("button", { name: "Play the loop" }).click();

  const page = await search(IN_ORDER);
  await page.getByRole("button", { name: "Add this line" }).click();
  await headline(page, "No run within the bounds").waitFor();
  await result(page).getByRole("button", { name: "Details" }).click();
  await page.getByText("Assumed: FIFO links; no message loss").first().waitFor();
});

test("a program that lacks an idea is set as a task, written, and marked", NOT_IN_DRAFT, async (t) => {
  const folder = scratchFolder();
  const file = (name, text) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const right = `heard = False

def on_start():
    if me == 0:
        send(everyone, "news")

def on_news(sender):
    heard = True

def eventually_all_heard(processes):
    return all(p.heard for p in processes)

def never_forgotten(processes):
    return any(p.heard is None for p in processes)
`;
  const link = (name, text) => command("program", file(name, text)).trim();
  const { open, url } = await chromium(t);
  const author = await open(link("start.py", right.replace("heard = True", "pass")));
  await author.locator('[data-process="0"]').waitFor();
  await openQuestionForm(author);
  await author.getByRole("button", { name: "Set a task" }).click();
  await author.getByLabel("Task", { exact: true }).fill("Let everybody hear.");
  await author.getByLabel("A duplicated message").click();
  const solution = author.getByLabel("The link of your solution");
  await solution.fill(link("start.py", right.replace("heard = True", "pass")));
  await author.getByText("A normal run of your solution does not satisfy").waitFor();
  await solution.fill(link("right.py", right));
  const task = await author.locator(".ask-form .link-field").inputValue();

  const student = await open(task.slice(url.length));
  await student.locator(".cm-content").waitFor();
  await find(student);
  await result(student).locator(".sentence", { hasText: "An ordinary run does not satisfy “eventually all heard”" }).waitFor();
  await type(student, right);
  await until(async () => !unsealed(await student.evaluate(() => globalThis.bivalent.link())).includes(unsealed(task).slice(url.length, -200)), "the program to run");
  await find(student);
  await student.locator(".question .met").waitFor();
  const handed = await student.locator(".question .link-field").inputValue();
  assert.match(command("mark", file("answers.txt", `${handed}\n`), "--task", task), /solved/);
});

test("where a link has no program the comments are in the reader's language, and the link is the same", async (t) => {
  const { open } = await chromium(t);
  const links = [];
  for (const [language, comment] of [["en", /# [a-z]/i], ["zh-CN", /\p{Script=Han}/u]]) {
    const page = await open("#v1/own", { language });
    await until(async () => comment.test(await text(page)), "the comments");
    links.push(await page.evaluate(() => globalThis.bivalent.link()));
    await page.release();
  }
  assert.equal(links[0], links[1]);
});

test("a refused solution is played until it fails", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=follow-the-message");
  await page.locator(".cm-content").waitFor();
  const wrong = join(import.meta.dirname, "../programs/wrong-solutions/clock-double.py");
  const before = await page.evaluate(() => globalThis.bivalent.link());
  await page.locator(".program-tools input").setInputFiles(wrong);
  await until(async () => (await page.evaluate(() => globalThis.bivalent.link())) !== before, "the program to run");

  await find(page);
  await headline(page, "Not solved yet.").waitFor();
  await result(page).getByText("is not smaller than").first().waitFor();
  await page.locator(".verdicts", { hasText: /Clock condition\s*violated/i }).waitFor();
  assert.equal(await page.locator(".question .met").count(), 0);
});
