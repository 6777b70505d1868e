// What every browser test needs: the built page behind a static server, a browser, and a watch over
// what the page must never do.  A test opens pages with `chromium(t)` or `firefox(t)` and is failed,
// when it ends, by any error on the console, any breach of the page's security policy, and any
// request to another host.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import puppeteer from "puppeteer-core";
import { launch } from "../../../tools/test/chromium.mjs";
import { serve } from "../../../tools/serve.mjs";
import { SHARE_PROCESS, borrow, create, saveData } from "./profiles.mjs";

const root = join(import.meta.dirname, "..", "..", "..");
export const dist = process.env.BIVALENT_DIST ?? join(root, "dist");

/** True if `dist` is a draft of the release build, which `make test-more` tests in part; see docs/testing.md. */
export const isDraft = Boolean(process.env.BIVALENT_DRAFT);

/** The options of a test that a draft cannot pass, or that takes too long for one. */
export const NOT_IN_DRAFT = { skip: isDraft && "make test-all runs it" };

/**
 * Returns the options of a test in the browser whose name starts `title`. A draft is tested only in Chromium.
 * @param {string} title
 */
export const inBrowser = (title) => (title.startsWith("Chromium") ? {} : NOT_IN_DRAFT);

/**
 * Returns all items, or for a draft one in `stride`.
 * @template Item
 * @param {Item[]} items
 * @param {number} stride
 */
export const sample = (items, stride) => items.filter((_, index) => !isDraft || index % stride === 0);

/** Returns the table of small engines that the build derived from the registry. */
export const engineTable = () => JSON.parse(readFileSync(join(dist, "lessons", "engines.json"), "utf8"));

/** How long a condition may take to come true; a machine under load is slow, not wrong. */
export const patience = Number(process.env.BIVALENT_PATIENCE_MS ?? 30_000);

/** A graphics card made of software; without one the browser draws by itself, which is faster. */
const graphics = ["--use-angle=swiftshader", "--enable-unsafe-swiftshader"];

const running = new Map();

/** Returns the browser or server of this name, which all tests of a process share. */
function shared(name, start) {
  if (!running.has(name)) running.set(name, start());
  return running.get(name);
}

async function stop() {
  for (const started of running.values()) await (await started).close();
  running.clear();
}

// The measurements of `make bench` are no tests: each has a browser to itself, and ends it.
const isTest = process.argv[1].endsWith(".test.mjs");
if (isTest) after(stop);

/** Removes the marks that the address bar and Share put at both ends of a link. */
export const unsealed = (link) => link.replace("?begin#", "#").replace(/([?/])begin&/g, "$1").replace("&.end", "");

/** Asks `condition` again and again until it gives something true, and gives that back. */
export async function until(condition, what = "the condition") {
  const deadline = Date.now() + patience;
  // Each question takes processor time from the page, so a long wait asks less often.
  for (let interval = 20; ; interval = Math.min(interval * 1.1, 100)) {
    const value = await condition();
    if (value) return value;
    assert.ok(Date.now() < deadline, `${what} did not come true within ${patience} ms`);
    await pause(interval);
  }
}

/**
 * Returns the address that opens the same run in the workbench. The home page, a story, a lesson, an exercise and a page
 * outside the app keep theirs.
 * @param {string} address
 */
