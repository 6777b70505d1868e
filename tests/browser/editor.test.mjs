// The editor: a text is checked while it is typed, can be shared, and is never lost.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isWhole } from "../../www/editor/pasting.js";
import { accessible } from "./support/axe.mjs";
import { FIRST_EXAMPLE, append, editorText, paste, says, type } from "./support/editor.mjs";
import { download, openShare } from "./support/sharing.mjs";
import { opened, phone, runView } from "./support/story.mjs";
import { chromium, slowly, until } from "./support/support.mjs";

const MAX_CONTROLS = 23;
const DIAGRAM = "sequenceDiagram\n  App->>Primary: write\n  App->>Primary: read\n";

const press = (page, name) => page.getByRole("button", { name, exact: typeof name === "string" }).click();
const has = (page, end) => until(async () => (await editorText(page)).endsWith(end), `the text to end in ${end}`);
const marks = (page) => page.locator(":not(.others) > .what-if svg").evaluateAll((all) => all.map((it) => it.ariaLabel));
const drafts = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("bivalent.draft.")).map((key) => localStorage[key]));

async function editor(t, { address = "?algorithm=own", fresh = false, ...options } = {}) {
  const { open, url } = await chromium(t, { fresh });
  const page = await open(address, { reducedMotion: "reduce", ...options });
  await page.locator(".cm-content").waitFor();
  return { page, open, url };
}

/** Opens another tab of the same browser. */
async function tab(page, address) {
  const other = await page.context().newPage();
  await other.goto(address);
  await other.locator(".cm-content").waitFor();
  return other;
}

test("the first example shows both verdicts, and its link opens the chosen fix on a phone", async (t) => {
  const { page, open } = await editor(t);
  await says(page, "Counterexample in 6 steps. One of two fixes works.");
  assert.deepEqual(await marks(page), ["violated", "holds"]);
  await page.locator(".own-last", { hasText: "buyers.append" }).waitFor();
  const controls = await page.locator("#app :is(a, button, [role=textbox]):visible").count();
  assert.ok(controls - (await page.locator(".figure-preview button:visible").count()) <= MAX_CONTROLS);
  await accessible(page);

  await press(page, /Check while buying/);
  await page.locator(".own-fix", { hasText: "if atomic and buyers" }).waitFor();
  await until(() => page.url().endsWith("&fix=atomic&.end"), "the address to name the fix");
  const share = await openShare(page);
  await share.locator("figcaption", { hasText: /.+\. With the fix: Check while buying/ }).waitFor();
  await openShare(page, "Picture", "SVG");
  assert.match((await download(page)).bytes.toString(), /sold out/);

  const reader = await open(new URL(page.url()).hash, { viewport: phone, touch: true, reducedMotion: "reduce" });
  await reader.locator(".results > .shown", { hasText: "No run breaks it" }).waitFor();
  assert.equal(await reader.evaluate(() => document.documentElement.scrollWidth), phone.width);
  await reader.getByRole("tab", { name: "Text" }).tap();
  await reader.locator(".own-fix").first().waitFor();
});

test("an error withdraws the verdicts, and a repaired program gets a tick", async (t) => {
  const { page } = await editor(t);
  await says(page, "One of two fixes works.");
  await type(page, FIRST_EXAMPLE.replace("def on_buy(sender):", "def on_buy(sender)"));
  await says(page, "Error in line 23. The figure is from before your edit.");
  await page.locator(".own-message-error").waitFor();
  await page.locator(".figure-preview.stale").waitFor();

  await press(page, "Go to the line");
  await page.locator(".cm-focused").waitFor();
  await page.keyboard.type(":");
  assert.equal(await editorText(page), FIRST_EXAMPLE);
  await says(page, "One of two fixes works.");

  await type(page, FIRST_EXAMPLE.replace("atomic and buyers", "buyers"));
  await says(page, "No run breaks it with 3 processes");
  await page.getByRole("heading", { name: "One possible run" }).waitFor();
  assert.deepEqual(await marks(page), []);
});

