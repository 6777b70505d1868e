// @ts-check
// Finds the `bivalent` command for the scripts that run it.

import { execFileSync } from "node:child_process";

/** Returns the path of the command. Unless BIVALENT names one, `need_command` in tools/setup/setup.sh builds it first. */
export function commandPath() {
  const script = '. tools/setup/setup.sh && need_command && printf %s "$BIVALENT"';
  const root = new URL("../..", import.meta.url);
  process.env.BIVALENT ||= execFileSync("bash", ["-c", script], { cwd: root, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  return process.env.BIVALENT;
}
