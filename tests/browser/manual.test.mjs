// The manual of the release build: its links, its examples, its tutorial, and the links to it.

import assert from "node:assert/strict";
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { accessible } from "./support/axe.mjs";
import { command } from "./support/command.mjs";
import { useTool } from "./support/frame.mjs";
import { click } from "./support/hand.mjs";
import { closed, dialog, opened, phone, runView } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, dist, ready, unsealed, until } from "./support/support.mjs";

const repository = new URL("../../", import.meta.url);
const site = pathToFileURL(join(dist, "/"));
const read = (path, base = repository) => readFileSync(new URL(path, base), "utf8");
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, found]) => found.replaceAll("&amp;", "&"));
const list = (folder, base, extension) => globSync(`${folder}**/*${extension}`, { cwd: base });

const docs = list("docs/", repository, ".md");
const sources = [...docs, "README.md", "README.zh-Hans.md", "CHANGELOG.md", "CONTRIBUTING.md", "embed/README.md"];
const pages = () => list("manual/", site, ".html").filter((name) => !name.includes("/figures/"));

/** True if the file of `url` exists, and in the manual also its anchor. */
function resolves(url) {
  if (url.protocol !== "file:") return true;
  if (!existsSync(url)) return false;
  const isAnchor = url.hash && url.href.startsWith(`${site}manual/`);
  return !isAnchor || read(url).includes(`id="${decodeURIComponent(url.hash.slice(1))}"`);
}

/** Returns the address in the manual of a file in docs/. Other addresses stay. */
const published = ({ href }) =>
  new URL(href.startsWith(`${repository}docs/`) ? href.replace(`${repository}docs/`, `${site}manual/`).replace(/(README|SUMMARY)\.md/, "index.md").replace(".md", ".html") : href);

