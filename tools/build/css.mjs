// @ts-check
// Bundles a style sheet and lowers it for the oldest supported browsers, which the README names.

import { bundle } from "lightningcss";

/** Lightning CSS encodes a version as `major << 16 | minor << 8`. */
const TARGETS = {
  chrome: 111 << 16,
  firefox: 121 << 16,
  ios_saf: (16 << 16) | (4 << 8),
  safari: (16 << 16) | (4 << 8),
};

/**
 * Returns the style sheet with its imports, with vendor prefixes, and without `light-dark()` or nested rules.
 * @param {string} filename
 * @param {{ minify?: boolean }} [options]
 * @returns {string}
 */
export function lower(filename, { minify = false } = {}) {
  const { code, warnings } = bundle({ filename, minify, targets: TARGETS });
  if (warnings.length > 0) {
    throw new Error(warnings.map(({ loc, message }) => `${loc.filename}:${loc.line}: ${message}`).join("\n"));
  }
  return code.toString();
}
