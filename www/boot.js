// Starts the page or an embed, and the engine in a worker. A first visit gets the smallest engine that
// can open its link.

import { compile } from "./compile.js";
import { smallEngineFor, SwitchingWorker, unpacked } from "./engines.js";
import { address, isSingleFile } from "./files.js";
import { offer, tell } from "./script.js";
import { followBuilds, isRendererBeingBuilt } from "./play.js";
import { advanceFirstPaint, showEngineNotice } from "./progress.js";
import { watchTranslation } from "./translation.js";
import { isUpdateWaiting, keepForLater, letUpdateIn } from "./update.js";

/** Waits for a file that the page cannot do without; see www/guard.js. */
async function needed(name, loading) {
  try {
    return await loading;
  } catch (error) {
    globalThis.bivalentGuard.fail(address(name), error);
    return new Promise(() => {});
  }
}

/** The engines whose download has begun: for each, its `module`, whether that `isReady`, and the bytes that have `arrived`. */
const downloads = new Map();
/** The number of downloads for which a worker is waiting. */
let awaited = 0;

/** Downloads an engine unless that has begun already. A failed download is forgotten, so that it can be retried. */
function download(engine, report, priority) {
  if (!downloads.has(engine)) {
    const state = { arrived: 0, isReady: false };
    const count = (bytes) => {
      state.arrived += bytes;
      state.report?.(bytes);
    };
    state.module = compile(engine.wasm, count, priority);
    state.module.then(() => (state.isReady = true), () => downloads.delete(engine));
    downloads.set(engine, state);
  }
  return Object.assign(downloads.get(engine), report && { report });
}

/** The service worker and bivalent.html have the full engine, but no small ones. */
const hasFullEngine = () => isSingleFile || downloads.get(ENGINE)?.isReady || (!IS_EMBED && navigator.serviceWorker?.controller);

/** Returns the name of the small engine to download for an address, or `undefined` for the full engine. */
async function chooseEngine(search, link) {
  const name = ENGINE_TABLE && smallEngineFor(ENGINE_TABLE, search, await unpacked(link));
  return name in SMALL_PROGRAMS && !hasFullEngine() ? name : undefined;
}

const firstName = await chooseEngine(location.search, location.hash);
const firstEngine = SMALL_PROGRAMS[firstName] ?? ENGINE;
const advance = (bytes) => advanceFirstPaint(bytes / (PROGRAM.bytes + firstEngine.bytes));
const programModule = needed(PROGRAM.wasm, compile(PROGRAM.wasm, advance));
const programScript = needed(PROGRAM.script, import(address(PROGRAM.script).href));
const firstDownload = download(firstEngine, advance);
const firstModule = needed(firstEngine.wasm, firstDownload.module);

/** Starts a worker with the first engine, or the full one if it is there. It queues the requests that arrive before its program. */
function startEngine({ isNeededToStart = false } = {}) {
  const full = downloads.get(ENGINE);
  const [engine, module] = full?.isReady ? [ENGINE, full.module] : [firstEngine, firstModule];
  // In a page from a disk, Chromium starts no module from a blob as a worker.
  const worker = new Worker(address(engine.script), { type: isSingleFile ? "classic" : "module" });
  const fail = (event) => {
    // The page hears only of an engine that ran.
    event.stopImmediatePropagation();
    globalThis.bivalentGuard.fail(address(engine.script), event.message);
  };
  if (isNeededToStart) worker.addEventListener("error", fail);
  worker.addEventListener("message", () => worker.removeEventListener("error", fail), { once: true });
  module.then((compiled) => worker.postMessage(compiled));
  return engine === ENGINE ? worker : new SwitchingWorker({ worker, name: firstName }, startNextEngine);
}

/** Returns the compiled program of an engine, and shows the progress while it is downloaded. */
async function awaitEngine(engine) {
  if (downloads.get(engine)?.isReady) return downloads.get(engine).module;
  const { bar, close } = showEngineNotice();
  const state = download(engine, () => (bar.value = state.arrived / engine.bytes));
  awaited += 1;
  try {
    return await state.module;
  } finally {
    awaited -= 1;
    close();
  }
}

/** Starts the successor of the small engine `failed`, and resolves once its script has loaded. */
async function startNextEngine(failed, link) {
  const chosen = link === undefined ? undefined : await chooseEngine("", link);
  const name = chosen === failed ? undefined : chosen;
  const engine = SMALL_PROGRAMS[name] ?? ENGINE;
  const worker = new Worker(address(engine.script), { type: "module", name: "successor" });
  const loaded = new Promise((resolve, reject) => {
    worker.addEventListener("message", resolve, { once: true });
    worker.addEventListener("error", reject, { once: true });
  });
  try {
    const [module] = await Promise.all([awaitEngine(engine), loaded]);
    worker.postMessage(module);
    return { worker, name };
  } catch (error) {
    worker.terminate();
    throw error;
  }
}

