// Temporary folders for the files of a test.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

// A test's own hook could remove a folder before its pages have closed, while they still ask for its files.
const parent = mkdtempSync(join(tmpdir(), "bivalent-"));
process.on("exit", () => rmSync(parent, { recursive: true }));

/** Returns an empty folder that lasts until all tests of this process have ended. */
export const scratchFolder = () => mkdtempSync(join(parent, "test-"));
