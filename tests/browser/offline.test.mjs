// A new version of the page, and what is kept of it where.

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium, dist, ready, until } from "./support/support.mjs";

const kept = (page) => page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
const version = (page) => page.evaluate(() => globalThis.bivalentPage.version);
const shown = (page) => page.locator('[data-process="0"]').waitFor();

/** Puts a new version in the place of the old one: another script under another name. */
function publish(folder) {
  const path = (name) => join(folder, name);
  const integrity = (name) => `sha256-${hash("sha256", readFileSync(path(name)), "base64")}`;
  const change = (name, changes) => {
    const text = changes.reduce((text, [from, to]) => text.replaceAll(from, to), readFileSync(path(name), "utf8"));
    writeFileSync(path(name), text);
  };
  const old = readdirSync(folder).find((name) => /^page-boot-.*\.js$/.test(name));
  const script = "page-boot-00000000.js";
  const was = [integrity(old), integrity("index.html")];
  const oldVersion = /version:"([0-9a-f]{12})"/.exec(readFileSync(path("sw.js"), "utf8"))[1];
  const newVersion = "0".repeat(12);
  change(old, [[oldVersion, newVersion]]);
  renameSync(path(old), path(script));
  change("index.html", [[old, script], [was[0], integrity(script)]]);
  change("sw.js", [[oldVersion, newVersion], [old, script], [was[0], integrity(script)], [was[1], integrity("index.html")]]);
  return newVersion;
}

test("a new version announces itself, waits, and never mixes with the old one", async (t) => {
  const folder = scratchFolder();
  cpSync(dist, folder, { recursive: true });
  const { open } = await chromium(t, { root: folder, server: { revalidate: true } });
  const page = await open("#v1/paxos?n=3&at=5", { serviceWorkers: "allow" });
  await shown(page);
  await kept(page);
  await page.reload();
  await shown(page);
  const old = await version(page);
  const fresh = publish(folder);

  // A visit finds it; the page that is open stays what it was, also when it is loaded again, and whatever
  // it opens.
  await page.evaluate(() => navigator.serviceWorker.ready.then((found) => found.update()));
  await page.locator(".update").waitFor();
  await page.reload();
  await shown(page);
  assert.equal(await version(page), old);
  await page.evaluate(() => { location.hash = "#v1/pbft"; });
  await page.locator('[data-process="4"]').waitFor();
  await page.locator(".update").waitFor();

  await page.locator(".update button").click();
  await until(async () => (await version(page).catch(() => old)) === fresh, "the new version");
  await ready(page);
  await shown(page);
  assert.equal(await page.locator(".update").count(), 0);
  const caches = await page.evaluate(() => globalThis.caches.keys());
  assert.deepEqual(caches.map((name) => name.split(" ")[1]), [fresh], "nothing of the old version stays");
});

test("who has not installed anything gets the new version with the next visit", async (t) => {
  const folder = scratchFolder();
  cpSync(dist, folder, { recursive: true });
  const { open } = await chromium(t, { root: folder, server: { revalidate: true } });
  const page = await open("#v1/paxos?n=3&at=5");
  await shown(page);
  const fresh = publish(folder);
  await page.reload();
  await shown(page);
  assert.equal(await version(page), fresh);
});

test("copies of the page on one origin leave each other alone", async (t) => {
  // A folder with the page twice, as hosts have it that publish several projects of one owner.
  const folder = scratchFolder();
  for (const copy of ["stable", "preview"]) cpSync(dist, join(folder, copy), { recursive: true });
  publish(join(folder, "preview"));
  const { open, url } = await chromium(t, { root: folder });
  const page = await open("stable/#v1/paxos", { serviceWorkers: "allow" });
  for (const copy of ["stable", "preview", "stable"]) {
    await page.goto(`${url}${copy}/#v1/paxos`);
    await shown(page);
    await kept(page);
  }
  await page.context().setOffline(true);
  for (const copy of ["stable", "preview"]) {
    await page.goto(`${url}${copy}/#v1/raft`);
    await shown(page);
  }
  page.faults.length = 0;
});

test("in somebody else's page nothing is kept", async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const page = await open("#v1/paxos", { serviceWorkers: "allow" });
  await ready(page);
  await page.evaluate(() =>
    navigator.serviceWorker.ready.then((registration) => registration.unregister()),
  );
  await page.route("**/host.html", (route) =>
    route.fulfill({ contentType: "text/html", body: `<iframe src="${url}#v1/paxos"></iframe>` }),
  );
  await page.goto(`${url}host.html`);
  await page.frameLocator("iframe").locator('[data-process="0"]').waitFor();
  const found = await page.evaluate(() => navigator.serviceWorker.getRegistrations());
  assert.equal(found.length, 0);
});
