// "Which fix works?" in the light player.

import assert from "node:assert/strict";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { command } from "./support/command.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium } from "./support/support.mjs";

const BLOCK = `title: A stale value
run: counterexample
end: The old price stays.
what if: Delete first
  delete_first: on
what if: Hand out leases
  leases: on
  end: The cache refuses the old price.
program:
${readFileSync(new URL("../figures/cache.py", import.meta.url), "utf8")}`;

test("a fix shows its result and its code, keeps its mark, and leads back to the failure", async (t) => {
  const folder = scratchFolder();
  writeFileSync(join(folder, "case.md"), `\`\`\`bivalent\n${BLOCK}\`\`\`\n`);
  command("markdown", join(folder, "case.md"), "--out", join(folder, "out"));
  const root = join(folder, "out", "figures");
  writeFileSync(join(root, "favicon.ico"), "");
  const { open } = await chromium(t, { root });
  const [player] = globSync("*.html", { cwd: root }).sort();
  const page = await open(player, { viewport: { width: 700, height: 640 }, reducedMotion: "reduce" });
  const press = (name) => page.getByRole("button", { name }).click();
  const shown = (cell) => page.locator(`.${cell} > .shown`).innerText();
  const marks = () => page.locator(":not(.others) > .what-if").evaluateAll((all) => all.map((it) => it.querySelector("svg")?.ariaLabel ?? null));

  await page.getByRole("heading", { name: "Which fix works?" }).waitFor();
  assert.match(await shown("verdicts"), /^Violated: The cache agrees with the database$/);
  assert.deepEqual(await marks(), [null, null]);

  await press("Delete first");
  assert.match(await shown("results"), /^It still fails\./);
  assert.match(await shown("verdicts"), /^Violated/);

  await press("Hand out leases");
  assert.match(await shown("results"), /^No run breaks it with 4 processes, if no message is lost or duplicated and nothing crashes\.[^]*when this figure was made/);
  assert.match(await shown("captions"), /The cache refuses the old price\./);
  assert.deepEqual(await marks(), ["violated", "holds"]);
  await accessible(page);

  await press("Code");
  assert.deepEqual(await page.locator(".code mark").allTextContents(), ["    if leases and number != lease:", '        ignore("old lease")']);
  assert.equal(await page.getByText("# A reader fills the cache").count(), 0);
  await page.locator(".fold").first().click();
  await page.getByText("# A reader fills the cache").waitFor();
  await accessible(page);

  await press("Run");
  await press("Hand out leases");
  assert.match(await shown("captions"), /The old price stays\./);
  assert.equal(await page.locator(".results > .shown").count(), 0);
  assert.deepEqual(await marks(), ["violated", "holds"]);
});
