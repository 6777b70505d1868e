// @ts-check
// Called by tools/play/play.sh once the app is compiled: has Trunk bundle it and watch its sources, serves it, and builds
// the other parts of the site meanwhile.
//
//   node tools/play/play.mjs FOLDER PORT
//
// The catalog, the lessons and the search index follow every edit (tools/site/catalog.mjs). The other
// parts are built once per start. Only a failure of the first build ends the server.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { constants } from "node:os";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { servePlay } from "./play-server.mjs";
import { onFreePort } from "../serve.mjs";

/** @import { Part } from "./play-server.mjs" */

const [root, firstPort] = process.argv.slice(2);
if (!root || !firstPort) throw new Error("node tools/play/play.mjs FOLDER PORT");

/** Cargo's lines about a lock and about the end of one build among several. Here they would mislead. */
const CARGO_NOISE = /^\s*(Blocking|Finished) /;

/** The process groups of the commands that are running. */
const running = new Set();
process.on("exit", () => running.forEach((group) => process.kill(-group)));
for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
}

/**
 * Runs a shell command with the functions of tools/setup/setup.sh, and returns true if it succeeds.
 * @param {string} command
 * @param {(line: string) => void} onLine receives its output
 */
async function run(command, onLine) {
  const script = `exec 2>&1; . tools/setup/setup.sh && ${command}`;
  const child = spawn("bash", ["-c", script], { stdio: ["ignore", "pipe", "inherit"], detached: true });
  running.add(child.pid);
  child.on("exit", () => running.delete(child.pid));
  createInterface(child.stdout).on("line", (line) => CARGO_NOISE.test(line) || onLine(line));
  const [code] = await once(child, "close");
  return code === 0;
}

/** @param {string} message */
function fail(message) {
  console.error(`error: ${message} Correct the error above, and run \`make play\` again.`);
  process.exit(1);
}

/** Starts Trunk, and waits for its first build. */
async function watchSources() {
  const page = `${root}/index.html`;
  mkdirSync(root, { recursive: true });
  // An earlier build must not be served: the page would reload under its visitor when this one arrives.
  rmSync(page, { force: true });

  let hasLoggedError = false;
  const trunk = run(`BIVALENT_PLAY=1 run_trunk watch --dist '${root}'`, (line) => {
    console.log(line);
    // After a failed build, Trunk only logs the error and waits for an edit.
    hasLoggedError ||= line.includes("ERROR");
  });
  trunk.then(() => fail("Trunk has ended."));

  while (!existsSync(page)) {
    const hasFailed = hasLoggedError;
    // This also lets the rest of an error's text arrive.
    await pause(500);
    if (hasFailed) fail("The app could not be built.");
  }
}

await watchSources();
const onRebuild = () => console.log(`${new Date().toLocaleTimeString()}  Rebuilt the app.`);
const server = await onFreePort(Number(firstPort), (port) => servePlay({ root, built: "target", port, onRebuild }));
console.log(`\nBivalent is at ${server.url}  (Ctrl+C stops it)`);
console.log("You can use it now. The post, the manual, the cases and the PNG and GIF renderer follow in the background.\n");

/**
 * Prints a line of the background work. It repeats the address, which those lines soon scroll out of sight.
 * @param {string} line
 */
const tell = (line) => console.log(`(serving ${server.url}) ${line}`);

/** The command, the renderer and the four parts that the command writes. */
const STAGE_COUNT = 6;
let stageNumber = 0;

/**
 * Runs a stage of the background work, and returns true if it succeeds. Its low priority leaves the processor to the browser.
 * @param {string} name
 * @param {string} command
 */
async function build(name, command) {
  stageNumber += 1;
  tell(`== [${stageNumber}/${STAGE_COUNT}] Building ${name}`);
  const hasSucceeded = await run(`renice -n 10 -p $$ >/dev/null; ${command}`, tell);
  if (!hasSucceeded) tell(`Could not build ${name}. Correct the error above, and run \`make play\` again.`);
  return hasSucceeded;
}

/** @type {[Part, string, string][]} */
const WRITTEN_PARTS = [
  ["post", "the post", "node tools/site/post.mjs"],
  ["manual", "the manual", "bash tools/site/manual.sh"],
  ["cases", "the cases", `node tools/site/cases.mjs --lessons '${root}/lessons'`],
  ["lessons", "the fault-tolerance table", "bash tools/site/lessons.sh"],
];

async function buildRenderer() {
  const hasSucceeded = await build("the PNG and GIF renderer", "bash tools/build/raster.sh --play");
  server.finish("raster", hasSucceeded);
  return hasSucceeded;
}

async function buildWrittenParts() {
  const hasCommand = await build("the command, which writes the other parts", "need_command");
  let hasAll = hasCommand;
  for (const [part, name, command] of WRITTEN_PARTS) {
    const hasSucceeded = hasCommand && (await build(name, command));
    server.finish(part, hasSucceeded);
    hasAll &&= hasSucceeded;
  }
  return hasAll;
}

// The renderer does not need the command, and much of its build uses only one core.
const results = await Promise.all([buildRenderer(), buildWrittenParts()]);
const summary = results.includes(false) ? "Some parts could not be built." : "All parts are built.";
console.log(`\n${summary} Bivalent is at ${server.url}, and an edit rebuilds it.`);