/** The time that a visitor has for a first choice, whose download would share the connection. */
const IDLE_MS = 3000;

/** Fetches the full engine and the offline copy once nothing else is loading, unless the visitor saves data. */
async function prefetch() {
  // The service worker exists already, and only has to be watched for updates.
  if (navigator.serviceWorker?.controller) return keepForLater();
  if (navigator.connection?.saveData) return;
  do await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
  while (awaited > 0);
  // Safari has no idle callbacks.
  if (globalThis.requestIdleCallback) await new Promise((resolve) => requestIdleCallback(resolve, { timeout: IDLE_MS }));
  // In this order, the service worker finds the engine in the browser's cache.
  await download(ENGINE, null, "low").module.catch((error) => console.info(error));
  await keepForLater();
}

const VISITED = "bivalent.visited";

/**
 * Records this visit, and returns true if there was an earlier one.
 * @returns {boolean}
 */
function recordVisit() {
  try {
    const hasVisited = localStorage.getItem(VISITED) !== null;
    localStorage.setItem(VISITED, "1");
    return hasVisited;
  } catch {
    // Storage is blocked or full.
    return false;
  }
}

/** The time without a byte after which a download has stalled. */
const STALL_MS = 20_000;

/**
 * Resolves once `engine()` starts the full engine. Rejects if its download fails or stalls, and the next call starts another.
 * @returns {Promise<void>}
 */
function loadFullEngine() {
  const state = download(ENGINE);
  return new Promise((resolve, reject) => {
    let { arrived } = state;
    const watch = setInterval(() => {
      // Compiling may take long too, but it ends.
      if (state.arrived > arrived || state.arrived >= ENGINE.bytes) return void ({ arrived } = state);
      clearInterval(watch);
      if (downloads.get(ENGINE) === state) downloads.delete(ENGINE);
      reject(new Error("the download has stalled"));
    }, STALL_MS);
    state.module.then(() => resolve(), reject).finally(() => clearInterval(watch));
  });
}

let first = startEngine({ isNeededToStart: true });

/** What the program asks of its page. */
globalThis.bivalentPage = Object.freeze({
  version: PAGE_VERSION,
  jsonProgram: JSON_PROGRAM,
  address: (name) => address(name).href,
  /** True if the site has bivalent.html; see tools/build/staged.sh. */
  offersSingleFile: !DEVELOPMENT && !isSingleFile,
  engine() {
    const worker = first ?? startEngine();
    first = null;
    return worker;
  },
  loadFullEngine,
  isEngineThere: () => firstDownload.isReady && awaited === 0,
  /** Puts an editor in place of a text field. Without it the field does. */
  async edit(field) {
    try {
      (await import(address(EDITOR).href)).edit(field);
    } catch (error) {
      console.info(error);
    }
  },
  /** Calls a function of www/preview.js. */
  preview: (name, ...values) => import(address(PREVIEW).href).then((preview) => preview[name](...values), console.info),
  /** Starts a worker that makes a GIF; see www/raster.js. Development builds and drafts have none. */
  gifEncoder: () => (RASTER ? new Worker(address(RASTER), { type: "module", name: "gif" }) : null),
  isRendererBeingBuilt,
  isUpdateWaiting,
  letUpdateIn,
  /**
   * Shows the failure panel. The app also starts if www/guard.js has not arrived.
   * @param {string} message
   */
  reportPanic: (message) => globalThis.bivalentGuard?.panic(message),
  offer,
  tell,
});

const isSite = !IS_EMBED && !isSingleFile;
if (PLAY && isSite) followBuilds();
if (!DEVELOPMENT && isSite && window === top) {
  const isReturning = recordVisit() || Boolean(navigator.serviceWorker?.controller);
  // A single look at the home page is not worth 3 MB more.
  addEventListener(isReturning ? "bivalent-shown" : "bivalent-used", prefetch, { once: true });
}

// A browser takes a click on a link that slips by five pixels for a drag, and would not follow the link.
addEventListener("dragstart", (event) => {
  if (event.target instanceof Element && event.target.closest("a")) event.preventDefault();
});

watchTranslation();
const { default: start } = await programScript;
await needed(PROGRAM.wasm, start(await programModule));
