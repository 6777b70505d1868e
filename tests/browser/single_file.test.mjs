// bivalent.html, the whole app in one file: from a disk, alone on a host, and as the site's download.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { closeShare, download, openShare, sharedDigest, sharedText } from "./support/sharing.mjs";
import { chromium, dist, firefox, ready, until } from "./support/support.mjs";

/** The maximum size in bytes, so that the file can be attached to a mail. */
const LIMIT = 10_000_000;
const NAME = "week 3.html";
const VIEWPORT = { width: 1440, height: 900 };

const built = join(dist, "bivalent.html");
const isRelease = existsSync(join(dist, "licenses.txt"));

const folder = mkdtempSync(join(tmpdir(), "bivalent-"));
const file = join(folder, NAME);
const onDisk = pathToFileURL(file).href;
after(() => rmSync(folder, { recursive: true }));
if (isRelease) copyFileSync(built, file);
else execFileSync(process.execPath, [join(import.meta.dirname, "../../tools/build/single-file.mjs"), dist, file]);

/** Writes another file beside the app, and returns its URL. */
function beside(name, content) {
  writeFileSync(join(folder, name), content);
  return pathToFileURL(join(folder, name)).href;
}

// These helpers work with the drivers of both browsers.

const shown = (page, selector, text = "") =>
  until(
    () => page.evaluate(([selector, text]) => [...document.querySelectorAll(selector)].some((one) => one.textContent.includes(text)), [selector, text]),
    `${selector} with "${text}"`,
  );

async function press(page, selector, text = "") {
  await shown(page, selector, text);
  await page.evaluate(([selector, text]) => [...document.querySelectorAll(selector)].find((one) => one.textContent.includes(text)).click(), [selector, text]);
}

/** Returns the visible links that lead to another file. */
const linksOut = (page) =>
  page.evaluate(() => {
    const isOut = (link) => link.protocol !== "blob:" && link.origin === location.origin && link.pathname !== location.pathname;
    return [...document.links].filter((link) => link.checkVisibility() && isOut(link)).map((link) => link.href);
  });

for (const [name, browser] of Object.entries({ Chromium: chromium, Firefox: firefox })) {
  test(`${name} runs the file from a disk, without any request`, async (t) => {
    const { open } = await browser(t);
    const page = await open(beside("blank.html", "<!doctype html>"), { viewport: VIEWPORT });
    const requested = [];
    page.on("request", (request) => requested.push(request.url()));
    await page.goto(`${onDisk}?lang=en`);
    await page.evaluate(() => addEventListener("securitypolicyviolation", ({ blockedURI }) => console.error(`policy: ${blockedURI}`)));
    await ready(page);

    await t.test("a challenge can be won", async () => {
      await press(page, ".puzzle button", "Try it yourself");
      await shown(page, ".sentence", "Time stands still");
      // In a release, a script's command needs a program of its own.
      assert.ok(await page.evaluate(async () => Boolean((await bivalent.view()).challenge)));
      await page.click('[data-message="0-2"]');
      await shown(page, ".sentence.is-solved");
    });

    await t.test("the model checker finds a counterexample", async () => {
      await page.evaluate(() => void (location.hash = "#v1/paxos?proposers=1&name=opening&bug=ignore-votes"));
      await press(page, "button", "Find a counterexample");
      await shown(page, ".sentence", "decides X, but");
    });

    await t.test("a link names the file, and Share says that its reader needs it", async () => {
      await press(page, ".top-share");
      await shown(page, ".share-local", "needs this file too");
      const link = await until(() => page.evaluate(() => document.querySelector(".share .link-field").value), "the link");
      assert.ok(link.startsWith(onDisk), link);
      await page.keyboard.press("Escape");
    });

    await t.test("a lesson and the editor open", async () => {
      await press(page, ".top .brand");
      await press(page, "[data-course]");
      await shown(page, ".lesson-beat");
      await press(page, ".top .brand");
      await press(page, '.tiles [data-algorithm="own"]');
      const hasParts = () => {
        const parts = [...document.querySelectorAll("*")].flatMap((host) => host.shadowRoot ?? []);
        return [".cm-content", ".verdicts .shown"].every((selector) => parts.some((part) => part.querySelector(selector)));
      };
      await until(() => page.evaluate(hasParts), "the editor and its verdict");
    });

    assert.deepEqual(requested.filter((url) => !/^(blob|data):/.test(url) && !url.startsWith(onDisk)), []);
  });
}

