// Runs test files of the parent folder in one process. They then share their browsers and the pool of profiles, which
// saves several seconds for each file. A shard takes the next free file when it has finished one, so all end together.

import assert from "node:assert/strict";
import { globSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isDraft } from "../support/support.mjs";

const folder = new URL("..", import.meta.url);

const claims = process.env.BIVALENT_CLAIMS;
assert.ok(claims, "BIVALENT_CLAIMS must name an empty folder that the shards share");

/** The files that need all engines or another browser, or that load the page many times. */
const NOT_IN_DRAFT = ["engines", "loading", "offline", "package", "single_file", "site", "sizes", "webkit"].map((name) => `${name}.test.mjs`);

/**
 * Takes a file for this shard. Returns false if another shard has taken it.
 * @param {string} name
 */
function claim(name) {
  try {
    mkdirSync(join(claims, name));
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  }
}

/** Runs test files until every one has been taken. */
export async function runShard() {
  const all = globSync("*.test.mjs", { cwd: folder }).sort();
  const files = isDraft ? all.filter((name) => !NOT_IN_DRAFT.includes(name)) : all;

  let release = await holdQueue();
  for (const name of files) {
    if (!claim(name)) continue;
    // An error that ended this loop would leave the queue held for ever.
    await import(new URL(name, folder)).catch((error) => void test(`${name} loads`, () => Promise.reject(error)));

    const held = holdQueue();
    release();
    release = await held;
  }
  release();
}

/**
 * Waits until the registered tests have run, and returns the function that lets later ones start. As soon as no test is
 * left, Node closes the browsers and ends the process, so one test must stay open while the next file loads.
 * @returns {Promise<() => void>}
 */
function holdQueue() {
  return new Promise((reached) => {
    test("the next file loads", () => new Promise((release) => reached(release)));
  });
}
