// The native command, for what it and the page have to say alike.

import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "..", "..");

/** What the native command says. */
export function command(...words) {
  const built = process.env.BIVALENT ?? join(root, "target", "debug", "bivalent");
  const [program, before] = existsSync(built)
    ? [built, []]
    : ["cargo", ["run", "--quiet", "--locked", "--bin", "bivalent", "--"]];
  const options = { cwd: root, encoding: "utf8", maxBuffer: 1e8, stdio: ["ignore", "pipe", "pipe"] };
  return execFileSync(program, [...before, ...words], options);
}
