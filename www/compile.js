// @ts-check
// Downloads and compiles a WebAssembly program.

import { address, isSingleFile } from "./files.js";

/**
 * Reports the size of each chunk of a response as it arrives.
 * @param {Response} response
 * @param {(bytes: number) => void} report
 */
function counted(response, report) {
  // A returning visitor has the files, and the browser's cache of compiled code would not recognize a copy.
  if (isSingleFile || navigator.serviceWorker?.controller || !response.body) return response;
  const counter = new TransformStream({
    transform(chunk, out) {
      report(chunk.length);
      out.enqueue(chunk);
    },
  });
  return new Response(response.body.pipeThrough(counter), { headers: response.headers });
}

/**
 * Compiles during the download if the host sends the exact media type.
 * @param {string} name
 * @param {(bytes: number) => void} report
 * @param {RequestPriority} priority
 */
export async function compile(name, report, priority = "auto") {
  const file = await fetch(address(name), { priority });
  if (!file.ok) throw new Error(`${name}: ${file.status}`);
  const response = counted(file, report);
  const isTyped = response.headers.get("Content-Type") === "application/wasm";
  return isTyped ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}
