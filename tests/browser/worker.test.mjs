// The engine's worker, asked by hand.

import assert from "node:assert/strict";
import { test } from "node:test";
import { head, request } from "./packets.mjs";
import { chromium, ready } from "./support.mjs";

test("requests wait for the engine's program, and keep their order", async (t) => {
  const { open } = await chromium(t);
  const page = await open("");
  await ready(page);
  // Nothing from outside is in scope in there but what it is given.
  const answered = await page.evaluate(`(${ask})(${request}, ${head})`);
  assert.deepEqual(answered, [{ id: 1, step: 0 }, { id: 2, step: 7 }, { id: 3, step: 3 }]);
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
