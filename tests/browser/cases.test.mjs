// The pages of the cases, and the ways to them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { append } from "./support/editor.mjs";
import { openShare, sharedText } from "./support/sharing.mjs";
import { chromium, ready, sample, until } from "./support/support.mjs";

const player = (page) => page.locator("bivalent-run").first().frameLocator(".plays .player");

test("a case of the home page plays and judges a fix without an engine, and then can be changed", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true, reducedMotion: "reduce" });
  await ready(page);
  const tiles = page.getByRole("navigation", { name: "Which fix works?" }).getByRole("link");
  assert.equal(await tiles.count(), 4);
  const asked = [];
  page.on("request", (request) => (asked.length > 0 || request.url().endsWith("/cache.html")) && asked.push(request.url()));
  await tiles.filter({ hasText: "Stale cache" }).click();
  await page.getByRole("heading", { name: "Stale cache", level: 1 }).waitFor();
  await player(page).getByRole("button", { name: /delete again/ }).click();
  await player(page).getByText("It still fails").filter({ visible: true }).first().waitFor();
  assert.ok(asked.length > 0);
  assert.deepEqual(asked.filter((url) => url.endsWith(".wasm")), []);

  assert.match(page.url(), /cache\.html#delete_again$/);

  await page.getByRole("link", { name: "Edit this case" }).click();
  await page.locator(".figure-preview").getByRole("heading", { name: /^With the fix: .*delete again/ }).waitFor();
});

test("the address of a fix shows its assumptions, its real code and its objection", async (t) => {
  const { open } = await chromium(t);
  const page = await open("cases/cache.html#leases", { reducedMotion: "reduce" });
  await player(page).locator(".results > .shown", { hasText: /^No run breaks it with .* no message is lost/ }).waitFor();
  await page.locator(".real-code:visible code").first().waitFor();

  const attack = page.getByText("Attack this fix").filter({ visible: true });
  await attack.click();
  const objection = page.frameLocator(".objection bivalent-run .plays .player");
  await objection.getByRole("heading", { name: "The delete is lost" }).waitFor();
  await objection.locator(".verdicts > .shown", { hasText: "Violated: The cache matches the database" }).waitFor();

  await player(page).getByRole("button", { name: /delete again/ }).click();
  await attack.waitFor({ state: "detached" });
});

test("a reader takes over the run of a fix, and returns to the fixes", async (t) => {
  const { open } = await chromium(t);
  const page = await open("cases/cache.html#leases", { reducedMotion: "reduce" });
  await player(page).getByRole("heading", { name: "With the fix: Hand out leases" }).waitFor();
  await player(page).getByRole("button", { name: "Try it yourself" }).click();
  const engine = page.frameLocator("bivalent-run .there .engine");
  await engine.getByText("With the fix: Hand out leases").waitFor();
  await engine.getByText("crash a process or drop a message").waitFor();
  await page.locator("bivalent-run").first().evaluate(async (figure) => {
    await figure.seek(6);
    await figure.command({ perform: { action: { gesture: "drop.3-2" }, rules: "workbench" } });
    await figure.step(10);
  });
  await engine.locator(".sentence.is-broken", { hasText: "The proof assumed that" }).waitFor();

  await engine.getByRole("button", { name: "Back to the fixes" }).click();
  await player(page).getByRole("heading", { name: "With the fix: Hand out leases" }).waitFor();
  await player(page).getByRole("button", { name: /Hand out leases/ }).click();
  await until(() => page.url().endsWith("cache.html"), "the address of the case");
});

test("the page of a fix names its failure, and Share gives its link and returns to it", async (t) => {
  const { open, url } = await chromium(t);
  const before = (page) =>
    page.addInitScript(() => Object.defineProperty(navigator, "clipboard", { get: () => globalThis.clipboard }));
  const page = await open("cases/cache.html#leases", { reducedMotion: "reduce", before });
  const failure = await page.locator("bivalent-run").first().getAttribute("label");
  await page.getByRole("heading", { name: failure, level: 1, exact: true }).waitFor();

  await page.getByRole("link", { name: "Share" }).click();
  const share = page.getByRole("dialog", { name: "Share" });
  await share.waitFor();
  assert.match(await sharedText(page, "Embed", "Markdown"), /^```bivalent[^]*<script /);
  await share.getByRole("button", { name: "Copy the code" }).click();
  await share.getByText("Your browser blocked copying").waitFor();

  await page.evaluate(() => (globalThis.clipboard = { writeText: async (text) => (globalThis.copied = text) }));
  await openShare(page);
  await share.getByText(`${failure}. With the fix: Hand out leases`).waitFor();
  await share.getByRole("button", { name: "Copy the link" }).click();
  await share.getByText("Copied.").waitFor();
  assert.equal(await page.evaluate(() => globalThis.copied), `${url}cases/cache.html#leases`);

  await share.getByRole("button", { name: "Close" }).click();
  await page.waitForURL(`${url}cases/cache.html#leases`);
});

test("the pages of cases are accessible, and fit a phone", async (t) => {
  const { open } = await chromium(t);
  const before = (page) => page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  for (const [file, width, theme] of sample([
    ["", 1280, "light"],
    ["zh-Hans.html", 390, "dark"],
    ["cache.html", 1280, "dark"],
    ["cache.zh-Hans.html", 390, "light"],
  ], 3)) {
    const page = await open(`cases/${file}`, { viewport: { width, height: 800 }, theme, before });
    await page.waitForLoadState();
    await accessible(page);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    await page.release();
  }
});

test("the search finds a case by one of its terms", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true });
  await ready(page);
  await page.getByRole("button", { name: "Algorithms", exact: true }).click();
  await page.getByRole("searchbox").fill("idempotent");
  await page.locator(".results").getByRole("link", { name: /^Retry/ }).click();
  await player(page).getByRole("slider").waitFor();
});

test("without a network, a shared run and the editor open, and a case, the post and the manual say that they need one", async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const page = await open("#v1/paxos", { serviceWorkers: "allow" });
  await until(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), "the service worker");
  await page.context().route("**/{cases,post,manual,previews}/**", (route) => route.abort());
  await page.context().setOffline(true);
  await page.goto(`${url}previews/raft.en.html#v1/raft`);
  await ready(page);
  assert.ok(page.url().startsWith(`${url}#v1/raft`), page.url());
  await page.goto(`${url}cases/cache.html#v1/write`);
  await append(page, "def (");
  await page.locator(".cm-content .own-message").first().waitFor();
  for (const path of ["cases/cache.html", "post/", "manual/zh-Hans/tutorial.html"]) {
    await page.goto(url + path);
    await page.getByRole("heading", { name: "You are offline" }).waitFor();
    await page.getByRole("button", { name: "More" }).press("Enter");
    await page.locator(".top .popover :focus").press("Escape");
  }
  await page.getByRole("link", { name: "The simulator" }).click();
  await ready(page);
  // The browser logs the requests that failed.
  page.faults.length = 0;
});
