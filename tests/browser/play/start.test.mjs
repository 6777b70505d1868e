// How `make play` ends when it cannot start. Short scripts stand in for Rust and Trunk. `make test` runs this file.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

const root = new URL("../../../", import.meta.url);

/** Runs a command in a copy of the scripts, with `tools` in place of the programs of those names. */
function runWith(tools, [program, ...words]) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "bivalent-"));
  const project = folder.path;
  for (const name of ["tools", "Cargo.toml"]) cpSync(new URL(name, root), join(project, name), { recursive: true });
  mkdirSync(join(project, ".tools/bin"), { recursive: true });
  for (const [name, script] of Object.entries(tools)) {
    writeFileSync(join(project, ".tools/bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }

  const { status, stdout, stderr } = spawnSync(program, words, { cwd: project, encoding: "utf8" });
  return { status, output: stdout + stderr };
}

const SERVE = [process.execPath, "tools/play/play.mjs", "site", "0"];

test("an older Rust is refused before anything is installed", () => {
  const tools = { rustc: "echo rustc 1.88.0", cargo: "echo installing", rustup: "echo installing", npm: "echo installing" };
  for (const script of [["play/play.sh"], ["build/dist.sh"], ["test/test.sh", "main"]]) {
    const { status, output } = runWith(tools, ["bash", `tools/${script[0]}`, ...script.slice(1)]);
    assert.equal(status, 1, output);
    assert.match(output, /Rust 1\.88\.0 is too old; 1\.\d+ or later is needed\. Run `rustup update/);
    assert.doesNotMatch(output, /installing/);
  }
});

test("make play fails when Trunk ends", () => {
  const { status, output } = runWith({ trunk: "echo out of memory; exit 1" }, SERVE);
  assert.equal(status, 1);
  assert.match(output, /out of memory\n.*Trunk has ended/);
});

test("make play fails when its first build does, although Trunk goes on waiting", () => {
  const { status, output } = runWith({ trunk: "echo ERROR from the build; exec tail -f /dev/null" }, SERVE);
  assert.equal(status, 1);
  assert.match(output, /ERROR from the build\n.*could not be built/);
});
