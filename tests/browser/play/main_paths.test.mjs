// The main paths through the app, in the build that `make play` serves when it prints its address. `make test` runs this file.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { servePlay } from "../../../tools/play/play-server.mjs";
import { click } from "../support/hand.mjs";
import { beat } from "../support/lesson.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { handle } from "../support/story.mjs";
import { chromium, dist, ready, unsealed, until } from "../support/support.mjs";
import { goHome, openTile, testEachTile } from "../support/tiles.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const goTo = (page, link) => page.evaluate((link) => void (location.hash = link), link);

/** Opens the home page of an app for which no other part has been built. `write` adds a file of such a part. */
async function visit(t, root = dist) {
  const built = scratchFolder();
  const server = await servePlay({ root, built });
  const { open } = await chromium(t, { running: server });
  const page = await open("", { simple: true, reducedMotion: "reduce" });
  await ready(page);
  const write = (name, content) => {
    mkdirSync(dirname(join(built, name)), { recursive: true });
    writeFileSync(join(built, name), content);
  };
  return { page, server, write };
}

async function crash(page, id) {
  await click(handle(page, id));
  await page.locator(`.card:has([data-process="${id}"]:is(.status-crashed, .status-stopped)) .sentence:not(.is-watching)`).waitFor();
}

// One tab serves all of these, because an unoptimized app takes seconds to start.
test("the app works before any other part is built", async (t) => {
  const { page, server, write } = await visit(t);

  await t.test("a dropped message violates agreement on the home page", async () => {
    await click(page.locator('[data-message="0-2"]'));
    await page.locator(".sentence.is-solved").waitFor();
    await page.locator(".lane-head", { hasText: "violated" }).waitFor();
  });

  await t.test("three crashes block Paxos, and Undo takes one back", async () => {
    await openTile(page, "paxos");
    for (const id of [4, 3, 2]) await crash(page, id);
    await page.locator(".sentence.is-stuck", { hasText: /majority/ }).waitFor();
    await button(page, "Undo").click();
    await page.locator('[data-process="2"]:not(.status-crashed, .status-stopped)').waitFor();
  });

  await testEachTile(t, () => page);

  await t.test("a typed program runs", async () => {
    await openTile(page, "own");
    await page.locator(".cm-content").click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText("leader = True\n\ndef never_two_leaders(processes):\n    return sum(p.leader for p in processes) > 1\n");
    await page.locator(".figure-preview .verdicts .shown", { hasText: "Violated: never two leaders" }).waitFor();
  });

  await t.test("the search box opens a lesson, whose question can be answered", async () => {
    await goHome(page);
    await page.keyboard.press("/");
    await page.locator(".switcher input").fill("Majority quorums");
    await page.locator(".results .scenario", { hasText: "Majority quorums" }).first().click();
    await beat(page, "Majority quorums");
    await page.locator(".answer").first().click();
    await page.locator(".reveal").waitFor();
  });

  for (const [link, finding] of [
    ["#v1/paxos?proposers=1&name=opening&bug=ignore-votes", /decides X, but p\d decides Y/],
    ["#v1/raft?n=3&bug=forget-vote", /one term has two leaders/],
  ]) {
    await t.test(`the model checker finds a counterexample for ${link}`, async () => {
      await goHome(page);
      await goTo(page, link);
      await button(page, "Find a counterexample").click();
      await page.getByRole("region", { name: "Find a counterexample" }).locator(".sentence", { hasText: finding }).waitFor();
    });
  }

  await t.test("ten tabs load", async () => {
    // Each tab would take seconds to start the whole app. The script that follows the builds is what can block the others.
    write("post/tab.html", '<script type="module" src="tab.js"></script>');
    write("post/tab.js", 'import { followBuilds } from "./play.js"; await followBuilds(); document.title = "loaded";');
    write("post/play.js", readFileSync(new URL("../../../www/play.js", import.meta.url), "utf8").replace('"changes"', '"../changes"'));
    const tabs = [];
    for (let count = 0; count < 10; count += 1) {
      const tab = await page.context().newPage();
      tabs.push(tab);
      await tab.goto(`${server.url}post/tab.html`);
      await until(async () => (await tab.title()) === "loaded", `tab ${count}`);
    }
    for (const tab of tabs) await tab.close();
  });

  await t.test("runs have the same digests as in the command", async () => {
    const golden = readFileSync(new URL("../../determinism.golden", import.meta.url), "utf8").trimEnd().split("\n");
    const lastOfEachProtocol = new Map(golden.map((line) => [/^#v1\/([\w-]+)/.exec(line)?.[1], line]));
    for (const line of lastOfEachProtocol.values()) {
      const [link] = line.split(" ");
      const { view } = await page.evaluate(async (link) => {
        await bivalent.command({ open: { link } });
        return bivalent.command({ seek: { step: 500 } });
      }, link);
      assert.equal(`${link} ${view.step} ${view.digest}`, line);
    }
  });

  await t.test("a panic shows the failure panel, which reloads the same address", async () => {
    await goHome(page);
    await goTo(page, "#v1/paxos?n=3");
    await page.locator(".home").waitFor({ state: "detached" });
    await page.evaluate(() => {
      // Yew panics if it cannot create an element.
      Node.prototype.cloneNode = Document.prototype.createElement = () => {
        throw new Error("no element");
      };
    });
    await page.keyboard.press("/");
    await page.getByRole("heading", { name: "Bivalent has stopped" }).waitFor();
    assert.match(await page.locator("#failure-details").innerText(), /panicked at/);

    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator('[data-process="2"]').waitFor();
    assert.match(unsealed(page.url()), /#v1\/paxos\?n=3/);
    page.faults.length = 0;
  });
});

test("the other parts say that they are being built, and arrive without reloading the app", async (t) => {
  const root = scratchFolder();
  cpSync(dist, root, { recursive: true });
  const { page, server, write } = await visit(t, root);
  await page.evaluate(() => void (globalThis.isFirstLoad = true));

  const links = await page.locator('.home a:is([href^="post/"], [href^="manual/"], [href^="cases/"])').evaluateAll((all) => all.map((link) => link.href));
  assert.ok(links.length >= 8, links.join());
  for (const link of links) assert.match(await (await fetch(link)).text(), /is being built/, link);

  const reader = await page.context().newPage();
  await reader.goto(`${server.url}post/`);
  write("post/index.html", "<h1>The post</h1>");
  server.finish("post", true);
  await reader.getByRole("heading", { name: "The post", exact: true }).waitFor();
  assert.equal((await fetch(`${server.url}post/misspelt.html`)).status, 404);

  server.finish("manual", false);
  assert.match(await (await fetch(`${server.url}manual/`)).text(), /could not be built/);

  const table = fetch(`${server.url}lessons/tolerance.en.bin`);
  const picture = page.locator(".case-tiles img:visible").first();
  await picture.scrollIntoViewIfNeeded();
  await until(() => picture.evaluate((image) => image.complete), "the blank picture");
  for (const name of await page.locator(".case-tiles img").evaluateAll((all) => all.map((image) => image.getAttribute("src")))) {
    write(name, '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>');
  }
  server.finish("cases", true);
  await until(() => picture.evaluate((image) => image.naturalWidth === 7), "the case's picture");
  write("lessons/tolerance.en.bin", "the table");
  server.finish("lessons", true);
  assert.equal(await (await table).text(), "the table");

  const isRendererBeingBuilt = () => page.evaluate(() => bivalentPage.isRendererBeingBuilt());
  const renderer = fetch(`${server.url}raster/raster.js`);
  await until(isRendererBeingBuilt, "the page to know that the renderer is missing");
  write("raster/raster.js", "the renderer");
  server.finish("raster", true);
  assert.equal(await (await renderer).text(), "the renderer");
  await until(async () => !(await isRendererBeingBuilt()), "the page to know that the renderer is there");
  assert.equal(await page.evaluate(() => globalThis.isFirstLoad), true);

  const reloaded = page.waitForEvent("load");
  cpSync(join(dist, "index.html"), join(root, "index.html"));
  await reloaded;
});