test("a caption and a fix are added by typing over their placeholders", async (t) => {
  const { page } = await editor(t);
  await says(page, "One of two fixes works.");
  await page.getByRole("slider").fill("2");
  await press(page, "Caption");
  await page.locator(".cm-focused").waitFor();
  await page.keyboard.type("Both see a free seat");
  await says(page, "One of two fixes works.");
  assert.match(await editorText(page), /^title: The last seat is sold twice\nrun: counterexample\n(.+\n)*\w.* check.*: Both see a free seat\n(.+\n)*what if: /);
  assert.match(await editorText(page), /\nother captions: generated\n/);
  await page.locator(".captions > .shown", { hasText: "Both see a free seat" }).waitFor();

  await press(page, "Fix");
  await page.locator(".cm-focused").waitFor();
  await page.keyboard.type("Hope");
  await says(page, "One of three fixes works.");
  await page.getByRole("button", { name: /Hope$/ }).waitFor();
});

test("the handlers that a proof never reached are one click below its tick", async (t) => {
  const { page } = await editor(t);
  // Only the other fix calls on_recheck.
  const source = FIRST_EXAMPLE.replace(/(if twice:\n.*)"check"/, '$1"recheck"');
  await type(page, `${source}\n\ndef on_recheck(sender):\n    return on_check(sender)\n`);
  await says(page, "One of two fixes works.");
  await page.getByRole("button", { name: /Check while buying$/ }).click();

  const result = page.locator(".results > .shown", { hasText: "No run breaks it" });
  assert.doesNotMatch(await result.innerText(), /on_recheck/);
  await result.locator("summary").click();
  assert.match(await result.innerText(), /The search never reached on_recheck\./);
  await accessible(page);
});

test("a search that is stopped gets no verdict, and shows its progress once it is resumed", async (t) => {
  const { page } = await editor(t);
  await type(page, "x = 0\n\ndef on_add():\n    for i in range(2000):\n        x += 1\n\ndef never_negative(processes):\n    return processes[0].x < 0\n");
  await says(page, "Searching");
  await press(page, "Stop");
  await says(page, "Stopped, without a result.");
  await press(page, "Resume");
  await page.locator('.editor-status progress:not([value="0"])').waitFor();
});

test("the clock stops a check only if its worker is silent for a minute", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("?algorithm=own", { before: (it) => it.clock.install().then(() => slowly(it)) });
  await says(page, "One of two fixes works.");

  await page.evaluate(() => (globalThis.late = 3_600_000));
  await append(page, "# An edit\n");
  await says(page, "Searching");
  await page.clock.runFor(20_000);
  await says(page, "Searching");
  await page.clock.runFor(40_000);
  await says(page, "Stopped, without a result.");

  await page.evaluate(() => (globalThis.late = 0));
  await press(page, "Resume");
  await says(page, "One of two fixes works.");
});

test("no text is lost by an error, a reload, a paste, an example, a file or a second tab", async (t) => {
  const { page, url } = await editor(t, { fresh: true });
  await append(page, "def (");
  await page.reload();
  await has(page, "def (");

  await paste(page.locator(".cm-content"), `A post.\n\n\`\`\`mermaid\n${DIAGRAM}\`\`\`\n`);
  await says(page, "Mermaid diagram.");
  assert.equal(await editorText(page), DIAGRAM);

  await press(page, "Examples");
  await press(page, "Stale cache");
  await until(async () => (await editorText(page)).includes("what if: Hand out leases"), "the case");
  // The undo history of the previous text must not reach this one.
  await page.locator(".cm-content").press("ControlOrMeta+z");
  await append(page, "# case");

  await page.locator(".editor-drafts").click();
  await page.getByLabel("Open a file").setInputFiles({ name: "a.py", mimeType: "text/x-python", buffer: Buffer.from("\ufeff# File\r\nx = 1\r\n", "utf16le") });
  await has(page, "# File\nx = 1\n");
  await append(page, "# both");

  const other = await tab(page, `${url}?algorithm=own`);
  await has(other, "# both");
  await append(other, " second");
  await until(async () => (await drafts(page)).some((text) => text.endsWith(" second")), "the other tab's edit");
  await append(page, " first");
  const stored = await drafts(page);
  for (const end of ["def (", DIAGRAM, "# case", "# both second", "# both first"]) assert.ok(stored.some((text) => text.endsWith(end)), end);

  await page.locator(".editor-drafts").click();
  await press(page, /^The last seat/);
  await has(page, "def (");
});