test("every link to or within the manual has its target, on the site and in the repository", () => {
  const broken = [];
  const check = (from, links, resolve) => broken.push(...links.filter((link) => !resolve(link).every(resolves)).map((link) => `${from}: ${link}`));
  for (const page of pages()) {
    const html = read(page, site).replace(/<code[^]*?<\/code>|<!--[^]*?-->/g, "");
    check(page, matches(html, /\s(?:href|src|srcset|player)="(?!#v1)([^"]+)"/g), (link) => [new URL(link, new URL(page, site))]);
  }
  for (const source of sources) {
    const prose = read(source).replace(/(`+)[^]*?\1/g, "");
    check(source, matches(prose, /\]\(([^)\s]+)\)/g), (link) => {
      const url = new URL(link, new URL(source, repository));
      return [url, published(url)];
    });
  }
  for (const source of ["src/page/manual.rs", "www/index.html"]) {
    const links = matches(read(source), /"(manual\/[^"]*)"/g);
    assert.ok(links.length > 0, source);
    check(source, links, (link) => [new URL(link, site)]);
  }
  check("not in SUMMARY.md", docs.filter((name) => name !== "docs/SUMMARY.md"), (name) => [published(new URL(name, repository))]);
  assert.deepEqual(broken, []);
});

test("every example link opens without a warning", NOT_IN_DRAFT, async (t) => {
  const links = new Set(sources.flatMap((source) => matches(read(source), /(#v1z?\/[^\s`'")<]+)/g)));
  const examples = pages().flatMap((page) => matches(read(page, site), /<a class="example" href="\.\.\/(\?[^"]+)"/g));
  assert.ok(links.size > 50 && examples.length > 0);
  const addresses = new Set(examples);
  for (const link of [...links].filter((link) => !/\.\.\.|…|[/=][A-Z]{4,}/.test(link))) {
    // Only the page knows abbreviations.
    if (link === "#v1/2pc") addresses.add(link);
    else assert.deepEqual(JSON.parse(command("run", link, "--json")).warnings ?? [], [], link);
  }
  const { open } = await chromium(t);
  for (const address of addresses) {
    const page = await open(address, { reducedMotion: "reduce" });
    await ready(page);
    await page.locator(".places, .screen, .editor-status, .toast").first().waitFor();
    assert.deepEqual(await page.locator(".toast").allInnerTexts(), [], address);
    await page.release();
  }
});

test("the manual has navigation, search, themes and live figures below a sub-path", async (t) => {
  const { open, url } = await chromium(t, { base: "/blog/bivalent/" });
  const page = await open("manual/");
  await page.getByRole("navigation", { name: "Table of contents" }).getByRole("link", { name: "Embedding a figure" }).click();
  await page.locator("pre", { hasText: `${url}embed.js` }).waitFor();
  await page.getByRole("button", { name: "More" }).click();
  for (const name of ["Theme: system", "Theme: light"]) await page.getByRole("button", { name }).click();
  await page.keyboard.press("Escape");
  await page.locator("html.navy").waitFor();
  const figure = page.locator("bivalent-run").first();
  await figure.scrollIntoViewIfNeeded();
  await figure.frameLocator(".plays .player").getByRole("button", { name: "Try it yourself" }).click();
  await figure.frameLocator(".there .engine").locator("html[data-theme=dark]").waitFor();

  for (const [query, result] of [["packed links", /Packed links/], ["两阶段提交", /让事务阻塞/]]) {
    await page.goto(`${url}manual/`);
    await page.getByRole("button", { name: "Search the manual" }).click();
    await page.getByRole("searchbox").fill(query);
    await page.locator("#mdbook-searchresults").getByRole("link", { name: result }).click();
    await page.getByRole("heading", { name: result }).waitFor();
  }
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
  await page.goto(`${url}manual/?search=线性一致`);
  await page.locator("#mdbook-searchresults").getByRole("link", { name: /Glossary » Consistency/ }).waitFor();
});

/** What readers search for, and the section that answers them. */
const ANSWERS = {
  course: "protocols.html#the-course",
  legend: "screens.html#legend-colours-and-symbols",
  "crash a node": "screens.html#crash-a-process-or-partition-the-network",
  "drag node": "screens.html#crash-a-process-or-partition-the-network",
  "partition network": "screens.html#crash-a-process-or-partition-the-network",
  "raft figure 8": "faq.html#can-i-replay-figure-8-of-the-raft-paper",
  "reset progress": "faq.html#where-is-my-progress-saved-and-how-do-i-reset-it",
  "question mark": "search.html#why-did-i-get-a-question-mark",
  homework: "courses.html#teaching-homework-and-grading",
  privacy: "faq.html#what-about-privacy",
  offline: "faq.html#does-it-work-offline",
  hugo: "embedding.html#put-a-figure-in-your-post",
  wordpress: "faq.html#can-i-embed-a-run-in-wordpress",
  "rename nodes": "faq.html#how-do-i-rename-the-nodes",
  "run one test": "testing.html#run-one-test",
  "add challenge": "content.html#challenges",
  "report bug": "faq.html#how-do-i-report-a-bug",
};

test("the search answers common questions within three results, in the page's language first", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("manual/?search=bivalent");
  const firstResults = async (query) => {
    await page.locator("#mdbook-searchresults a").first().waitFor();
    await page.getByRole("searchbox").fill(query);
    await page.locator("#mdbook-searchresults-header", { hasText: query }).waitFor();
    const links = await page.locator("#mdbook-searchresults a").evaluateAll((all) => all.map((link) => link.pathname + link.hash));
    return links.slice(0, 3).map((link) => link.replace("/manual/", ""));
  };

  const unanswered = [];
  for (const [query, answer] of Object.entries(ANSWERS)) {
    const results = await firstResults(query);
    if (!results.includes(answer)) unanswered.push({ query, results });
  }
  assert.deepEqual(unanswered, []);

  const names = ["paxos", "hugo", "gif"];
  for (const name of names) assert.doesNotMatch((await firstResults(name))[0], /^zh-Hans/, name);
  await page.goto(`${url}manual/zh-Hans/?search=bivalent`);
  for (const name of names) assert.match((await firstResults(name))[0], /^zh-Hans/, name);
});

test("the manual lists every lesson with its place, title and duration", () => {
  for (const [language, page] of [["en", "docs/protocols.md"], ["zh-Hans", "docs/zh-Hans/protocols.md"]]) {
    const rows = readdirSync(new URL("www/lessons/", repository)).map((name) => {
      const field = (key) => matches(read(`www/lessons/${name}/${language}.md`), new RegExp(`^${key}: (.+)`, "gm"))[0];
      return `| ${field("order")} | ${field("title")} | ${field("minutes")} | \`?lesson=${name}\` |`;
    });
    assert.deepEqual(matches(read(page), /^(\| \d+ \|.*\?lesson=.*)/gm).sort(), rows.sort());
  }
});

test("no heading's ID makes the scripts of mdBook take the browser for Node", () => {
  // An element's ID is also a global variable.
  assert.deepEqual(pages().filter((page) => read(page, site).includes('id="exports"')), []);
});

test("the sidebar has the language of its page", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("manual/search.html");
  const entries = (name) => page.getByRole("navigation", { name: "Table of contents" }).getByRole("link", { name, exact: true });
  await entries("Tutorial").waitFor();
  assert.equal(await entries("十分钟入门").count(), 0);
  await page.getByRole("link", { name: "中文", exact: true }).click();
  await page.waitForURL(`${url}manual/zh-Hans/search.html`);
  await entries("十分钟入门").waitFor();
  assert.equal(await entries("Tutorial").count(), 0);
});

test("the manual fits a phone and is accessible in both themes", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const [name, theme] of [["tutorial", "light"], ["links", "dark"]]) {
    const page = await open(`manual/${name}.html`, { viewport: phone, theme });
    await page.waitForLoadState();
    assert.equal(await page.locator(".content").evaluate((content) => content.scrollWidth - content.clientWidth), 0, name);
    await accessible(page);
  }
});

