// Figures that are only a few files beside a post, with and without a copy of Bivalent on the same site.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { command } from "./support/command.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium, dist } from "./support/support.mjs";

const BLOCK = "#v1/commit?n=3&at=8\nview: network\n2: Both vote yes.\n7: All <commit>.\nwhat if: What if p0 crashes?\n  after: 2\n  do: crash.0\n  at: 5";
const STRICT = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; frame-src 'self'; img-src 'self'">`;

/** Publishes a post with one figure, and opens it on a phone. `app` is the folder that the site serves at /bivalent/. */
async function publish(t, { app, head = "" } = {}) {
  const folder = scratchFolder();
  const root = join(folder, "site");
  writeFileSync(join(folder, "post.md"), `\`\`\`bivalent\n${BLOCK}\n\`\`\`\n`);
  command("markdown", join(folder, "post.md"), "--out", root, "--html");
  const body = readFileSync(join(root, "post.html"), "utf8");
  writeFileSync(join(root, "post.html"), `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width">${head}${body}`);
  writeFileSync(join(root, "favicon.ico"), "");
  // Like many hosts, this one answers a missing address with a page of its own.
  mkdirSync(join(folder, "other"));
  writeFileSync(join(folder, "other", "embed.html"), "<!doctype html><html><title>Not found</title>");

  const asked = [];
  const server = { host: "localhost", mounts: { "bivalent/": app ?? join(folder, "other"), "elsewhere/": dist }, heard: (path) => asked.push(path) };
  const { open } = await chromium(t, { root, server });
  const page = await open("post.html", { viewport: { width: 390, height: 664 }, touch: true, reducedMotion: "reduce" });
  const player = page.frameLocator(".plays .player");
  await player.getByRole("button", { name: "Play" }).waitFor();
  return { page, player, root, ofApp: () => asked.filter((path) => path.startsWith("/bivalent/")) };
}

const tryButton = (player) => player.getByRole("button", { name: "Try it yourself" });

test("a figure plays without Bivalent, and offers nothing that needs it", async (t) => {
  const { page, player, ofApp } = await publish(t);
  await player.getByRole("button", { name: "What if p0 crashes?" }).tap();
  await player.locator(".endings.shown").waitFor();
  await assert.rejects(page.evaluate(() => document.querySelector("bivalent-run").start()), /no copy of Bivalent/);
  assert.equal(await tryButton(player).count(), 0);
  assert.deepEqual(ofApp(), ["/bivalent/embed.html"]);
});

test("without Bivalent, a script moves through the recording, and print lists all captions", async (t) => {
  const { page, player, root } = await publish(t);
  const call = (name, ...steps) => page.evaluate(([name, steps]) => document.querySelector("bivalent-run")[name](...steps), [name, steps]);
  assert.equal((await call("seek", 1)).step, 1);
  assert.equal((await call("step")).step, 2);
  await player.locator(".captions .shown", { hasText: "Both vote yes." }).waitFor();
  await call("play");
  await player.getByRole("button", { name: "Pause" }).waitFor();
  await call("pause");
  await player.getByRole("button", { name: "Play" }).waitFor();
  assert.equal((await call("step", 100)).step, 8);
  await assert.rejects(call("seek", "2"), /whole number/);

  // A figure that is put back into the page has no player yet.
  const early = await page.evaluate(() => document.body.appendChild(document.querySelector("bivalent-run")).seek(3));
  assert.equal(early.step, 3);

  const captions = page.locator("bivalent-run li:visible");
  assert.equal(await captions.count(), 0);
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await captions.allTextContents(), ["Both vote yes.", "All <commit>."]);
  await page.emulateMedia({ media: "screen" });

  // A published player that sends no answers still plays, and no call waits for it.
  const file = join(root, await page.locator("bivalent-run").getAttribute("player"));
  writeFileSync(file, readFileSync(file, "utf8").replace("canAnswer: true", ""));
  await page.reload();
  await player.getByRole("button", { name: "Play" }).waitFor();
  await assert.rejects(call("seek", 1), /save the figure's files again/);
});

test("a figure fills its column, also in a parent that shrinks to fit, and never widens it", async (t) => {
  const { page } = await publish(t);
  await page.setViewportSize({ width: 1000, height: 700 });
  const styles = ["display: flex; flex-direction: column; align-items: center", "display: inline-block", "display: table", "display: grid"];
  for (const style of styles) {
    const width = await page.evaluate((style) => {
      const run = document.querySelector("bivalent-run");
      const parent = document.createElement("div");
      parent.style.cssText = style;
      parent.append(run);
      document.body.style.width = "600px";
      document.body.replaceChildren(parent);
      return run.offsetWidth;
    }, style);
    assert.equal(width, 600, style);
  }
});

for (const [site, head] of [["a site", ""], ["a site that forbids requests", STRICT]]) {
  test(`on ${site}, a figure finds the copy at /bivalent/ before the first click`, async (t) => {
    const { page, player, ofApp } = await publish(t, { app: dist, head });
    await tryButton(player).waitFor();
    // Where a request is forbidden, the empty player answers from a frame.
    if (head) assert.deepEqual(ofApp().filter((path) => !path.includes("/player")), []);
    else assert.deepEqual(ofApp(), ["/bivalent/embed.html"]);

    await tryButton(player).tap();
    await page.frameLocator(".there .engine").getByText("Your turn.").waitFor();
    // The browser reports the refused request.
    if (head) page.faults = page.faults.filter((fault) => !fault.includes("bivalent/embed.html"));
  });
}

test("the reader's first tap on a process crashes it", async (t) => {
  const { page, player } = await publish(t, { app: dist });
  await player.locator('[data-part="p1"] .body').tap({ force: true });
  await page.frameLocator(".there .engine").locator('[data-process="1"]:is(.status-crashed, .status-stopped)').waitFor();
});

test("a hosted script that loads after the standalone one provides the engine", async (t) => {
  const { page, player } = await publish(t);
  await page.addScriptTag({ url: "/elsewhere/embed.js" });
  await tryButton(player).waitFor();
});

test("once Bivalent has a public address, a figure without the engine links to its run there", async (t) => {
  const { page, player, root } = await publish(t);
  const file = join(root, await page.locator("bivalent-run").getAttribute("player"));
  const address = new URL("/elsewhere/#v1/commit?n=3", page.url()).href;
  writeFileSync(file, readFileSync(file, "utf8").replace(/"address":(null|"[^"]*")/, `"address":"${address}"`));
  await page.reload();

  const [opened] = await Promise.all([page.context().waitForEvent("page"), player.getByRole("link", { name: "Open in Bivalent" }).tap()]);
  await opened.locator('[data-process="2"]').waitFor();
});

test("a player that a generator has wrapped in its theme leaves the poster", async (t) => {
  const { page, root } = await publish(t);
  const file = join(root, await page.locator("bivalent-run").getAttribute("player"));
  writeFileSync(file, `<!doctype html><html><body><main hidden>${readFileSync(file, "utf8")}</main>`);
  await page.reload();
  await page.locator("bivalent-run .still").waitFor();
  assert.ok(await page.locator("bivalent-run img").isVisible());
  // The browser reports the player's error, and its misplaced policy.
  page.faults.length = 0;
});
