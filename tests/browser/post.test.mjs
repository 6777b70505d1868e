// The sample post as it is built, and the ready folder of the packages.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { NOT_IN_DRAFT, chromium, dist, sample, until } from "./support/support.mjs";
import { weblog } from "./support/weblog.mjs";

const player = (figure) => figure.frameLocator(".plays .player");

for (const [file, width, theme] of sample([
  ["", 1280, "light"],
  ["zh-Hans.html", 390, "dark"],
], 2)) {
  test(`on another site, every figure of the post shows its player without the engine (${width} px)`, async (t) => {
    const { open, asked } = await weblog(t);
    const page = await open(file, { viewport: { width, height: 800 }, theme });
    const height = () => page.evaluate(() => document.documentElement.scrollHeight);
    await page.locator("bivalent-run:defined").first().waitFor();
    const figures = await page.locator("bivalent-run").all();
    const reserved = await height();
    assert.equal(figures.length, 7);
    for (const figure of figures) {
      await figure.scrollIntoViewIfNeeded();
      await player(figure).getByRole("slider").waitFor();
    }
    assert.deepEqual(asked, ["embed.js"]);
    assert.equal(await height(), reserved, "no figure moves the text");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
  });
}

for (const [file, label, violated] of sample([
  ["", "Drop Alice’s message to Carol", "Agreement: violated"],
  ["zh-Hans.html", "丢掉小艾发给小楚的消息", "一致性：不成立"],
], 2)) {
  test(`the first screen of a phone has a playing figure that one tap breaks (post/${file})`, async (t) => {
    const { open } = await chromium(t);
    const viewport = { width: 390, height: 664 };
    const page = await open(`post/${file}`, { viewport });
    const figure = player(page.locator("#last-seat"));
    const step = () => figure.getByRole("slider").inputValue();
    const start = await step();
    await until(async () => (await step()) !== start, "the figure to play");
    const button = figure.getByRole("button", { name: label });
    const { y, height } = await button.boundingBox();
    assert.ok(y + height <= viewport.height, `the button ends at ${y + height} px`);
    await button.click();
    await figure.getByText(violated).filter({ visible: true }).first().waitFor();
  });
}

test("without scripts, the post shows pictures that link to their runs", async (t) => {
  const { open } = await chromium(t);
  const page = await open("post/", { scripts: false });
  assert.equal(await page.locator('bivalent-run a[href*="#v1/"] img[alt*="."]').count(), 7);
  await page.locator("#naive-consensus").scrollIntoViewIfNeeded();
  const picture = await page.request.get(new URL(await page.locator("#naive-consensus img").getAttribute("src"), page.url()).href);
  assert.match(await picture.text(), /agreement: violated/);
});

test("the post is accessible", async (t) => {
  const { open } = await chromium(t);
  const page = await open("post/", { before: (page) => page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" })) });
  await accessible(page);
});

test("the archive and the npm package contain a site that embeds figures and opens them in full", NOT_IN_DRAFT, async (t) => {
  const out = scratchFolder();
  execFileSync(process.execPath, ["tools/release/package.mjs", dist, out], { cwd: join(import.meta.dirname, "../..") });
  const [npm, archive] = ["*.tgz", "*.tar.gz"].map((pattern) => globSync(pattern, { cwd: out })[0]);
  const list = (file, folder) =>
    execFileSync("tar", ["-tzf", file], { cwd: out, encoding: "utf8" })
      .split("\n")
      .filter((path) => path.startsWith(folder) && !path.endsWith("/"))
      .map((path) => path.slice(folder.length))
      .sort();
  const files = list(archive, "bivalent/");
  assert.deepEqual(list(npm, "package/site/"), files);
  assert.ok(files.includes("licenses.txt"));
  assert.deepEqual(files.filter((path) => /^previews\/|\.(br|gz)$/.test(path)), []);
  const [index, worker] = ["index.html", "sw.js"].map((name) => readFileSync(join(out, "bivalent", name), "utf8"));
  assert.doesNotMatch(index, /previews\//);
  for (const folder of ["", "post/"]) {
    assert.match(readFileSync(join(out, "bivalent", folder, "index.html"), "utf8"), /"og:image" content="[^"]*preview\.png"/);
    assert.ok(files.includes(`${folder}preview.png`));
  }
  assert.ok(worker.includes(hash("sha256", index, "base64")), "the page can be stored for offline use");

  const { open } = await chromium(t, { root: join(out, "bivalent"), base: "/blog/bivalent/" });
  const page = await open("post/#amnesia");
  const figure = page.locator("#amnesia");
  await player(figure).getByRole("button", { name: "Try it yourself" }).click();
  const full = await figure.frameLocator(".there .engine").getByRole("link", { name: /full version/ }).getAttribute("href");
  await page.goto(new URL(full, new URL("..", page.url())).href);
  await page.locator('[data-process="0"]', { hasText: "Alice" }).waitFor();
});
