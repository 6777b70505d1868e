// @ts-check
// Called by tools/play.sh once the app is built: serves it, and builds the other parts of the site meanwhile.
//
//   node tools/play.mjs FOLDER PORT

import { spawn } from "node:child_process";
import { once } from "node:events";
import { servePlay } from "./play-server.mjs";
import { onFreePort } from "./serve.mjs";

const [root, firstPort] = process.argv.slice(2);
if (!root || !firstPort) throw new Error("node tools/play.mjs FOLDER PORT");

/**
 * Runs a shell command with the functions of tools/setup.sh, and returns true if it succeeds.
 * Its low priority leaves the processor to the browser.
 * @param {string} command
 */
async function run(command) {
  const child = spawn("nice", ["bash", "-c", `. tools/setup.sh && ${command}`], { stdio: ["ignore", "inherit", "inherit"] });
  const [code] = await once(child, "exit");
  return code === 0;
}

const onRebuild = () => console.log(`${new Date().toLocaleTimeString()}  Rebuilt the app.`);
const server = await onFreePort(Number(firstPort), (port) => servePlay({ root, built: "target", port, onRebuild }));
console.log(`Bivalent is at ${server.url}  (Ctrl+C stops it)`);
console.log("The post, the manual, the cases and the PNG and GIF renderer follow in the background.");

/** @type {[import("./play-server.mjs").Part, string, string][]} */
const STEPS = [
  ["post", "the post", "node tools/post.mjs"],
  ["manual", "the manual", "bash tools/manual.sh"],
  ["cases", "the cases", `node tools/cases.mjs --lessons '${root}/lessons'`],
  ["lessons", "the fault-tolerance table", "BIVALENT_NO_CHECK=1 bash tools/lessons.sh"],
];

/**
 * @param {import("./play-server.mjs").Part} part
 * @param {string} name
 * @param {boolean} hasSucceeded
 */
function report(part, name, hasSucceeded) {
  server.finish(part, hasSucceeded);
  console.log(hasSucceeded ? `Built ${name}.` : `Could not build ${name}. Correct the error above, and run \`make play\` again.`);
}

// The renderer does not need the command, and much of its build uses only one core.
run("bash tools/raster.sh --play").then((hasSucceeded) => report("raster", "the PNG and GIF renderer", hasSucceeded));

const hasCommand = await run("need_command");
for (const [part, name, command] of STEPS) {
  report(part, name, hasCommand && (await run(`need_command && ${command}`)));
}
