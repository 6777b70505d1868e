// Fenced blocks in pages of site generators, which embed.js turns into figures.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { buildSync } from "esbuild";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { command } from "./support/command.mjs";
import { Article } from "./support/react_article.mjs";
import { until } from "./support/support.mjs";
import { load, weblog } from "./support/weblog.mjs";

const BLOCK = `https://elsewhere.example/#v1/commit?n=3&at=6
title: A <b> & 甲
names: Ann, Bo, Cy
poster: 4
theme: dark
2: Bo votes.

what if: What if Ann crashes?
  after: 2
  do: crash.0
  at: 8
  8: Ann is gone.`;
const TRACE = "title: Ping\nsequenceDiagram\n    A->>B: ping\n    B->>A: pong";
const CASE = `title: Twice
run: counterexample
Shop's timer fires: The shop asks again.
what if: Use keys
  keys: on
program:
${readFileSync(new URL("../programs/retry-twice.py", import.meta.url), "utf8").trimEnd()}`;

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const lines = (text, between) => escaped(text).split("\n").map((line) => `<span class="line">${line}</span>`).join(between);
const rows = (text, before, after) => escaped(text).split("\n").map((line) => before + (line || "\n") + after).join("");
const player = (figure) => figure.frameLocator(".plays .player");
const texts = (page) => page.locator("bivalent-run").evaluateAll((runs) => runs.map((run) => decodeURIComponent(run.src).replace("#block=", "")));

/** The HTML that each generator makes of a block. */
const SHAPES = {
  hugo: (text) => `<pre tabindex="0"><code class="language-bivalent" data-lang="bivalent">${escaped(text)}\n</code></pre>`,
  hexo: (text) =>
    `<figure class="highlight plaintext"><table><tr><td class="gutter"><pre>${lines("1\n2", "<br>")}<br></pre></td>` +
    `<td class="code"><pre>${lines(text, "<br>")}<br></pre></td></tr></table></figure>`,
  mkdocs: (text) => `<pre><code class="language-bivalent">${escaped(text)}\n</code></pre>`,
  material: (text) => `<div class="highlight"><pre><span></span><code>${escaped(text)}\n</code></pre></div>`,
  vitepress: (text) =>
    `<div class="language-bivalent vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">bivalent</span>` +
    `<pre class="shiki vp-code" tabindex="0"><code>${lines(text, "\n")}</code></pre></div>`,
  mdbook: (text) =>
    `<pre><div class="buttons"><button class="clip-button"></button></div><code class="language-bivalent hljs">${escaped(text)}\n</code></pre>`,
  astro: (text) => `<pre class="astro-code" data-language="plaintext"><code>${lines(text, "\n")}</code></pre>`,
  starlight: (text) =>
    '<div class="expressive-code"><figure class="frame"><figcaption></figcaption><pre data-language="bivalent"><code>' +
    `${rows(text, '<div class="ec-line"><div class="gutter">1</div><div class="code">', "</div></div>")}</code></pre><button>Copy</button></figure></div>`,
  docusaurus: (text) => `<div class="language-bivalent"><div><pre><code>${rows(text, '<span class="token-line">', "<br></span>")}</code></pre></div></div>`,
  sphinx: (text) => `<div class="highlight-default notranslate"><div class="highlight"><pre><span></span>${escaped(text)}\n</pre></div></div>`,
  jekyll: (text) =>
    '<div class="language-bivalent"><pre class="highlight"><code><table><tr><td><pre class="lineno">1\n2</pre></td>' +
    `<td><pre>${escaped(text)}</pre></td></tr></table></code></pre></div>`,
  unmarked: (text) => `<pre><code>${escaped(text)}</code></pre>`,
};