test("only a whole block, diagram or link replaces the text when it is pasted", () => {
  const parts = ['prices: disk = {"seat": 30}\n', '    send(SHOP, "put", {"seats": 1})\n', 'a {"a":1}\nping\n', "program:\n", "sequenceDiagram\n", 'link="#v1/paxos"', "  A->>B: ping\n", FIRST_EXAMPLE];
  const wholes = [DIAGRAM, `title: Seats\nprogram:\n${FIRST_EXAMPLE}`, "```bivalent\n#v1/paxos\n```", "#v1/paxos?n=3", "https://a.example/b/?story=1#v1z/abc\n"];
  assert.deepEqual(parts.filter(isWhole), []);
  assert.deepEqual(wholes.filter(isWhole), wholes);
});

test("a line is pasted at the cursor, and a text that is removed as a whole stays a draft", async (t) => {
  const { page } = await editor(t, { fresh: true });
  const content = page.locator(".cm-content");
  const line = 'prices: disk = {"seat": 30}\n';
  await append(page, "\n");
  await paste(content, line);
  const first = `${FIRST_EXAMPLE}\n${line}`;
  await has(page, first);

  await content.press("ControlOrMeta+a");
  await content.press("Backspace");
  await content.press("ControlOrMeta+z");
  await has(page, first);
  assert.deepEqual(await drafts(page), [first], "undo makes no copy");

  await content.press("ControlOrMeta+a");
  await content.press("Backspace");
  await paste(content, "# Second\nx = 1\n");
  await has(page, "x = 1\n");
  await content.press("ControlOrMeta+a");
  await page.keyboard.type("# Third");
  await has(page, "# Third");
  await page.reload();
  await has(page, "# Third");
  assert.deepEqual((await drafts(page)).sort(), ["# Second\nx = 1\n", first, "# Third"]);
});

test("a slow reload keeps what was typed just before it", async (t) => {
  const { page, url } = await editor(t);
  await page.locator(".cm-content").press("ControlOrMeta+a");

  // The server answers only after the page has written the new text into its address.
  const written = page.waitForEvent("framenavigated");
  await page.route(url, (route) => written.then(() => route.continue()));
  await page.keyboard.type("#");
  await page.reload();
  await page.locator(".cm-content").waitFor();
  assert.equal(await editorText(page), "#");
});

test("deleting a draft can be undone", async (t) => {
  const { page } = await editor(t, { fresh: true });
  await append(page, "# Mine");
  await has(page, "# Mine");
  const saved = await drafts(page);

  await page.locator(".editor-drafts").click();
  await press(page, "Delete this draft");
  await page.getByText("The draft is deleted.").waitFor();
  assert.deepEqual(await drafts(page), []);

  await page.locator(".editor-deleted").getByRole("button", { name: "Undo" }).click();
  await page.getByText("Saved in this browser").waitFor();
  assert.deepEqual(await drafts(page), saved);
});

test("a typed docstring, a link within a line and a fenced snippet become part of the program", async (t) => {
  const { page } = await editor(t);
  const content = page.locator(".cm-content");
  await type(page, "def always_safe(processes):");
  // Enter indents only a line that has been parsed, and a busy browser parses later. Highlighting shows that it has.
  await content.locator("span", { hasText: /^def$/ }).waitFor();
  await page.keyboard.type('\n"""Safe"""\nreturn True  # see ');
  await paste(content, "https://a.example/#v1/paxos");
  await paste(content, "\n");
  await paste(content, "```python\nx = 1\n```");
  await has(page, "x = 1\n");
  assert.equal(await editorText(page), 'def always_safe(processes):\n    """Safe"""\n    return True  # see https://a.example/#v1/paxos\nx = 1\n');
});

test("an error is visible even if CodeMirror cannot be loaded", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("?algorithm=own", { before: (page) => page.route("**/editor-*.js", (route) => route.abort()) });
  await page.locator(".editor-text textarea").fill("x = 1\ndef (");
  const message = page.locator(".editor-messages", { hasText: "Line 2" });
  await until(async () => (await message.boundingBox()).width > 200, "the message to be visible");
  // The browser logs the request that failed.
  page.faults.length = 0;
});