export function inWorkbench(address) {
  const [, query, fragment] = /^(?:\?([^#]*))?(#.*)?$/s.exec(address) ?? [];
  const namesRun = Boolean(fragment) || /\balgorithm=/.test(query);
  const namesScreen = /\b(tab|story|lesson|exercise|embed)=/.test(query) || /[?&](fig-title|notes|ask|of)=/.test(fragment);
  return namesRun && !namesScreen ? `?${query ? `${query}&` : ""}tab=play${fragment ?? ""}` : address;
}

/** Waits until the program has replaced the skeleton of the first paint. */
export async function ready(page) {
  await until(
    () => page.evaluate(() => !document.getElementById("skeleton")),
    "the program's first view",
  );
  assert.equal(
    await page.evaluate(() => document.getElementById("failure")?.hidden ?? true),
    true,
    "the failure panel shows",
  );
}

/** Returns the address of a page, its faults and the beginning of its text. */
async function describePage(page) {
  const text = await page.locator("body").innerText({ timeout: 2000 }).catch(() => "(no answer)");
  return [page.url(), ...page.faults, text.replaceAll(/\s+/g, " ")].map((line) => line.slice(0, 500)).join("\n");
}

/**
 * Serves dist/, or another `root`, to one test, and closes its pages of Chromium when it ends.  `base` is
 * the path that the folder is served below, and `friends` are addresses that its pages may ask besides.
 *
 * Gives { url, open }.  `open(hash, options)` opens the page in a profile of its own; the options are
 * `theme` ("light" or "dark"), `language` ("en", "zh-CN"), `viewport`, `reducedMotion`, and `before`,
 * called with the page before it goes anywhere, `serviceWorkers` ("allow"), and `panels`, the names of the
 * panels that the reader left open; all of them, unless the test is about a first visit.  `page.faults` may
 * be emptied by a test that provokes faults on purpose.  With `card` the browser draws with a graphics card; `letters` is how high its letters
 * are, in pixels. `server` goes to `serve`; `running` is a server to use and close instead.
 *
 * Runs open in the workbench, unless `simple` is set.
 *
 * The page saves data, so that it fetches nothing while idle, unless `prefetch` is set or service workers are allowed.
 *
 * Profiles come from a pool (profiles.mjs), unless the test is about loading or sets `fresh`. `page.release()` closes a page
 * early and returns its profile to the pool. A test that installs a fake clock must set `fresh`: the clock stays in its profile.
 */
export async function chromium(t, { base = "/", root = dist, friends = [], card = false, letters = 16, server: how, running, fresh = false } = {}) {
  const isPooled = isTest && !fresh && !running && root === dist && !how && friends.length === 0;
  const start = () => running ?? serve({ root, base, ...how });
  // Pooled profiles keep their caches, which are keyed by URL.
  const server = await (isPooled ? shared(`server ${base}`, start) : start());
  const flags = [...(card ? graphics : []), `--blink-settings=defaultFontSize=${letters}`];
  if (isPooled) flags.push(SHARE_PROCESS);
  const browser = await shared(flags.join(" "), () => launch(...flags));
  const pages = [];
  const releases = [];
  t.after(async () => {
    // The report shows only a test's first error, and a timeout alone does not say what went wrong.
    if (t.error?.cause instanceof Error) t.error.cause.pages = await Promise.all(pages.map(describePage));
    for (const release of releases) await release();
    if (!isTest) await stop();
    if (!isPooled) await server.close();
    for (const page of pages) assert.deepEqual(page.faults, []);
  });

  async function open(hash = "", options = {}) {
    const { theme = "light", language = "en", reducedMotion = "no-preference", before } = options;
    const settings = {
      viewport: options.viewport ?? { width: 1440, height: 900 },
      locale: language,
      colorScheme: theme,
      reducedMotion,
      hasTouch: options.touch ?? false,
      // What keeps the page for later would fetch all of it a second time in each test.
      serviceWorkers: options.serviceWorkers ?? "block",
      isMobile: options.touch ?? false,
      javaScriptEnabled: options.scripts ?? true,
    };
    const isUsual = settings.serviceWorkers === "block" && settings.javaScriptEnabled && !hash.startsWith("file:");
    const profile = await (isPooled && isUsual
      ? borrow(browser, settings, server.url, root, { keepCache: true })
      : create(browser, settings));
    const { context } = profile;
    let released;
    const release = () => (released ??= profile.release());
    releases.push(release);
    context.setDefaultTimeout(patience);
    const page = await profile.newPage();
    page.release = release;
    page.faults = [];
    pages.push(page);
    await page.addInitScript((panels) => {
      try {
        localStorage["bivalent.panels"] ??= panels;
      } catch {
        // A frame may be kept from keeping anything.
      }
    }, options.panels ?? "diagram inspector tabs");
    if (!(options.prefetch ?? options.serviceWorkers === "allow")) await page.addInitScript(saveData);
    await page.addInitScript(() => {
      addEventListener("securitypolicyviolation", ({ violatedDirective, blockedURI }) =>
        console.error(`policy: ${violatedDirective} blocked ${blockedURI}`),
      );
    });
    page.on("console", (message) => {
      if (message.type() === "error") page.faults.push(`console: ${message.text()}`);
    });
    page.on("pageerror", (error) => page.faults.push(`uncaught: ${error.message}`));
    context.on("request", (request) => watch(page, request.url(), [server.url, ...friends]));
    await before?.(page);
    await page.goto(hash.startsWith("file:") ? hash : server.url + (options.simple ? hash : inWorkbench(hash)), { waitUntil: "commit" });
    // A test may ask for an element at once, which is not there before the page has been read to its end.
    const isRead = () => page.evaluate(() => document.readyState !== "loading");
    // Some pages lead on to another one at once.
    await until(() => isRead().catch(() => false), "the page to be read");
    return page;
  }

  return { url: server.url, open };
}

/** The same for Firefox, by WebDriver BiDi; `open(hash, { viewport })` gives a page of puppeteer. */
export async function firefox(t, { base = "/", root = dist, friends = [], server: how } = {}) {
  const server = await serve({ root, base, ...how });
  const found = ["/usr/bin/firefox-esr", "/usr/bin/firefox"].find((path) => existsSync(path));
  const executablePath = process.env.FIREFOX || found;
  const start = () => puppeteer.launch({ browser: "firefox", executablePath, headless: true });
  const profile = await (await shared("firefox", start)).createBrowserContext();
  const pages = [];
  t.after(async () => {
    await profile.close();
    await server.close();
    for (const page of pages) assert.deepEqual(page.faults, []);
  });

  async function open(hash = "", { viewport, simple } = {}) {
    const page = await profile.newPage();
    page.setDefaultTimeout(patience);
    if (viewport) await page.setViewport(viewport);
    await page.evaluateOnNewDocument(saveData);
    page.faults = [];
    pages.push(page);
    page.on("console", (message) => {
      if (message.type() === "error") page.faults.push(`console: ${message.text()}`);
    });
    page.on("pageerror", (error) => page.faults.push(`uncaught: ${error.message}`));
    page.on("request", (request) => watch(page, request.url(), [server.url, ...friends]));
    await page.goto(hash.startsWith("file:") ? hash : server.url + (simple ? hash : inWorkbench(hash)));
    return page;
  }

  return { url: server.url, open };
}

function watch(page, requested, served) {
  const { protocol, origin } = new URL(requested);
  const isServed = served.some((url) => new URL(url).origin === origin);
  const inside = isServed || ["data:", "blob:", "file:"].includes(protocol);
  if (!inside) page.faults.push(`request to another host: ${requested}`);
}

/** Has the worker's answers reach the page `late`, as on a slow machine. */
export const slowly = (page) =>
  page.addInitScript(() => {
    globalThis.late = 0;
    const Real = Worker;
    globalThis.Worker = class extends Real {
      set onmessage(hear) {
        super.onmessage = (event) => setTimeout(() => hear.call(this, event), globalThis.late);
      }
    };
  });