test("the blocks of every generator become figures, also after navigation, and other code stays", async (t) => {
  const all = (text) => Object.values(SHAPES).map((shape) => shape(text));
  const others = [
    "<pre><code>#v1/paxos</code></pre>",
    '<pre tabindex="0"><code class="hljs">#v1/paxos</code></pre>',
    '<div class="highlight"><pre><code class="language-text">#v1/paxos</code></pre></div>',
    '<code class="language-bivalent">inline</code>',
    SHAPES.astro(BLOCK).replace("plaintext", "yaml"),
    SHAPES.hexo(BLOCK).replace("plaintext", "yaml"),
    SHAPES.sphinx(BLOCK).replace("default", "yaml"),
    SHAPES.material("#v1/paxos\n#v1/raft"),
    ...["```bivalent\n#v1/paxos\n```", "sequenceDiagram\nA->>B: hi", "title: T", "bivalent run #v1/paxos"].map(SHAPES.material),
  ];
  const { open, home } = await weblog(t, { body: `<main hidden>${[...all(BLOCK), ...others].join("")}</main>`, script: true });
  const page = await open("");
  await load(page, home, "?again");
  const count = Object.keys(SHAPES).length;
  await until(async () => (await texts(page)).length > 0, "the figures");
  assert.deepEqual(await texts(page), Array(count).fill(BLOCK));
  assert.equal(await page.locator("main > * > bivalent-run").count(), count);
  await page.locator("main").evaluate((main, html) => (main.innerHTML = html), all(TRACE).join(""));
  assert.deepEqual(await texts(page), Array(count).fill(TRACE));
  // Some routers restore a page from a copy that has the figures.
  await page.locator("main").evaluate((main) => main.replaceWith(main.cloneNode(true)));
  assert.deepEqual(await texts(page), Array(count).fill(TRACE));
  const titled = SHAPES.starlight("title: T").replace("<figcaption>", "<figcaption>v1/paxos");
  await page.locator("main").evaluate((main, html) => (main.innerHTML = html), titled);
  assert.deepEqual(await texts(page), ["#v1/paxos\ntitle: T"]);
  const table = "title: T\nA: p1 a1X\nB: p1";
  await page.locator("main").evaluate((main, html) => (main.innerHTML = html), [table, "title: T\npaper: a4\nsize: 1"].map(SHAPES.material).join(""));
  assert.deepEqual(await texts(page), [table]);
});

for (const order of ["before", "after"]) {
  test(`a React page keeps working if the script runs ${order} hydration`, async (t) => {
    const [first, second] = ["#v1/commit?n=2", "#v1/commit?n=3"];
    const body = `<main>${renderToString(createElement(Article, { code: first }))}</main><script src="react.js"></script>`;
    const { open, home, folder } = await weblog(t, { body });
    const entryPoints = [join(import.meta.dirname, "support/react_article.mjs")];
    buildSync({ entryPoints, bundle: true, minify: true, globalName: "site", outfile: join(folder, "react.js") });
    const page = await open("");
    if (order === "before") await load(page, home);
    await until(async () => order === "after" || (await texts(page)).length > 0, "the figure");
    await page.evaluate((code) => site.hydrate({ code }), first);
    if (order === "after") await load(page, home);
    await page.locator("bivalent-run .plays").waitFor();
    assert.ok(await page.locator("code").isHidden());
    assert.ok(await page.getByText("Beside the code").isVisible());

    for (const [props, expected] of [
      [{ code: first, version: 2 }, [first]],
      [{ code: second, version: 2 }, [second]],
      [{}, []],
      [{ code: first }, [first]],
      [{ code: "print(1)" }, []],
    ]) {
      await page.evaluate((next) => site.render(next), props);
      assert.deepEqual(await texts(page), expected);
    }
    assert.ok(await page.getByText("print(1)").isVisible());
  });
}

test("a block that contains its program needs only the script", async (t) => {
  const body = [SHAPES.hugo(CASE), SHAPES.hugo("retry.py"), `<div hidden>${SHAPES.material(CASE)}${SHAPES.docusaurus(CASE)}</div>`].join("");
  const { open } = await weblog(t, { body, script: true });
  const page = await open("", { viewport: { width: 700, height: 2400 }, reducedMotion: "reduce" });
  const [contained, named] = [0, 1].map((index) => page.locator("bivalent-run").nth(index));
  await player(contained).getByRole("button", { name: "Use keys" }).waitFor();
  await player(contained).getByText("The bank charges at most once").filter({ visible: true }).first().waitFor();
  await named.getByText("reads files").waitFor();
  assert.deepEqual(await texts(page), [CASE, "retry.py", CASE, CASE]);
});

test("a block plays from the script's host, or shows its error", async (t) => {
  const body = [BLOCK, TRACE, "#v1/paxos\ntitel: T", "#v1/paxos?n=x"].map(SHAPES.hugo).join("");
  const { open } = await weblog(t, { body, script: true });
  const page = await open("", { viewport: { width: 700, height: 2400 }, reducedMotion: "reduce" });
  const [run, trace, broken, invalid] = [0, 1, 2, 3].map((index) => page.locator("bivalent-run").nth(index));
  const frame = player(run);
  await frame.getByRole("slider").and(frame.locator('[max="6"][aria-valuetext*="4"]')).waitFor();
  await frame.getByText("Bo votes.").waitFor();
  assert.deepEqual(await run.evaluate(({ label, theme }) => [label, theme]), ["A <b> & 甲", "dark"]);
  assert.ok(await run.locator("pre").isHidden());
  await frame.getByRole("button", { name: "What if Ann crashes?" }).click();
  await frame.getByText("Ann is gone.").waitFor();

  await player(trace).locator(".picture", { hasText: /ping.*pong/i }).waitFor();
  assert.match(await broken.getByRole("alert").textContent(), /line 2: there is no setting `titel`/);
  assert.ok(await broken.locator("pre").isVisible());
  assert.match(await invalid.getByRole("alert").textContent(), /`n`.*`x`/);
});

