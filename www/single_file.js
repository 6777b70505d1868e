// @ts-check
// Starts bivalent.html: unpacks the files that tools/build/single-file.mjs has put into it, and runs the site's own www/boot.js.

/**
 * @typedef {object} Scope
 * @property {Map<string, string>} bivalentFiles See www/files.js.
 * @property {{ fail(name: string, error: unknown): void }} bivalentGuard See www/guard.js.
 */

const scope = /** @type {Scope} */ (/** @type {unknown} */ (globalThis));

/**
 * Returns the URL of the file in a data block, which is compressed with gzip and encoded in Base64.
 * @param {HTMLElement} block
 */
async function unpack(block) {
  const text = atob(block.textContent ?? "");
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index += 1) bytes[index] = text.charCodeAt(index);

  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const headers = { "Content-Type": block.dataset.type ?? "" };
  return URL.createObjectURL(await new Response(stream, { headers }).blob());
}

async function start() {
  scope.bivalentFiles = new Map();
  for (const block of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("script[data-file]"))) {
    scope.bivalentFiles.set(block.dataset.file ?? "", await unpack(block));
    block.remove();
  }

  // This script is the last block, so an incomplete download lacks it.
  const boot = scope.bivalentFiles.get("boot.js");
  if (!boot) throw new Error("the file is incomplete");
  await import(boot);
}

// The file has no program for embeds, so it shows the whole app in their place.
const own = new URL(location.href);
if (own.searchParams.has("embed")) {
  own.searchParams.delete("embed");
  history.replaceState(null, "", own);
}

start().catch((error) => scope.bivalentGuard.fail(location.pathname, error));
