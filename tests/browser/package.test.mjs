// The npm package of the element: what is in it, and that its types are those of what really comes.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium } from "./support/support.mjs";

const root = join(import.meta.dirname, "..", "..");
const folder = join(root, "embed");
const ELEMENT = "embed/embed.js";
const run = promisify(execFile);
const text = (...path) => readFileSync(join(root, ...path), "utf8");

test("the package has the element, its types, how to use it, and its licences", async () => {
  const { stdout } = await run("npm", ["pack", "--dry-run", "--json"], { cwd: folder });
  const [{ name, files }] = JSON.parse(stdout);
  assert.equal(name, "bivalent-run");
  assert.deepEqual(files.map(({ path }) => path).sort(), [
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "README.md",
    "embed.d.ts",
    "embed.js",
    "package.json",
  ]);
  for (const licence of ["LICENSE-APACHE", "LICENSE-MIT"]) assert.equal(text("embed", licence), text(licence));
  const { version } = JSON.parse(text("embed", "package.json"));
  assert.equal(/^version = "([^"]+)"/m.exec(text("Cargo.toml"))[1], version);
});

test("it can be imported where there is no document, as when a page is rendered on a server", async () => {
  const { default: nothing } = await import("../../embed/embed.js");
  assert.equal(nothing, undefined);
});

test("every attribute has its place in the table of the package's README", () => {
  const script = text(ELEMENT);
  const settings = /SETTINGS = \[([^\]]+)\]/.exec(script)[1].match(/\w+/g);
  for (const name of ["src", "home", "player", "label", ...settings]) {
    assert.match(text("embed", "README.md"), new RegExp(`^\\| \`${name}\` \\|`, "m"), name);
  }
});

/** Checks TypeScript that uses the package as somebody else's project would. */
async function check(t, source) {
  const project = scratchFolder();
  mkdirSync(join(project, "node_modules"));
  cpSync(folder, join(project, "node_modules", "bivalent-run"), { recursive: true });
  writeFileSync(join(project, "post.ts"), source);
  const options = { strict: true, noEmit: true, target: "es2022", lib: ["es2022", "dom"], module: "nodenext", types: [] };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions: options, files: ["post.ts"] }));
  writeFileSync(join(project, "package.json"), JSON.stringify({ type: "module" }));
  const tsc = join(root, "node_modules", "typescript", "bin", "tsc");
  return run(process.execPath, [tsc, "-p", project]).then(() => "", ({ stdout }) => stdout);
}

test("its types are those of what really comes", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&seed=7&do=4:split.0");
  await page.locator('[data-process="0"]').waitFor();
  const answers = await page.evaluate(async () => {
    const { bivalent } = globalThis;
    await bivalent.seek(30);
    await bivalent.seek(12);
    await bivalent.command({ note: { text: "here" } });
    await bivalent.command({ act: { act: "crash.2" } });
    const answers = [];
    for (const command of [
      "look",
      "matrix",
      "list",
      { events: { from: 0, to: 12 } },
      { possible: { acts: ["crash.0", "crash.2"] } },
      { judge: { conditions: ["decided >= 3"] } },
      { until: { until: "decision", steps: 50 } },
      { draw: { link: null, step: null, figure: { shade: "dark" } } },
    ]) {
      answers.push(await bivalent.command(command));
    }
    return answers;
  });
  const literals = answers.map((answer, i) => `const answer${i}: Answer = ${JSON.stringify(answer)};`);
  const source = `import type { Answer } from "bivalent-run";\n${literals.join("\n")}\n`;
  assert.equal(await check(t, source), "");
});

test("its types let through what is right, and nothing else", async (t) => {
  const right = `
    import "bivalent-run";
    const run = document.createElement("bivalent-run");
    Object.assign(document.body, run);
    run.src = "#v1/paxos";
    run.controls = "full";
    run.addEventListener("verdict", ({ detail }) => detail.verdict === "violated" && run.pause());
    run.addEventListener("click", (event) => event.clientX);
    const { step } = await run.step(2);
    await run.command({ act: { act: "crash.0" } });
    await window.bivalent?.seek(step);
    export const link: string = await run.link();
  `;
  assert.equal(await check(t, right), "");
  const wrong = [
    'run.controls = "some";',
    "run.step('2');",
    "run.command({ act: 'crash.0' });",
    'run.addEventListener("verdict", ({ detail }) => detail.colour);',
    'run.theme = "blue";',
  ];
  const source = `import "bivalent-run";\nconst run = document.createElement("bivalent-run");\n${wrong.join("\n")}\n`;
  const told = await check(t, source);
  for (const [i, line] of wrong.entries()) assert.match(told, new RegExp(`post\\.ts\\(${i + 3},`), line);
});

test("the addresses in Cargo.toml reach the documents, and a release must agree with them", async () => {
  const project = scratchFolder();
  const documents = ["README.md", "README.zh-Hans.md", "docs/command.md"];
  const tutorials = ["docs/tutorial.md", "docs/zh-Hans/tutorial.md"];
  for (const file of [...documents, ...tutorials, "embed/package.json"]) cpSync(join(root, file), join(project, file));
  const { version } = JSON.parse(text("embed", "package.json"));
  const manifest = `[lib]\npath = "lib.rs"\n[package]\nname = "bivalent"\nedition = "2024"\nversion = "${version}"\n`;
  const addresses = (...options) => run(process.execPath, [join(root, "tools/release/addresses.mjs"), ...options], { cwd: project });
  const read = (file) => readFileSync(join(project, file), "utf8");
  const repository = "https://code.example/team/bivalent";

  writeFileSync(join(project, "Cargo.toml"), `${manifest}repository = "${repository}"\nhomepage = "https://site.example/"\n`);
  await addresses();
  for (const file of documents) assert.ok(read(file).includes(`(${repository}/releases/latest)`), file);
  for (const file of ["README.md", ...tutorials]) assert.ok(read(file).includes("(https://site.example/)"), file);
  for (const page of ["index.html", "search.html#termination"]) assert.ok(read("README.md").includes(`(https://site.example/manual/${page})`), page);
  assert.ok(read("README.zh-Hans.md").includes("(https://site.example/manual/zh-Hans/index.html)"));
  for (const file of ["README.md", "README.zh-Hans.md"]) assert.doesNotMatch(read(file), /\]\(docs\/[^)]*\.md/);
  await addresses("--release", `v${version}`, repository);
  await assert.rejects(addresses("--release", "v0.0.0", repository), /The tag must be/);

  writeFileSync(join(project, "Cargo.toml"), manifest);
  await addresses();
  for (const file of [...documents, ...tutorials]) assert.doesNotMatch(read(file), /releases\/latest|site\.example/);
  for (const page of ["README.md", "search.md#termination", "pictures/screen.en.gif"]) assert.ok(read("README.md").includes(`](docs/${page})`), page);
  await assert.rejects(addresses("--release", `v${version}`, repository), /Set repository/);
});

test("the licences of the command are complete on every system", async () => {
  const out = scratchFolder();
  for (const target of ["x86_64-unknown-linux-gnu", "aarch64-apple-darwin", "x86_64-pc-windows-msvc"]) {
    await run(process.execPath, ["tools/release/licenses.mjs", join(out, target), target], { cwd: root });
    assert.match(readFileSync(join(out, target), "utf8"), /^clap \d/m);
  }
});
