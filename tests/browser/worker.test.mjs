// The engine's worker, asked by hand.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { head, request } from "./support/packets.mjs";
import { chromium, dist, ready } from "./support/support.mjs";

test("requests wait for the engine's program, and keep their order", async (t) => {
  const { open } = await chromium(t);
  const page = await open("");
  await ready(page);
  // Nothing from outside is in scope in there but what it is given.
  const answered = await page.evaluate(`(${ask})(${request}, ${head})`);
  assert.deepEqual(answered, [{ id: 1, step: 0 }, { id: 2, step: 7 }, { id: 3, step: 3 }]);
});

// The limits of sizes.test.mjs need the whole release build, but this cause of growth shows in a draft too.
test("only the full engine contains the interpreter and the model checker", (t) => {
  const engines = readdirSync(dist).filter((name) => /^engine-.*\.wasm$/.test(name));
  const small = engines.filter((name) => /^engine-[a-z]+-/.test(name));
  if (small.length === 0) return t.skip("a development build has no small engines");

  // Panic messages name their source file.
  const full = engines.filter((name) => !small.includes(name));
  for (const folder of ["src/python/interpreter", "src/modelcheck/explore"]) {
    assert.deepEqual(engines.filter((name) => readFileSync(join(dist, name)).includes(folder)), full, folder);
  }
});

function ask(request, head) {
  const [OPEN, STEP, BACK] = [0, 2, 3];
  return new Promise((done) => {
    const worker = globalThis.bivalentPage.engine();
    const answers = [];
    worker.onmessage = ({ data }) => answers.push(data) === 3 && done(answers);
    worker.postMessage(request(1, OPEN, "#v1/paxos"));
    worker.postMessage(request(2, STEP, 7));
    worker.postMessage(request(3, BACK, 4));
  }).then((answers) => answers.map(head));
}
