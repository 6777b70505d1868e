// @ts-check
// Loads src/web/json.rs, the program that translates scripts' commands and answers. Few visitors need it.

import { address } from "./files.js";

/** @typedef {{ packCommand(json: string): Uint8Array, answerToJson(packet: Uint8Array): string }} Translator */

const scope = /** @type {{ bivalentJson?: Translator, bivalentPage?: { jsonProgram: string } }} */ (globalThis);

/** @type {Promise<Translator | undefined> | undefined} */
let loading;
let attempts = 0;

/**
 * Resolves to the translator, or to `undefined` if it has not been loaded. Calls that do not need it
 * wait for the same promise, so that all calls keep their order.
 * @param {boolean} isNeeded
 */
export function translator(isNeeded) {
  if (isNeeded) loading ??= load();
  return loading;
}

async function load() {
  try {
    if (!scope.bivalentJson) {
      // A browser retries a module that failed to load only under another address.
      const program = await import(address(`${scope.bivalentPage?.jsonProgram}?${attempts++}`).href);
      await program.default();
    }
  } catch (error) {
    console.warn(error);
    loading = undefined;
  }
  return scope.bivalentJson;
}
