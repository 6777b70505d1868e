// Cancelling, closing a dialog, trying a fix and reloading lose nothing that the user has made.

import assert from "node:assert/strict";
import { test } from "node:test";
import { append, editorText, paste } from "./support/editor.mjs";
import { idle } from "./support/lesson.mjs";
import { closeShare, openQuestionForm, openShare } from "./support/sharing.mjs";
import { fragment, process, runView } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

const STILL = { reducedMotion: "reduce" };
const command = (page, command) => page.evaluate((command) => bivalent.command(command), command);

async function editor(open, options = {}) {
  const page = await open("?algorithm=own", { ...STILL, ...options });
  await page.locator(".cm-content").waitFor();
  return page;
}

test("cancelling a file leaves each kind of screen as it was", async (t) => {
  const { open } = await chromium(t);
  const story = "#v1/commit?n=3&bug=impatient&do=5:drop.0-4&at=8&fig-title=Shared";
  for (const address of ["?tab=play#v1/paxos?n=3&at=5", story, "?exercise=paxos-adopt"]) {
    const page = await open(address, STILL);
    await page.locator("#app :is(.card-play, [data-process]):not(#skeleton *)").first().waitFor();
    await idle(page);
    const screen = async () => {
      const { digest, challenge } = await runView(page);
      return [digest, challenge, await page.locator("h1").first().textContent()];
    };
    const before = await screen();

    // The worker that would get the file seems busy for ever.
    await page.evaluate(() => {
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (request, ...rest) {
        if (request instanceof Uint8Array && new TextDecoder().decode(request).includes("W(x)7")) globalThis.busy = this;
        if (this !== globalThis.busy) post.call(this, request, ...rest);
      };
    });
    await paste(page.locator("body"), "P1: W(x)7\nP2: R(x)7\n");
    await page.locator("dialog progress").waitFor();
    await until(() => page.evaluate(() => globalThis.busy !== undefined), "the request");

    await page.getByRole("button", { name: "Cancel", exact: true }).click();
    await page.locator("dialog progress").waitFor({ state: "detached" });
    assert.deepEqual(await screen(), before, address);
    await page.release();
  }
});

test("the original of a fix comes back with its branches and notes", async (t) => {
  const { open } = await chromium(t);
  const page = await editor(open);
  await page.getByText("One of two fixes works.").waitFor();
  await page.getByRole("button", { name: /workbench/i }).click();
  await process(page, 0).waitFor();
  await command(page, { note: { text: "Mine" } });
  await page.evaluate(() => bivalent.seek(2));
  await command(page, { intervene: { act: "crash.1" } });
  await page.keyboard.press("ControlOrMeta+z");
  await until(async () => (await runView(page)).can_redo, "the undo");
  await page.evaluate(() => bivalent.seek(6));
  const { branches, link } = await runView(page);
  assert.equal(branches.length, 2);

  await page.getByRole("button", { name: /Check twice/ }).click();
  await until(async () => (await runView(page)).branches.length === 1, "the fix");
  await page.getByRole("button", { name: "Original" }).click();
  await until(async () => (await runView(page)).link === link, "the original");
  assert.deepEqual((await runView(page)).branches, branches);
});

test("a move is in the address as soon as it shows", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?tab=workbench#v1/paxos?n=3&at=5", STILL);
  await process(page, 0).waitFor();
  await command(page, { intervene: { act: "crash.1" } });
  await until(async () => /crash/.test(await fragment(page)), "the crash");

  // The worker answers in order, so the undo has been handled by the time of the view.
  await page.evaluate(() => (globalThis.setTimeout = () => 0));
  await page.keyboard.press("ControlOrMeta+z");
  assert.ok((await runView(page)).can_redo);
  assert.doesNotMatch(await fragment(page), /crash/);
});

test("closing Share keeps the title and the question that were typed", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?tab=play#v1/paxos?n=3&do=3:crash.1&at=9", STILL);
  await process(page, 0).waitFor();
  const [title, question] = [page.locator(".share-title"), page.getByLabel("Question", { exact: true })];
  await openShare(page);
  await title.fill("My title");
  await openQuestionForm(page);
  await question.fill("Who decides?");
  await closeShare(page);

  await openShare(page);
  assert.equal(await title.inputValue(), "My title");
  await openQuestionForm(page);
  assert.equal(await question.inputValue(), "Who decides?");
});

test("a text is called saved only while the storage has it", async (t) => {
  const { open } = await chromium(t);
  const page = await editor(open);
  const saved = page.getByText("Saved in this browser");
  await append(page, "# First");
  await saved.waitFor();

  await page.evaluate(() => {
    const key = Object.keys(localStorage).find((key) => key.startsWith("bivalent.draft."));
    localStorage.removeItem(key);
    dispatchEvent(new StorageEvent("storage", { key }));
  });
  await page.locator(".editor-deleted").getByRole("button", { name: "Undo" }).click();
  await saved.waitFor();

  await page.evaluate(() => {
    const store = Storage.prototype.setItem;
    Storage.prototype.setItem = function (...entry) {
      if (this === localStorage) throw new DOMException("full", "QuotaExceededError");
      store.apply(this, entry);
    };
  });
  await append(page, " and second");
  await page.getByText("Your text is not being saved").waitFor();
  await page.reload();
  await page.locator(".cm-content").waitFor();
  assert.match(await editorText(page), /# First and second$/);
  assert.equal(await saved.count(), 0);
});
