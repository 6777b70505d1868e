// @ts-check
// The version and the public addresses of the project. Cargo.toml is the only place that sets them.

import { execFileSync } from "node:child_process";

/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {string | null} repository
 * @property {string | null} homepage The address of the site.
 */

/**
 * Reads the manifest in the current folder.
 * @returns {Manifest}
 */
export function readManifest() {
  const metadata = execFileSync("cargo", ["metadata", "--no-deps", "--format-version=1"], { encoding: "utf8" });
  return JSON.parse(metadata).packages.find((/** @type {Manifest} */ { name }) => name === "bivalent");
}