test("alone on a host and under another name, the file opens its own links and iframes", async (t) => {
  const asked = new Set();
  const { open, url } = await chromium(t, { root: folder, server: { heard: (path) => asked.add(path) } });
  const own = url + encodeURIComponent(NAME);
  const page = await open(encodeURIComponent(NAME), { reducedMotion: "reduce" });
  await ready(page);

  await t.test("nothing leads to a file that is missing", async () => {
    await page.locator(".top-more").click();
    await page.locator(".top-menu").waitFor();
    assert.deepEqual(await linksOut(page), []);
    await page.getByRole("button", { name: "Help" }).click();
    await page.locator("dialog .signs").waitFor();
    assert.deepEqual(await linksOut(page), []);
    await page.keyboard.press("Escape");

    await page.locator(".top-place").click();
    await page.locator(".switcher input").fill("retry");
    await page.locator(".results .scenario").first().waitFor();
    assert.deepEqual(await linksOut(page), []);
  });

  await page.goto(`${own}?tab=play#v1/raft?n=3&do=3:crash.0&at=9`);
  await page.locator('[data-process="2"]').first().waitFor();
  const digest = await sharedDigest(page);
  const link = await sharedText(page);
  const frame = await sharedText(page, "Embed", "Any web page");

  await t.test("Share offers only what the file can make", async () => {
    const dialog = await openShare(page, "Embed", "Files");
    assert.equal(await dialog.getByRole("button", { name: "Markdown" }).count(), 0);
    assert.deepEqual(await linksOut(page), []);
    assert.ok((await download(page)).bytes.includes("embed.js"));

    await openShare(page, "Picture");
    assert.equal(await dialog.getByRole("button", { name: "GIF" }).count(), 0);
    assert.match((await download(page)).name, /\.png$/);
    await closeShare(page);
  });

  await t.test("its link opens the same run", async () => {
    assert.ok(link.startsWith(own), link);
    await page.goto("about:blank");
    await page.goto(link);
    await page.getByText("refuses p1").first().waitFor();
    assert.equal(await sharedDigest(page), digest);
  });

  await t.test("its iframe works in a sandbox, and says that nothing is saved", async () => {
    assert.ok(frame.includes(`src="${own}`), frame);
    beside("post.html", frame.replace("<iframe ", '<iframe sandbox="allow-scripts" '));
    await page.goto(`${url}post.html`);
    const app = page.frameLocator("iframe");
    await app.getByText("refuses p1").first().waitFor();
    await app.getByText("Nothing is saved").waitFor();
  });

  assert.deepEqual([...asked], [`/${NAME}`, "/post.html"]);
});

test("an incomplete file says that it is damaged", async (t) => {
  const { open } = await chromium(t);
  const page = await open(beside("incomplete.html", readFileSync(file).subarray(0, 1_000_000)));
  await page.locator('#failure [data-cause="damaged"]').waitFor();
});

test("the site offers the file, within its limit and outside the offline copy", { skip: !isRelease && "only a release has it" }, async (t) => {
  const { size } = statSync(built);
  assert.ok(size <= LIMIT, `${size} bytes of at most ${LIMIT}`);
  assert.ok(!readFileSync(join(dist, "sw.js"), "utf8").includes("bivalent.html"));

  const { open } = await chromium(t, { base: "/app/" });
  const page = await open();
  await ready(page);
  await page.locator(".top-more").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Download for offline use" }).click()]);
  assert.equal(saved.suggestedFilename(), "bivalent.html");
  assert.equal(statSync(await saved.path()).size, size);
});
