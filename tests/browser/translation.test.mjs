// A page that the browser translates says the same as one that it leaves alone.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { command } from "./support/command.mjs";
import { says, type } from "./support/editor.mjs";
import { idle, nextPart, playPart } from "./support/lesson.mjs";
import { settle } from "./support/moves.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium, until } from "./support/support.mjs";

const RAFT = "#v1/raft?name=opening&do=32:crash.3;81:ask.0.command.7&at=103";
const TABLE = "title: A table\nview: grid\nA: p1 a1X\nB: p1 a1X\nC:\n";

/** Changes the page as a browser's translation does, but keeps the words. It runs in the page, and returns the number of texts it has taken. */
function translate(browser) {
  const done = (globalThis.translatedNodes ??= new WeakSet());
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const all = [];
  while (walker.nextNode()) all.push(walker.currentNode);
  const isLeftAlone = (text) => text.parentElement.closest("font, svg, script, style, code, textarea, [contenteditable], [translate=no]");
  const texts = all.filter((text) => !done.has(text) && /\p{L}{2}/u.test(text.data) && !isLeftAlone(text));

  const methods = {
    // Each text gives way to a <font> element, every other one in two steps.
    Chrome(text, index) {
      const font = Object.assign(document.createElement("font"), { textContent: text.data });
      if (index % 2) return text.replaceWith(font);
      text.before(font);
      text.remove();
    },
    // Each text gives way to a new text node, as in WebKit's TextManipulationController::replace.
    Safari(text) {
      const copy = new Text(text.data);
      done.add(copy);
      text.replaceWith(copy);
    },
    // Neighbouring texts come back as one. They are written into the old nodes in order, and the nodes that are left
    // are dropped, as in updateElement of Firefox's translations-document.sys.mjs.
    Firefox({ parentElement: element }) {
      const children = [...(element?.childNodes ?? [])];
      const parts = [];
      for (const node of children) {
        if (!(node instanceof Text)) parts.push(node);
        else if (typeof parts.at(-1) === "string") parts[parts.length - 1] += node.data;
        else if (node.data) parts.push(node.data);
      }
      if (parts.length === children.length) return;

      const nodes = children.filter((node) => node instanceof Text);
      element.replaceChildren(...parts.map((part) => (typeof part === "string" ? Object.assign(nodes.shift(), { data: part }) : part)));
    },
    // Firefox clones an inline element that comes back in two parts. It takes out all children before it puts them back.
    Clones(text) {
      const element = text.parentElement;
      if (!element.matches("b, span") || element.childNodes.length > 1) return;

      const clone = element.cloneNode();
      clone.append(text.data.slice(1));
      text.data = text.data.slice(0, 1);
      done.add(clone.firstChild);
      const parent = element.parentElement;
      parent.replaceChildren(...[...parent.childNodes].flatMap((node) => (node === element ? [node, clone] : [node])));
    },
  };
  for (const [index, text] of texts.entries()) methods[browser](text, index);
  return texts.length;
}

const BROWSERS = ["Chrome", "Safari", "Firefox"];

const readText = (page) => page.locator("#app, body > main").evaluate((root) => root.textContent);

const click = (selector) => (page) => page.locator(selector).first().click();
const seek = (step) => (page) => page.evaluate((to) => globalThis.bivalent.seek(to), step);
const crash = (id) => async (page) => {
  await page.locator(`[data-process="${id}"] .body-of`).click();
  await page.locator(`[data-process="${id}"]:is(.status-crashed, .status-stopped)`).waitFor();
};
const escape = (page) => page.keyboard.press("Escape");

/** The address of each path, an element that shows that it has opened, and its actions. */
const PATHS = {
  "Free play": ["?algorithm=paxos", ".card-play", [crash(1), crash(2), crash(3), click("button.top-place"), escape]],
  "a shared run": [`?story=1${RAFT}`, ".card-play", [seek(0), seek(33), seek(103)]],
  "an embed": [`?embed=1${RAFT}`, ".card-play", [seek(33), seek(103), seek(60)]],
  "the workbench": [`?tab=play${RAFT}`, "[data-process]", [seek(33), click('[data-process="1"] .body-of'), escape, seek(103)]],
  "a lesson": ["?lesson=paxos", ".lesson-beat h1", [playPart, nextPart, idle]],
  "the editor": ["?algorithm=own", ".editor-cause code", [(page) => type(page, "def (").then(() => says(page, "rror")), (page) => type(page, TABLE).then(() => says(page, "Paxos"))]],
};

/** Does each action on all pages, and waits until their texts agree. All but the first are translated before each action. */
async function compare([plain, ...translated], actions, browsers = BROWSERS) {
  for (const action of actions) {
    const counts = await Promise.all(translated.map((page, index) => page.evaluate(translate, browsers[index])));
    if (action === actions[0]) assert.ok(counts.every((count) => count > 0));
    await Promise.all([plain, ...translated].map(action));

    for (const [index, page] of translated.entries()) {
      const agree = async () => (await readText(page)) === (await readText(plain));
      await until(agree).catch(async () => assert.equal(`${browsers[index]}: ${await readText(page)}`, `${browsers[index]}: ${await readText(plain)}`));
    }
  }
}

/** Opens a page that stays as it is, and one for each browser's translation. */
async function openAll(t, address, sign, browsers = BROWSERS) {
  const { open } = await chromium(t);
  const pages = [];
  while (pages.length <= browsers.length) pages.push(await open(address, { simple: true, reducedMotion: "reduce" }));
  for (const page of pages) await page.locator(sign).first().waitFor();
  return pages;
}

for (const [name, [address, sign, actions]] of Object.entries(PATHS)) {
  test(`${name} stays current while it is translated`, async (t) => {
    const pages = await openAll(t, address, `#app ${sign}:not(#skeleton *)`);
    // A story seeks its first picture just after it is drawn, which would undo the first action.
    if (name === "a shared run") await Promise.all(pages.map(settle));
    // The texts must not be compared before the action has had its effect.
    const answered = (action) => (page) => action(page).then(() => name === "the editor" || idle(page));
    await compare(pages, actions.map(answered));
  });
}

test("the clone of an inline element does not outlive its text", async (t) => {
  const pages = await openAll(t, "?algorithm=paxos", "#app .card-play:not(#skeleton *)", ["Clones"]);
  const actions = [crash(1), crash(2), crash(3)].map((action) => (page) => action(page).then(() => idle(page)));
  await compare(pages, actions, ["Clones"]);
});

test("a player stays current while it is translated", async (t) => {
  const folder = scratchFolder();
  const file = join(folder, "figure.html");
  writeFileSync(file, command("export", "#v1/commit?n=3&at=8&fig-view=network&notes=6:Six", "--format", "player"));

  const pages = await openAll(t, pathToFileURL(file).href, ".play");
  await compare(pages, ["1", "4", "7"].map((step) => (page) => page.getByRole("slider").fill(step)));
});
