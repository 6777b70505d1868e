// @ts-check
// Locates the app's files: beside this script on a site, or inside bivalent.html.

/** The URLs of the unpacked files by their names, which www/single_file.js sets before the app starts. */
const packed = /** @type {{ bivalentFiles?: Map<string, string> }} */ (globalThis).bivalentFiles;

export const isSingleFile = Boolean(packed);

/**
 * Returns the URL of one of the app's files. Throws if bivalent.html does not contain it.
 * @param {string} name The path in the site's folder. It may have a query.
 */
export function address(name) {
  // A blob's URL cannot have a query, and is no base for a relative one.
  return new URL(packed?.get(name.split("?")[0]) ?? name, import.meta.url);
}
