// A pool of Chromium profiles that the tests of one process reuse.
//
// A new profile starts a renderer process and compiles the WebAssembly again, which is a third of the cost of opening
// the page. A pooled profile keeps both alive in a background tab. Each test still gets a new tab and empty storage.
//
// The HTTP cache survives too, so a test of loading passes `{ fresh: true }` to `chromium(t, ...)`.
// Test many links in one tab, because a new tab costs twelve times as much.

import { readdirSync } from "node:fs";

/** Puts all tabs of a profile that show the same site into one process. The pool needs this flag. */
export const SHARE_PROCESS = "--process-per-site";

/** The profiles that no test is using. */
const idle = [];

/** Opens a background tab that holds the compiled modules. V8 shares them with the other tabs of its process. */
async function holdModules(context, url, root) {
  const tab = await context.newPage();
  await tab.route(`${url}blank`, (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await tab.goto(`${url}blank`);
  const names = readdirSync(root).filter((name) => /^(engine|frame|json|page)-.*\.wasm$/.test(name));
  await tab.evaluate(async (names) => {
    globalThis.modules = await Promise.all(names.map((name) => WebAssembly.compileStreaming(fetch(name))));
  }, names);
  return tab;
}

/**
 * Lends a profile with Playwright's context `options` to a test that serves the folder `root` at `url`.
 * Returns { context, newPage, release }. With `keepCache`, releasing the profile leaves its HTTP cache filled.
 */
export async function borrow(browser, options, url, root, { keepCache = false } = {}) {
  // These three can be set for each tab; the others are fixed when the profile is created.
  const { viewport, colorScheme, reducedMotion, ...fixed } = options;
  const key = JSON.stringify(fixed);
  const index = idle.findIndex((profile) => profile.browser === browser && profile.key === key);
  const context = index < 0 ? await browser.newContext(fixed) : idle[index].context;
  const holder = index < 0 ? await holdModules(context, url, root) : idle.splice(index, 1)[0].holder;

  async function newPage() {
    const page = await context.newPage();
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion });
    return page;
  }

  async function release() {
    for (const page of context.pages()) if (page !== holder) await page.close();
    context.removeAllListeners("request");
    await context.unrouteAll({ behavior: "ignoreErrors" });
    const session = await context.newCDPSession(holder);
    // A later test may use the same origin.
    await session.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: "all" });
    if (!keepCache) await session.send("Network.clearBrowserCache");
    await session.detach();
    idle.push({ browser, key, context, holder });
  }

  return { context, newPage, release };
}

/** Creates a profile that is used once. Returns the same object as `borrow`. */
export async function create(browser, options) {
  const context = await browser.newContext(options);
  return { context, newPage: () => context.newPage(), release: () => context.close() };
}

/** Runs in a page, and reports Save-Data to it. */
export function saveData() {
  Object.defineProperty(navigator, "connection", { value: { saveData: true } });
}