test("programs, traces and figures that earlier versions stored are among the drafts", async (t) => {
  const before = (page) =>
    page.addInitScript(() => {
      localStorage["bivalent.programs"] ??= "a\ttrue\t0";
      localStorage["bivalent.draft.af63dc4c8601ec8c"] ??= "# Old program\n";
      sessionStorage["bivalent.program.x"] = "sequenceDiagram\n  title Old trace\n  A->>";
      sessionStorage["bivalent.kept"] ??= "#v1/paxos?n=3&at=4&fig-title=Old%20figure\u001ftree";
    });
  const { page } = await editor(t, { fresh: true, before });
  await page.locator(".editor-drafts").click();
  for (const name of [/^Old program/, /^Old trace/]) await page.locator(".editor-menu").getByRole("button", { name }).waitFor();
  await page.locator(".editor-menu").getByRole("button", { name: /^Old figure/ }).click();
  await page.locator(".figure-preview").getByRole("heading", { name: "Old figure" }).waitFor();
});

test("a run that is driven by hand and its text survive the way to the workbench and back", async (t) => {
  const { page } = await editor(t);
  await says(page, "One of two fixes works.");
  await press(page, "Workbench");
  await page.locator(".listing .cm-content").waitFor();
  await page.evaluate(() => bivalent.seek(2).then(() => bivalent.command({ intervene: { act: "crash.2" } })));

  await press(page, "Edit");
  await has(page, FIRST_EXAMPLE);
  await append(page, "# edited");
  await says(page, "One of two fixes works.");
  await press(page, "Back to my run");
  await until(async () => (await runView(page)).program.source.includes("# edited"), "the new program");
  assert.equal((await runView(page)).script.faults[0].kind, "crash");

  await page.reload();
  await press(page, "Edit");
  await page.locator(".editor-text").waitFor();
  await has(page, `${FIRST_EXAMPLE}# edited`);
});

test("the editor indents, completes and toggles comments, and the keyboard can leave it", async (t) => {
  const { page } = await editor(t);
  const keys = page.keyboard;
  /** Types the start of a word, and accepts the completion `label`. */
  const complete = async (start, label) => {
    await keys.type(start);
    // The list of an earlier word stays on screen, disabled, until the new one is ready.
    const list = page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)");
    await list.getByRole("option", { name: label, exact: true }).waitFor();
    await keys.press("Tab");
  };
  const start = "promises = {}\ndef on_prepare(sender):\n    pass\n";
  await type(page, start);
  await keys.type("def on_start():\n");
  await complete('send(others, "pre', "prepare");
  await complete('")\nprom', "promises");
  await keys.press("ControlOrMeta+/");
  assert.equal(await editorText(page), `${start}def on_start():\n    send(others, "prepare")\n    # promises`);
  await keys.press("Shift+Tab");
  assert.match(await editorText(page), /\n# promises$/);
  await keys.press("Escape");
  await keys.press("Shift+Tab");
  assert.equal(await page.locator(".editor-toolbar :focus").count(), 1);
});

test("a directive delays the message at the cursor of a diagram", async (t) => {
  const { page } = await editor(t, { address: "?algorithm=diagram" });
  await says(page, "Mermaid diagram.");
  await type(page, DIAGRAM);
  await page.locator(".cm-line", { hasText: "write" }).click();
  await press(page, "Insert");
  await press(page, /^@delay/);
  await has(page, "read\n  %% @deliver m1\n");
  await says(page, "Messages: 2.");
  await page.locator(".own-last", { hasText: "@deliver m1" }).waitFor();
});

test("typing is saved while the checker cannot be loaded, and Retry loads it", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await opened(open, "#v1/paxos?n=3", { reducedMotion: "reduce" });
  await page.context().route("**/engine-*.wasm", (route) => route.abort());
  await page.evaluate(() => (location.hash = "#v1/write"));
  await append(page, "# offline");
  await says(page, "Could not load the checker.");
  assert.ok((await drafts(page)).some((text) => text.endsWith("# offline")));

  await page.context().unroute("**/engine-*.wasm");
  await press(page, "Retry");
  await says(page, "One of two fixes works.");
  // The browser logs the requests that failed.
  page.faults.length = 0;
});