test("the tutorial's steps have the results that it promises", NOT_IN_DRAFT, async (t) => {
  const tutorial = read("docs/tutorial.md");
  const { open } = await chromium(t);
  const [challenge, faulty, faultyAgain, editor] = matches(tutorial, /Open `([^`]+)`/g);
  const still = { simple: true, reducedMotion: "reduce" };
  const press = (page, name) => page.getByRole("button", { name }).first().click();
  const write = async (page, source) => {
    await page.locator(".cm-content").click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(source);
    await until(async () => (await page.locator(".editor-text textarea").inputValue()) === source, "the text to change");
  };
  const dropCommit = async (address) => {
    const page = await opened(open, address, still);
    await click(page.locator('.stage [data-message="0-4"]'));
    await page.locator(".sentence.is-broken").waitFor();
    return page;
  };

  const blocked = await opened(open, challenge, still);
  await click(blocked.locator('.stage [data-message="1-1"]'));
  await blocked.locator(".sentence", { hasText: /p0 missed a vote, so it aborted/ }).waitFor();
  await press(blocked, "Try again");
  await blocked.locator(".sentence", { hasText: /Time stands still/ }).waitFor();
  await click(blocked.locator('.stage [data-process="0"] .body-of'), { force: true });
  await blocked.locator(".sentence.is-solved", { hasText: /blocks/ }).waitFor();

  const shared = await dropCommit(faulty);
  const [promised] = matches(tutorial, /^ {4}(#v1\S+)/gm);
  await press(shared, "Share");
  const field = dialog(shared).getByRole("textbox", { name: "Link" });
  await until(() => field.inputValue(), "the link");
  const link = await field.inputValue();
  assert.ok(unsealed(link).includes(`${promised}&`), link);

  await press(shared, "Add captions or a question");
  await press(shared, "Open in the editor");
  await shared.locator(".cm-content", { hasText: promised }).waitFor();
  const [linkLine] = matches(await shared.locator(".editor-text textarea").inputValue(), /(.*#v1.*)/g);
  const captions = matches(tutorial, /```yaml\n([^`]+)/g)[0].replace(/^ {3}/gm, "");
  assert.ok(tutorial.includes(`<!-- figure\n${promised}\n${captions}-->`));
  await write(shared, `${linkLine}\n${captions}`);
  await shared.locator(".figure-preview .what-if", { hasText: "What if Depot asks instead?" }).waitFor();
  await press(shared, "Share");
  await dialog(shared).getByRole("tab", { name: "Embed" }).click();
  await press(dialog(shared), "Files");
  const code = dialog(shared).getByRole("textbox", { name: "Embed code" });
  await until(async () => /player=.*Depot gives up.*agreement: violated/s.test(await code.inputValue()), "the figure's code");

  const restored = await dropCommit(faultyAgain);
  await press(restored, "Rules");
  await restored.getByRole("switch", { checked: false }).waitFor();
  await press(restored, "Replay with the rule");
  await restored.locator(".sentence", { hasText: /makes the difference here.* sends Query/s }).waitFor();
  await restored.locator(".card-play").click();
  await until(async () => (await runView(restored)).lanes.every(({ verdict }) => verdict === "holds"), "agreement and termination");

  const [program] = matches(tutorial, /```python\n([^`]+)/g);
  assert.ok(read("docs/zh-Hans/tutorial.md").includes(program));
  const waiting = program.replace("n - 1", "n");
  const page = await open(editor, { reducedMotion: "reduce" });
  for (const [source, result] of [[program, /Counterexample in/], [waiting, /No run .*breaks/], [waiting.replace("= 0", "= 1"), /Counterexample in/]]) {
    await write(page, source);
    await page.locator(".editor-status:not(.stale, .busy)", { hasText: result }).waitFor();
  }
});

test("errors, Help and Share link to their pages of the manual", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pacsos?n=3", { language: "zh-CN" });
  await page.locator('.toast a[href="manual/links.html"]').waitFor();
  const run = await opened(open, "#v1/paxos", { language: "zh-CN" });
  for (const [name, target] of [["帮助", "tutorial"], ["分享", "embedding"]]) {
    await useTool(run, name);
    if (target === "embedding") await dialog(run).getByRole("tab", { name: "嵌入" }).click();
    await dialog(run).locator(`a[href="manual/zh-Hans/${target}.html"]`).waitFor();
    await closed(run);
  }
});