test("blocks give the command's figures from one download, change their height once, and leave no engine", async (t) => {
  const source = readFileSync(new URL("blocks.md", import.meta.url), "utf8");
  const ids = ["naive-consensus", "stale-read", "pastry"];
  const blocks = ids.map((id) => source.match(/(?<=```bivalent\n)[^]*?(?=```)/g).find((text) => text.includes(`id: ${id}\n`)));
  const { open, home, folder, asked } = await weblog(t);
  const converted = readFileSync(join(folder, "index.html"), "utf8");
  const plain = converted.replace(/<script.*/, "").replace(/<article>[^]*<\/article>/, () => `<article>${blocks.map(SHAPES.hugo).join("")}</article>`);
  writeFileSync(join(folder, "plain.html"), plain);
  writeFileSync(join(folder, "blocks.md"), source);
  command("markdown", join(folder, "blocks.md"), "--out", join(folder, "made"), "--home", home.url, "--no-script", "--html");
  const article = readFileSync(join(folder, "made/blocks.html"), "utf8");
  const made = converted.replace("post.css", "../post.css").replace("icon.svg", "../icon.svg");
  writeFileSync(join(folder, "made/index.html"), made.replace(/<article>[^]*<\/article>/, () => `<article>${article}</article>`));
  const figures = async (page) => {
    const all = [];
    for (const figure of ids.map((id) => page.locator(`#${id}`))) {
      await figure.scrollIntoViewIfNeeded();
      await player(figure).getByRole("button", { name: "Try it yourself" }).waitFor();
      const main = player(figure).locator("main");
      all.push([(await figure.boundingBox()).height, await main.innerText(), await main.locator(".picture > svg").innerHTML()]);
    }
    return all;
  };
  const expected = await figures(await open("made/index.html"));

  const page = await open("plain.html");
  await page.waitForLoadState();
  await page.evaluate(() => {
    globalThis.heights = [...document.querySelectorAll("pre")].map((pre) => {
      const seen = new Set([pre.offsetHeight]);
      new ResizeObserver(() => seen.add(pre.offsetHeight)).observe(pre);
      return seen;
    });
  });
  await load(page, home);
  assert.deepEqual(await figures(page), expected);
  assert.deepEqual(await page.evaluate(() => heights.map((seen) => seen.size)), [2, 2, 2]);
  assert.equal(asked.filter((path) => path.endsWith(".wasm")).length, 1);
  await until(() => page.frames().every((frame) => !/recorder|embed/.test(frame.url())), "the engine to end");
  await page.emulateMedia({ media: "print" });
  assert.ok(await page.locator("#stale-read svg", { hasText: "Alice" }).isVisible());
  assert.ok((await page.locator("bivalent-run li:visible").count()) > 1, "the captions are listed");
  await page.emulateMedia({ media: "screen" });

  const history = page.locator("#stale-read");
  await history.scrollIntoViewIfNeeded();
  await player(history).getByRole("button", { name: "Try it yourself" }).click();
  const engine = history.frameLocator(".there .engine");
  await engine.getByText("Your turn.").waitFor();
  await until(() => engine.locator(".card-picture").evaluate((room) => room.scrollHeight <= room.clientHeight + 1), "the history to fit");
  assert.equal((await history.boundingBox()).height, expected[1][0]);
});

test("a linked heading stays in place while the blocks above it load", async (t) => {
  const body = `${SHAPES.hugo(BLOCK).repeat(4)}<h2 id="end">End</h2>${"<p>More</p>".repeat(60)}`;
  const { open } = await weblog(t, { body, script: true });
  const page = await open("#end");
  await page.locator("bivalent-run .plays").first().waitFor();
  await page.locator("[data-pending]").first().waitFor({ state: "detached" });
  const { y } = await page.locator("#end").boundingBox();
  assert.ok(Math.abs(y) < 2, `the heading is at ${y}`);
});

test("the reader of a bit flip's figure flips bits by clicking them", async (t) => {
  const body = SHAPES.hugo("#v1/memory?n=3&protection=ecc&do=ask.0.flip.6&at=4&fig-view=grid,stage");
  const { open } = await weblog(t, { body, script: true });
  const run = (await open("", { reducedMotion: "reduce" })).locator("bivalent-run");
  await player(run).getByRole("button", { name: "Try it yourself" }).click();
  const engine = run.frameLocator(".there .engine");
  await engine.getByText("Click a bit to flip it.").waitFor();
  await engine.getByRole("button", { name: "Flip bit 3 of p1" }).click();
  await until(() => run.evaluate(async (it) => (await it.view()).link.includes("ask.1.flip.3")), "the flip");
});

