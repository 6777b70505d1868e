// The worker in which the engine runs. The page sends it the compiled program; requests that come before
// the program runs are handed over in order once it does. The build bundles this file with the glue of
// the engine.

import start from "program";

const early = [];

async function hear({ data }) {
  if (!(data instanceof WebAssembly.Module)) {
    early.push(data);
    return;
  }
  try {
    await start({ module_or_path: data });
  } catch (error) {
    // A rejected promise would stay in here; a reported error reaches the page.
    reportError(error);
    return;
  }
  removeEventListener("message", hear);
  for (const data of early) dispatchEvent(new MessageEvent("message", { data }));
}

addEventListener("message", hear);
// The page keeps a small engine running until it knows that the script of its successor has loaded.
if (name === "successor") postMessage("loaded");

let raster = null;
let tries = 0;

/** Loads what draws pictures in pixels: a large program that few visitors need. */
globalThis.bivalentRaster = () => {
  raster ??= loadRaster().catch((error) => {
    raster = null;
    throw error;
  });
  return raster;
};

async function loadRaster() {
  if (!RASTER) throw new Error("only `make play` and `make dist` build the PNG renderer");
  // A browser never asks again for a module that did not load, unless its address is another one.
  const address = new URL(`${RASTER}?${tries++}`, import.meta.url);
  const { default: start } = await import(address.href);
  return start();
}
