// What programs that preview links find: a page with a picture for every scenario and lesson.

import assert from "node:assert/strict";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { sharedText } from "./support/sharing.mjs";
import { NOT_IN_DRAFT, chromium, dist, until } from "./support/support.mjs";

const folder = join(dist, "previews");
/** The mean size of a preview, with both pages and its share of the cards, in bytes. */
const MAX_BYTES = 12_000;

test("every scenario and every lesson has a page with title, description and picture in both languages", NOT_IN_DRAFT, () => {
  const names = readdirSync(folder);
  const pictures = names.filter((name) => name.endsWith(".en.html")).map((name) => name.replace(".en.html", ""));
  const lessons = readdirSync(new URL("../../www/lessons", import.meta.url));
  for (const lesson of lessons) assert.ok(pictures.includes(`lesson-${lesson}`), lesson);
  assert.ok(pictures.length > 40, `${pictures.length} pictures`);
  for (const name of pictures) {
    for (const language of ["en", "zh-Hans"]) {
      const page = readFileSync(join(folder, `${name}.${language}.html`), "utf8");
      const meta = (property) => new RegExp(`property="og:${property}" content="([^"]+)"`).exec(page)?.[1];
      const image = meta("image").split("/").at(-1);
      const png = readFileSync(join(folder, image));
      const size = [png.readUInt32BE(16), png.readUInt32BE(20)];
      assert.ok(meta("title"), `${name}: a title`);
      assert.ok(meta("description"), `${name}: a description`);
      assert.equal(image.endsWith(".zh-Hans.png"), language === "zh-Hans", name);
      assert.deepEqual([meta("image:width"), meta("image:height")].map(Number), size, name);
    }
  }
  const bytes = names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  assert.ok(bytes < MAX_BYTES * pictures.length, `${bytes} bytes in ${pictures.length} previews`);
});

test("each scenario's page says what the gallery says, and leads to that scenario", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const language of ["en", "zh-Hans"]) {
    const page = await open(`?lang=${language}`);
    await page.locator('[data-process="0"]').waitFor();
    const { gallery } = await page.evaluate(() => globalThis.bivalent.command("list"));
    const plain = (html) => html.replace(/&amp;/g, "&").replace(/&lt;/g, "<").replace(/&quot;/g, '"').replace(/&gt;/g, ">");
    for (const { name, scenarios } of [...gallery.protocols, gallery.histories]) {
      for (const { name: scenario, link, title, about } of scenarios) {
        const html = readFileSync(join(folder, `${name}-${scenario}.${language}.html`), "utf8");
        const meta = (property) => plain(new RegExp(`property="og:${property}" content="([^"]+)"`).exec(html)[1]);
        assert.deepEqual([meta("title"), meta("description")], [title, about]);
        assert.equal(meta("image").split("/").at(-1).split(".")[0], name, "it shows its algorithm's card");
        assert.equal(plain(/<a href="([^"]+)"/.exec(html)[1]), `../?lang=${language}${link}`);
      }
    }
    await page.release();
  }
});

test("a challenge's link passes through its algorithm's page, and a tracking parameter changes nothing", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("previews/commit.en.html?exercise=commit-abort");
  await until(() => page.url().startsWith(`${url}?exercise=commit-abort`), "the challenge");
  await page.goto(`${url}previews/paxos-duel.en.html?utm_source=chat`);
  await until(() => page.url().includes("name=duel"), "the scenario");
});

test("nobody who opens the playground is made to fetch them", () => {
  assert.doesNotMatch(readFileSync(join(dist, "sw.js"), "utf8"), /previews\//);
});

test("such a page opens the playground, and the share sheet leads to it", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("previews/paxos-duel.zh-Hans.html");
  await page.locator("h1", { hasText: "提案者对决" }).waitFor();
  await until(() => !page.url().includes("previews"), "the playground");
  await page.locator('[data-process="0"]').waitFor();
  assert.match(page.url(), /name=duel/);
  const scenario = new URL(page.url()).hash;
  await page.goto(`${url}previews/lesson-clocks.en.html`);
  await page.locator(".lesson-beat h1").waitFor();
  assert.ok((await sharedText(page)).startsWith(`${url}previews/lesson-clocks.en.html?lesson=clocks`));
  const sharing = await open(`?lang=en${scenario}`);
  await sharing.locator('[data-process="0"]').waitFor();
  await sharing.evaluate(() => bivalent.command({ intervene: { act: "crash.1" } }));
  const shared = await sharedText(sharing);
  assert.match(shared, /crash\.1/);
  assert.ok(shared.startsWith(`${url}previews/paxos.en.html`), shared);
  await page.goto(shared);
  await until(() => page.url() === url + new URL(shared).hash, "the same link");
  await page.goto(shared.slice(0, shared.indexOf("#")));
  await page.locator(".toast", { hasText: "link is incomplete" }).waitFor();
});
