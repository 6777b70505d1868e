// A smoke test in WebKit, the engine of Safari and of every browser on iOS, driven by WebDriver.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { serve } from "../../tools/serve.mjs";
import { dist, until } from "./support/support.mjs";
import { inFirefox, weblog } from "./support/weblog.mjs";

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Starts WebKitGTK on a virtual display, and returns a function that sends it a WebDriver command. */
async function webkit(t) {
  const port = await freePort();
  const command = ["--auto-servernum", "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`];
  const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: "1", NO_AT_BRIDGE: "1" };
  const driver = spawn("xvfb-run", command, { detached: true, stdio: "ignore", env });
  t.after(() => process.kill(-driver.pid));
  const send = async (path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, body && { method: "POST", body: JSON.stringify(body) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${JSON.stringify(value)}`);
    return value;
  };
  await until(() => send("status").catch(() => null), "the driver");
  const { sessionId } = await send("session", { capabilities: {} });
  return (path, body) => send(`session/${sessionId}/${path}`, body);
}

const skip = process.platform !== "linux" && "WebKitGTK's driver exists only on Linux";

test("the page starts in WebKit, has its colours, and computes the native digests", { skip }, async (t) => {
  const server = await serve({ root: dist });
  t.after(server.close);
  const send = await webkit(t);
  const evaluate = (run, ...args) => send("execute/sync", { script: `return (${run})(...arguments)`, args });
  await send("url", { url: `${server.url}?tab=play#v1/paxos?n=3` });
  await until(() => evaluate(() => document.querySelector('[data-process="2"] .body-of') !== null), "the run");

  const style = await evaluate(() => ({
    paper: getComputedStyle(document.body).backgroundColor,
    select: getComputedStyle(document.querySelector(".stage-drawing")).webkitUserSelect,
  }));
  assert.deepEqual(style, { paper: "rgb(248, 247, 243)", select: "none" });

  // WebKit's driver refuses to click SVG elements, so the mouse goes by coordinates.
  const centre = await evaluate(() => {
    const { x, y, width, height } = document.querySelector('[data-process="1"] .body-of').getBoundingClientRect();
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  });
  const actions = [{ type: "pointerMove", ...centre }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
  await send("actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
  const element = async (using, value) => Object.values(await send("element", { using, value }))[0];
  const crash = () => element("xpath", '//*[contains(concat(" ", @class, " "), " menu ")]//button[starts-with(normalize-space(), "Crash")]');
  await send(`element/${await until(() => crash().catch(() => null), "the menu")}/click`, {});
  await until(() => evaluate(() => document.querySelector('[data-process="1"].status-crashed') !== null), "the crash");

  const golden = readFileSync(new URL("../determinism.golden", import.meta.url), "utf8").trimEnd().split("\n");
  for (const line of golden.filter((_, i) => i % 10 === 0)) {
    const [link] = line.split(" ");
    const found = await evaluate(async (link) => {
      await bivalent.command({ open: { link } });
      const { view } = await bivalent.command({ seek: { step: 500 } });
      return `${link} ${view.step} ${view.digest}`;
    }, link);
    assert.equal(found, line);
  }
});

test("a block on another site gets its player in Firefox and WebKit", { skip }, async (t) => {
  const body = '<pre><code class="language-bivalent">#v1/commit?n=3</code></pre>';
  const { open, url } = await weblog(t, { body, script: true, ...inFirefox });
  const plays = () => Boolean(document.querySelector("bivalent-run")?.shadowRoot.querySelector(".plays"));
  const page = await open("");
  await until(() => page.evaluate(plays), "the player in Firefox");
  const send = await webkit(t);
  await send("url", { url });
  await until(() => send("execute/sync", { script: `return (${plays})()`, args: [] }), "the player in WebKit");
});

test("the built style sheets use nothing that Safari 16.4 and Chrome 111 cannot parse", () => {
  const sheets = globSync("**/*.css", { cwd: dist });
  assert.ok(sheets.length >= 2, "those of the page and of the sample post");
  for (const name of sheets) {
    assert.doesNotMatch(readFileSync(join(dist, name), "utf8"), /light-dark\(|[{;]\s*&/, name);
  }
});
