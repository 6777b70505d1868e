// Starts the page, or a run in somebody else's page, and the engine in a worker. The build bundles this
// file with the glue of the program that it starts.

import start from "program";
import { offer, tell } from "./script.js";
import { announceMissingLessons, reloadOnChange } from "./play.js";
import { counted } from "./progress.js";
import { isUpdateWaiting, keepForLater, letUpdateIn } from "./update.js";

const address = (name) => new URL(name, import.meta.url);

/** Downloads and compiles a program: while it comes, if the host gives its type and nothing beside it. */
async function compile(name) {
  const file = await fetch(address(name));
  if (!file.ok) throw new Error(`${name}: ${file.status}`);
  const response = counted(file, BYTES);
  const isTyped = response.headers.get("Content-Type") === "application/wasm";
  return isTyped
    ? WebAssembly.compileStreaming(response)
    : WebAssembly.compile(await response.arrayBuffer());
}

/** Waits for a file that the page cannot do without; see www/guard.js. */
async function needed(name, loading) {
  try {
    return await loading;
  } catch (error) {
    globalThis.bivalentGuard.fail(address(name), error);
    return new Promise(() => {});
  }
}

const engine = needed(ENGINE.wasm, compile(ENGINE.wasm));
let isEngineThere = false;
engine.then(() => (isEngineThere = true));

/** Starts a worker with the engine. It keeps the requests that come before its program does. */
function startEngine() {
  const worker = new Worker(address(ENGINE.script), { type: "module" });
  const fail = (event) => {
    // The page hears only of an engine that ran.
    event.stopImmediatePropagation();
    globalThis.bivalentGuard.fail(address(ENGINE.script), event.message);
  };
  worker.addEventListener("error", fail);
  worker.addEventListener("message", () => worker.removeEventListener("error", fail), { once: true });
  engine.then((module) => worker.postMessage(module));
  return worker;
}

let first = startEngine();

/** What the program asks of its page. */
globalThis.bivalentPage = Object.freeze({
  version: PAGE_VERSION,
  engine() {
    const worker = first ?? startEngine();
    first = null;
    return worker;
  },
  isEngineThere: () => isEngineThere,
  /** Puts an editor in place of a text field. Without it the field does. */
  async edit(field) {
    try {
      (await import(address(EDITOR).href)).edit(field);
    } catch (error) {
      console.info(error);
    }
  },
  isUpdateWaiting,
  letUpdateIn,
  offer,
  tell,
});

if (PLAY) {
  reloadOnChange();
  announceMissingLessons();
}
if (!DEVELOPMENT) addEventListener("bivalent-shown", keepForLater, { once: true });

await needed(PROGRAM, compile(PROGRAM).then((module) => start({ module_or_path: module })));
