// @ts-check
// Prepares a WebAssembly module for download.

/**
 * Functions with similar names have similar code, which compresses better side by side. Binaryen's other passes take
 * minutes, and make the programs neither smaller when compressed nor faster overall.
 */
const PASSES = [
  "duplicate-function-elimination",
  "reorder-functions-by-name",
  "reorder-locals",
  "strip-producers",
  "strip-target-features",
];

/**
 * Returns an equivalent module that compresses better, without the names of its functions.
 * @param {Uint8Array} bytes
 */
export async function shrink(bytes) {
  // Loading it takes a second, which a development build does not spend.
  const { default: binaryen } = await import("binaryen");
  const module = binaryen.readBinary(bytes);
  module.runPasses(PASSES);
  const shrunk = module.emitBinary();
  module.dispose();
  return shrunk;
}