test("a script can call a block at once, and one that cannot be recorded opens in the engine", async (t) => {
  const body = `${"<br>".repeat(400)}${[BLOCK, "#v1/paxos?n=3\nview: code"].map(SHAPES.hugo).join("")}`;
  const { open, asked } = await weblog(t, { body, script: true });
  const page = await open("");
  const [first, second] = [0, 1].map((index) => page.locator("bivalent-run").nth(index));
  await second.waitFor({ state: "attached" });
  assert.deepEqual(asked, ["embed.js"]);
  assert.equal(await first.evaluate(async (run) => (await run.view()).step), 4);
  await second.scrollIntoViewIfNeeded();
  await second.frameLocator(".there .engine").locator(".card-play").waitFor();
});

test("with data-mermaid, readable sequence diagrams become figures, and Mermaid keeps the others", async (t) => {
  const sequence = "---\ntitle: Ping\n---\n%%{init: {\n}}%%\nsequenceDiagram\n    A->>B: ping<br>twice";
  const shapes = [
    ...[SHAPES.hugo, SHAPES.vitepress, SHAPES.hexo].map((shape) => (text) => shape(text).replaceAll("bivalent", "mermaid")),
    (text) => `<pre class="mermaid">${escaped(text)}</pre>`,
    (text) => `<div class="mermaid">${text}</div>`,
  ];
  const diagrams = [sequence, "%% sequenceDiagram\nflowchart LR\n  sequenceDiagram --> B", "sequenceDiagram\n  no arrow"];
  const body = SHAPES.hugo(TRACE) + diagrams.flatMap((text) => shapes.map((shape) => shape(text))).join("");
  const { open, home, folder } = await weblog(t, { body, script: true });
  const html = readFileSync(join(folder, "index.html"), "utf8");
  writeFileSync(join(folder, "mermaid.html"), html.replace(`${home.url}embed.js"`, "$& data-mermaid"));
  for (const [file, expected] of [["", []], ["mermaid.html", shapes.map(() => sequence)]]) {
    const page = await open(file);
    await page.locator("bivalent-run .plays").first().waitFor();
    await page.locator("[data-pending]").first().waitFor({ state: "detached" });
    assert.deepEqual(await texts(page), [TRACE, ...expected]);
    assert.equal(await page.locator("[data-processed]").count(), file ? 2 : 0);
  }
});

test("on a phone, a tall figure shows its names, current event, caption and controls below the page's bar", async (t) => {
  const [BAR, SCREEN] = [60, 664];
  const messages = Array.from({ length: 30 }, (_, index) => `${index % 2 ? "Bo->>Ann" : "Ann->>Bo"}: m${index}`);
  const body = `<nav></nav>${SHAPES.hugo(["sequenceDiagram", ...messages].join("\n"))}${"<br>".repeat(40)}`;
  const { open } = await weblog(t, { body, script: true });
  const page = await open("", { viewport: { width: 390, height: SCREEN }, touch: true, reducedMotion: "reduce" });
  await page.locator("nav").evaluate(({ style }, height) => Object.assign(style, { position: "fixed", inset: "0 0 auto", margin: 0, zIndex: 9, height }), `${BAR}px`);
  const figure = page.locator("bivalent-run");
  const frame = player(figure);
  await frame.getByRole("button", { name: "Play" }).click();
  await frame.getByRole("button", { name: "Pause" }).dispatchEvent("click");
  const { height } = await figure.boundingBox();
  assert.ok(height > 1.5 * SCREEN);
  for (const index of [0, 14, 28]) {
    await frame.getByRole("slider").fill(`${2 * index + 2}`);
    const label = frame.locator(".picture").getByText(`m${index}`, { exact: true });
    const name = frame.locator(".picture text:visible", { hasText: "Ann" }).first();
    await until(async () => {
      const boxes = await Promise.all([name, label, frame.locator(".captions .shown"), frame.locator(".play")].map((part) => part.boundingBox()));
      const edges = [BAR, ...boxes.flatMap((box) => [box.y, box.y + box.height]), SCREEN];
      return edges.every((edge, nth) => nth === 0 || edges[nth - 1] <= edge);
    }, `m${index} to be on screen`);
    assert.deepEqual((await frame.locator(".later-events text").allTextContents()).slice(0, 1), [`m${index + 1}`]);
  }
  assert.equal((await figure.boundingBox()).height, height);
});
