// The native command, for what it and the page have to say alike.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { commandPath } from "../../../tools/build/command.mjs";

const root = join(import.meta.dirname, "..", "..", "..");

/** What the native command says. */
export function command(...words) {
  const options = { cwd: root, encoding: "utf8", maxBuffer: 1e8, stdio: ["ignore", "pipe", "pipe"] };
  return execFileSync(commandPath(), words, options);
}
