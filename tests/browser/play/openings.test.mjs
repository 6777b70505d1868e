// Opens every challenge and lesson in the build of `make play`. Its debug assertions catch what a release build hides,
// such as two elements with one key. `make test-more` runs this file.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { servePlay } from "../../../tools/play/play-server.mjs";
import { LESSONS, beat, beats, idle } from "../support/lesson.mjs";
import { chromium, dist, ready } from "../support/support.mjs";

const sources = new URL("../../../src/", import.meta.url);

/** Returns the name and the English task of every challenge. */
function challenges() {
  const files = globSync("**/*challenges.toml", { cwd: sources }).sort();
  const tables = files.flatMap((file) => readFileSync(new URL(file, sources), "utf8").split("[[challenge]]").slice(1));
  return tables.map((table) => ({ name: /^name = "(.*)"/m.exec(table)[1], title: /^title\.en = "(.*)"/m.exec(table)[1] }));
}

test("every challenge and the first part of every lesson open", async (t) => {
  const { open } = await chromium(t, { running: await servePlay({ root: dist, built: tmpdir() }) });
  const page = await open("", { simple: true, reducedMotion: "reduce" });
  await ready(page);

  // The page follows the address without a reload, which would take seconds.
  const visit = async (address, shown) => {
    await page.evaluate((address) => {
      history.pushState([history.state[0] + 2, true], "", address);
      dispatchEvent(new PopStateEvent("popstate"));
    }, address);
    await shown.or(page.locator("#failure:visible")).first().waitFor();
    assert.deepEqual(page.faults, [], address);
    await idle(page);
  };

  // Some challenges have no address but that of a lesson's part.
  const partsOf = (lesson) => beats(lesson).map(({ name, challenge }) => [challenge, `?lesson=${lesson}&beat=${name}`]);
  const parts = new Map(LESSONS.flatMap(partsOf));

  const all = challenges();
  assert.ok(all.length >= 55, `only ${all.length} challenges were found`);
  for (const { name, title } of all) {
    await visit(parts.get(name) ?? `?exercise=${name}`, page.getByRole("heading", { name: title }));
  }

  for (const lesson of LESSONS) {
    const [{ title }] = beats(lesson);
    await visit(`?lesson=${lesson}`, page.locator(".lesson-beat h1", { hasText: title }));
    await beat(page, title);
  }
});
