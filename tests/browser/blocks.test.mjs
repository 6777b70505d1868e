// Fenced blocks in pages of site generators, which embed.js turns into figures.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { buildSync } from "esbuild";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { Article } from "./react_article.mjs";
import { until } from "./support.mjs";
import { load, weblog } from "./weblog.mjs";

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

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const lines = (text, between) => escaped(text).split("\n").map((line) => `<span class="line">${line}</span>`).join(between);
const rows = (text, before, after) => escaped(text).split("\n").map((line) => before + (line || "\n") + after).join("");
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
});

for (const order of ["before", "after"]) {
  test(`a React page keeps working if the script runs ${order} hydration`, async (t) => {
    const [first, second] = ["#v1/commit?n=2", "#v1/commit?n=3"];
    const body = `<main>${renderToString(createElement(Article, { code: first }))}</main><script src="react.js"></script>`;
    const { open, home, folder } = await weblog(t, { body });
    const entryPoints = [join(import.meta.dirname, "react_article.mjs")];
    buildSync({ entryPoints, bundle: true, minify: true, globalName: "site", outfile: join(folder, "react.js") });
    const page = await open("");
    if (order === "before") await load(page, home);
    await until(async () => order === "after" || (await texts(page)).length > 0, "the figure");
    await page.evaluate((code) => site.hydrate({ code }), first);
    if (order === "after") await load(page, home);
    await page.locator("bivalent-run").waitFor();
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

test("a block plays from the script's host, or shows its error", async (t) => {
  const body = [BLOCK, TRACE, "#v1/paxos\ntitel: T", "#v1/paxos?n=x"].map(SHAPES.hugo).join("");
  const { open } = await weblog(t, { body, script: true });
  const page = await open("", { viewport: { width: 700, height: 2400 }, reducedMotion: "reduce" });
  const [run, trace, broken, invalid] = [0, 1, 2, 3].map((index) => page.locator("bivalent-run").nth(index));
  const frame = run.frameLocator(".there .engine");
  await frame.getByRole("slider").and(frame.locator('[max="6"][aria-valuetext*="4"]')).waitFor();
  await frame.getByText("Bo votes.").waitFor();
  assert.deepEqual(await run.evaluate(({ label, theme }) => [label, theme]), ["A <b> & 甲", "dark"]);
  assert.ok(await run.locator("pre").isHidden());
  await frame.getByRole("button", { name: "What if Ann crashes?" }).click();
  await frame.getByText("Ann is gone.").waitFor();

  await trace.frameLocator(".there .engine").locator(".embed-diagram", { hasText: /ping.*pong/i }).waitFor();
  assert.match(await broken.getByRole("alert").textContent(), /line 2: there is no setting `titel`/);
  assert.ok(await broken.locator("pre").isVisible());
  assert.match(await invalid.getByRole("alert").textContent(), /`n`.*`x`/);
});
