// Figures of runs, the steps that embeds and files include, and links that open as stories.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { append, editorText, paste, says, type } from "./support/editor.mjs";
import { useTool } from "./support/frame.mjs";
import { click } from "./support/hand.mjs";
import { chooseTab } from "./support/navigation.mjs";
import { closeShare, download, editFigure, openShare, sharedText } from "./support/sharing.mjs";
import { TWO_VALUES, fragment, handle, opened, outcomeReached, runView, stepIs } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, unsealed, until } from "./support/support.mjs";
import { weblog } from "./support/weblog.mjs";

/** Opens step 2 of a built-in scenario. Returns the page and the scenario's length. */
async function atStepTwo(t) {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?name=two-proposers", { reducedMotion: "reduce" });
  const { script } = await page.evaluate(() => bivalent.seek(2).then(() => bivalent.view()));
  assert.ok(script.length > 2);
  await stepIs(page, 2);
  return { page, length: script.length };
}

test("a figure has the whole scenario, unless its author types less", async (t) => {
  const { page, length } = await atStepTwo(t);
  await editFigure(page);
  const endsAt = (last) => page.locator(`.figure-preview [type=range][max="${last}"]`).waitFor();
  await endsAt(length);
  await append(page, "to: 5");
  await endsAt(5);
  await page.goBack();
  await stepIs(page, 2);
});

test("a file has the whole scenario, unless its author chooses less", NOT_IN_DRAFT, async (t) => {
  const { page, length } = await atStepTwo(t);
  const share = await openShare(page, "Data", "JSON");
  const exportedStep = async (step) => {
    await share.getByText(`step${step}.bivalent.json`).waitFor();
    return JSON.parse((await download(page)).bytes.toString()).step;
  };
  assert.equal(await exportedStep(length), length);
  await share.getByRole("button", { name: "Only to step 2" }).click();
  assert.equal(await exportedStep(2), 2);
});

test("a run, a history and an overlay have embed code, and a local address starts at the files", async (t) => {
  const { open } = await chromium(t);
  for (const link of ["#v1/commit?n=3&at=6", "#v1/history?ops=0.w1.0-4;1.r0.6-9", "#v1/pastry?nodes=64&seed=7&do=route.3.9f2c"]) {
    const page = await open(link, { reducedMotion: "reduce" });
    const share = await openShare(page);
    await share.getByText("no one else can open a link or an iframe").waitFor();
    await share.locator(".share-poster img").waitFor();
    assert.match(await sharedText(page, "Embed"), /<script src="\/figures\/embed\.js"/);
    assert.match(await sharedText(page, "Embed", "Any web page"), new RegExp(`^<iframe src=".*${link.split("?")[0]}`));
    await page.release();
  }
});

test("a lesson is shared as itself, and so is an exercise until the reader acts", async (t) => {
  const { open } = await chromium(t);
  for (const address of ["?lesson=paxos&beat=majority", "?exercise=one-late-message"]) {
    const page = await open(address, { reducedMotion: "reduce" });
    await page.locator(".card-picture").first().waitFor();
    assert.ok((await sharedText(page)).endsWith(address));
    const frame = await sharedText(page, "Embed", "Any web page");
    assert.match(frame, address.includes("lesson") ? /\/\?lesson=paxos&amp;beat=majority&amp;lang=en"/ : /embed\.html.*&amp;ask=/);
    await (await openShare(page, "Embed", "Files")).locator(".warning", { hasText: "Files cannot" }).waitFor();
    await closeShare(page);

    await page.evaluate(() => bivalent.command({ intervene: { act: "crash.1" } }));
    const omitsMoves = (await openShare(page)).getByLabel("without my moves");
    assert.equal(await omitsMoves.isChecked(), address.includes("lesson"));
    await omitsMoves.uncheck();
    assert.match(await sharedText(page), /#v1\/.*crash\.1/);
    await omitsMoves.check();
    assert.ok((await sharedText(page)).endsWith(address));
    await page.release();
  }
});

test("the figure of a win has the screen's heading and conclusion, and so has its link", async (t) => {
  const { open } = await chromium(t);
  const options = { reducedMotion: "reduce", simple: true };
  const letters = (text) => text.replace(/<[^>]*>|&#?\w+;|\W/g, "");
  for (const address of ["?lesson=log&beat=behind", "?exercise=history-stale-read"]) {
    const page = await open(address, options);
    await page.locator(".card-picture").first().waitFor();
    const heading = await page.locator("main h1").textContent();
    const { headline } = await page.evaluate(async () => {
      const { view, lab } = await bivalent.command("solve");
      return (view ?? lab).challenge.verdict;
    });

    await (await openShare(page, "Picture", "SVG")).locator("img").waitFor();
    const poster = letters((await download(page)).bytes.toString());
    for (const text of [heading, headline]) assert.ok(poster.includes(letters(text)), text);

    await (await openShare(page)).getByLabel("without my moves").uncheck();
    const { search, hash } = new URL(await sharedText(page));
    const reader = await open(search + hash, options);
    await reader.locator(".story :is(.sentence, .screen-about)", { hasText: headline }).waitFor();
    assert.equal(letters(await reader.locator(".story h1").textContent()), letters(heading));
  }
});

test("a figure has the workbench's views, the typed title and the remembered folder", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/commit?n=3&at=6", { reducedMotion: "reduce" });
  await page.getByRole("tab", { name: "Network" }).click();
  const share = await openShare(page);
  await share.getByLabel("Title").fill("All <vote> yes");
  assert.match(await sharedText(page), /fig-title=All%20%3Cvote%3E%20yes/);

  await openShare(page, "Embed", "Files");
  await share.getByLabel("Address of the folder").fill("/blog/figures");
  assert.match(await sharedText(page, "Embed"), /fig-view=[a-z,]*stage.* label="All &#60;vote&#62; yes".* player="\/blog\/figures\/commit-/);
  await closeShare(page);
  await openShare(page, "Embed", "Files");
  assert.equal(await share.getByLabel("Address of the folder").inputValue(), "/blog/figures");
});

test("a pasted link opens as in the address bar, and a damaged one shows no other program", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/commit?n=3&at=6", { reducedMotion: "reduce" });
  await paste(page.locator("body"), "https://bivalent.example/#v1/commit?n=3&do=3:crash.0&at=3");
  await page.locator(".story h1", { hasText: "coordinator p0 crashes" }).waitFor();

  const damaged = "#v1/write?text=K04tLE3NS051yUxML0rM5VIIzsgv";
  await paste(page.locator("body"), `https://bivalent.example/${damaged}`);
  await says(page, "Ask for the link again");
  assert.equal(await editorText(page), "");
  await page.reload();
  await says(page, "Ask for the link again");
  assert.equal(await fragment(page), damaged);
});

/** Unpacks the files that the directory of an uncompressed ZIP archive lists. */
function unzip(zip, folder) {
  for (let entry = zip.readUInt32LE(zip.length - 6); entry < zip.length - 22; entry += 46 + zip.readUInt16LE(entry + 28)) {
    const name = zip.toString("ascii", entry + 46, entry + 46 + zip.readUInt16LE(entry + 28));
    const start = zip.readUInt32LE(entry + 42) + 30 + name.length;
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), zip.subarray(start, start + zip.readUInt32LE(entry + 24)));
  }
}

test("an edited figure plays its recorded what-if on another site without the engine", NOT_IN_DRAFT, async (t) => {
  const { open, home, asked, folder } = await weblog(t);
  writeFileSync(join(folder, "blank.html"), '<link rel="icon" href="icon.svg">');
  const page = await open("blank.html", { reducedMotion: "reduce" });
  await page.goto(`${home.url}#v1/commit?n=3&at=6`);
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  await editFigure(page);
  await says(page, "up to step 6");
  const [link] = (await editorText(page)).split("\n");
  await type(page, link);
  await append(page, '\ntitle: "<b> {{ Commit }}\nnames: Ann, 北京\ntheme: dark\nwidth: 480\n2: <i>Both vote\n');
  await page.locator(".figure-preview:not(.stale) .picture", { hasText: "北京" }).waitFor();
  await page.locator(".figure-preview").getByRole("slider").fill("2");
  await page.locator(".figure-preview .shown", { hasText: "<i>Both vote" }).waitFor();
  await press("What-if");
  await stepIs(page, 2);
  await page.evaluate(() => bivalent.command({ intervene: { act: "crash.0" } }));
  await press("Done");
  await page.locator(".figure-preview:not(.stale)").getByRole("button", { name: "What if Ann crashes?" }).waitFor();
  assert.match(await sharedText(page, "Embed", "Markdown"), /^title: "<b> \{\{ Commit }}$[^]*^what if: What if Ann crashes\?\n {2}after: /m);
  await (await openShare(page, "Embed", "Files")).getByLabel("Address of the folder").fill("./figures/");
  const code = await sharedText(page, "Embed");
  unzip((await download(page)).bytes, folder);
  assert.doesNotMatch(code, /<b>|\{\{/);
  writeFileSync(join(folder, "article.html"), `<!doctype html><meta charset="utf-8"><link rel="icon" href="icon.svg">${code}`);
  await page.close();

  const plain = await open("article.html", { scripts: false, viewport: { width: 390, height: 844 } });
  assert.equal((await plain.locator("img").boundingBox()).width, 390 - 16);

  asked.length = 0;
  const article = await open("article.html", { reducedMotion: "reduce" });
  const player = article.frameLocator(".plays .player");
  await player.locator(".dark h1", { hasText: '"<b> {{ Commit }}' }).waitFor();
  const box = await article.locator("bivalent-run").boundingBox();
  assert.equal(box.width, 480);
  await player.getByRole("button", { name: "What if Ann crashes?" }).click();
  await player.locator(".endings.shown").waitFor();
  assert.deepEqual(await player.locator(".endings.shown .chip").evaluateAll((all) => all.map((it) => it.className)), ["chip holds", "chip impossible"]);
  assert.deepEqual(asked, []);
  // The site has no copy of Bivalent, which the browser reports.
  await assert.rejects(article.evaluate(() => document.querySelector("bivalent-run").start()), /no copy of Bivalent/);
  article.faults = article.faults.filter((fault) => !fault.includes("404"));
});

test("the editor repeats the warnings of a figure's what-ifs", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/commit?n=3&at=6&fig-if=Lost/2/do=drop.0-9", { reducedMotion: "reduce" });
  await editFigure(page);
  await page.locator(".own-message-warning", { hasText: "In “Lost”: Step 3 was not possible" }).waitFor();
});

test("a link with captions opens as a story at its step, and the workbench is one click away", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/commit?n=3&name=all-yes&at=4&notes=2:%3Cb%3EVotes;6:Done", { reducedMotion: "reduce" });
  const story = page.locator(".story", { hasText: "<b>Votes" });
  await story.waitFor();
  await chooseTab(page, "Workbench");
  await stepIs(page, 4);
  await page.goBack();
  await story.waitFor();
  await page.getByRole("button", { name: "What if the coordinator crashes?" }).click();
  await page.locator(".endings", { hasText: "neither commit nor abort" }).waitFor();
  await page.reload();
  await story.waitFor();
  await chooseTab(page, "Workbench");
  await page.reload();
  await stepIs(page, 4);
});

test("a played run is shared as a story that fits a phone, and its sender's reload is none", async (t) => {
  const { open } = await chromium(t);
  const options = { reducedMotion: "reduce", viewport: { width: 390, height: 664 } };
  const sender = await open("#v1/commit?n=3&name=opening", { ...options, simple: true });
  await sender.getByRole("button", { name: "Crash the coordinator" }).click();
  await outcomeReached(sender);
  const { link } = await runView(sender);
  await until(async () => (await fragment(sender)) === link, "the address");
  await sender.reload();
  await sender.locator(".screen:not(.story) .sentence.is-stuck").waitFor();
  assert.equal(unsealed(new URL(await sharedText(sender)).hash).replace("&fig-view=diagram", ""), link);
  const address = await sharedText(sender, "Link", "As on screen");

  const { hash } = new URL(address);
  assert.equal(unsealed(hash).replace("&fig-view=stage,diagram", ""), link);
  assert.equal(new URL(address).search, "?begin");
  const reader = await open(hash, { ...options, simple: true });
  await reader.locator(".story h1", { hasText: /coordinator p0 crashes, and .* blocked/ }).waitFor();
  const { y, height } = await reader.locator(".sentence.is-stuck").boundingBox();
  assert.ok(y + height <= options.viewport.height);
  await reader.locator(".story-picture > .diagram").waitFor();
  await reader.getByRole("tab", { name: "Network" }).click();
  await reader.locator(".stage").waitFor();
});

test("on a phone, a tall diagram opens with its result in view, and follows the run", async (t) => {
  const { open } = await chromium(t);
  const options = { reducedMotion: "reduce", simple: true, viewport: { width: 390, height: 664 } };
  const page = await open("#v1/commit?n=3&bug=impatient&do=5:drop.0-4&at=8", options);
  const isUncovered = (item) =>
    item.evaluate((element) => {
      const { top, bottom } = element.getBoundingClientRect();
      const edge = (selector) => document.querySelector(selector).getBoundingClientRect().top;
      return edge(".story") <= top && bottom <= edge(".card-foot");
    });

  const word = (text) => page.locator(".story-picture > svg").getByText(text, { exact: true }).first();
  await until(() => isUncovered(word("aborts")), "the result");

  for (const [step, text] of [[0, "p0"], [7, "Commit"], [8, "aborts"]]) {
    await page.evaluate((to) => globalThis.bivalent.seek(to), step);
    await until(() => isUncovered(word(text)), `"${text}" at step ${step}`);
  }
});

test("an opening is shared with its headline and pictures, and opens on the card with the diagram too", async (t) => {
  const { open } = await chromium(t);
  const options = { reducedMotion: "reduce", simple: true };
  const sender = await opened(open, "#v1/pbft?name=opening&at=29", options);
  const { link, screen } = await runView(sender);
  assert.equal(unsealed(new URL(await sharedText(sender)).hash), link);
  assert.match(await sharedText(sender, "Embed", "Files"), /fig-view=phases/);
  await sender.locator(".share-terms", { hasText: "Readers can watch the run." }).waitFor();
  await until(async () => (await sender.getByLabel("Title").inputValue()) === screen.promise, "the headline");

  assert.match(await sharedText(sender, "Embed", "As on screen"), /fig-view=stage,phases/);
  const reader = await open(new URL(await sharedText(sender, "Link", "Sequence diagram")).hash, options);
  await reader.locator(".story h1", { hasText: screen.promise }).waitFor();
  await reader.locator(".card-picture:only-child .story-picture > svg").waitFor();
});

test("a story shows its struck clause, and Share sends the failure during the replay with the rule", async (t) => {
  const { open } = await chromium(t);
  const page = await open(TWO_VALUES, { reducedMotion: "reduce", simple: true });
  await page.locator(".story .off-rule del", { hasText: "If they report votes" }).waitFor();
  await page.getByRole("button", { name: "Replay with the rule" }).click();
  await page.locator(".sentence", { hasText: "makes the difference" }).waitFor();

  assert.match(await sharedText(page), /bug=ignore-votes.*&at=16&.*fig-view=diagram/);
  await page.locator(".share-notice", { hasText: "fails without the rule" }).waitFor();
  assert.equal((await runView(page)).off_rule, null);
});

test("the code of a figure holds only what it shows, and says if that is a program", async (t) => {
  const { open } = await chromium(t);
  const text = encodeURIComponent("sequenceDiagram\nWeb->>Auth: login\nAuth->>Hush: hush\n%% hush");
  const page = await open(`?lang=en&tab=play#v1/diagram?text=${text}&at=2`);
  const sourceIn = (code) => inflateRawSync(Buffer.from(/text=([\w-]+)/.exec(code)[1], "base64url")).toString();

  for (const place of ["Any web page", "Markdown", "Files"]) {
    const code = await sharedText(page, "Embed", place);
    assert.match(code, /\?begin&.*\.end/);
    assert.match(sourceIn(code), /login/);
    assert.doesNotMatch(code + sourceIn(code), /hush/i, place);
  }
  assert.equal(await page.getByText("contains the whole program").count(), 0);
  assert.match(sourceIn(await sharedText(page)), /%% hush/, "the link to the run keeps its source");

  const code = deflateRawSync("def on_start():\n    pass\n").toString("base64url");
  const program = await open(`?lang=en&tab=play#v1/own?n=2&code=${code}`);
  await (await openShare(program, "Embed")).getByText("contains the whole program").waitFor();
});

test("a move in an iframe of the app adds nothing to the post's history", async (t) => {
  const { open, home, folder } = await weblog(t);
  const iframe = `<iframe src="${home.url}#v1/paxos?n=3&do=crash.2&at=3&fig-view=stage" width="700" height="760"></iframe>`;
  writeFileSync(join(folder, "framed.html"), `<link rel="icon" href="icon.svg">${iframe}`);
  const page = await open("framed.html", { reducedMotion: "reduce" });
  const app = page.frameLocator("iframe");
  const entries = await page.evaluate(() => history.length);
  await click(handle(app, 1));
  await app.locator(".screen:not(.story)").waitFor();
  await openShare(app);
  assert.equal(await page.evaluate(() => history.length), entries);
});

test("a story ends at its link's step, and plays on to its forecast", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/commit?n=3&do=crash.0&at=1", { simple: true });
  await page.locator(".story-forecast", { hasText: "If the run goes on, p1 and p2 are blocked." }).waitFor();
  assert.equal((await runView(page)).step, 1);
  await page.getByRole("button", { name: "Play on" }).click();
  await page.locator(".screen:not(.story) .sentence.is-stuck").waitFor();
  await page.goBack();
  await page.locator(".story-forecast").waitFor();
});

test("a link that is shared while an action still plays ends at its outcome", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?name=opening&at=31", { simple: true });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByRole("button", { name: "Share" }).click();
  const address = page.locator(".link-field").last();
  await address.waitFor();
  const { outcome } = await runView(page);
  assert.match(await until(() => address.inputValue(), "the link"), new RegExp(`^[^?]*\\?begin#v1/.*&at=${outcome.step}&`));
});

test("a prepared run that is still playing is shared to its end", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?name=two-proposers", { simple: true });
  await page.locator(".card-play").waitFor();
  const { script } = await page.evaluate(() => bivalent.play().then(() => bivalent.view()));
  assert.match(await sharedText(page), new RegExp(`&at=${script.length}\\b`));
});

test("Share says that it has gone to the end, and closing it returns to the step that was shown", async (t) => {
  const { open } = await chromium(t);
  for (const [link, plays] of [
    ["#v1/paxos?proposers=1&backoff=on&name=opening&at=2", true],
    ["?tab=play#v1/paxos?name=two-proposers&at=2", true],
    ["#v1/raft?name=opening&do=32:crash.3&at=80", false],
  ]) {
    const page = await opened(open, link, { simple: true, reducedMotion: "reduce" });
    await page.evaluate(() => bivalent.seek(2));
    // One task starts playback and opens the dialog, so the run cannot end between them.
    await page.evaluate((plays) => {
      if (plays) document.body.dispatchEvent(new KeyboardEvent("keydown", { key: " ", bubbles: true }));
      document.querySelector("#app .top-share").click();
    }, plays);

    await page.locator("dialog .share").waitFor();
    const end = Number(/&at=(\d+)/.exec(await sharedText(page))[1]);
    if (plays) await page.locator("dialog", { hasText: "It opens at the end of this run." }).waitFor();
    await closeShare(page);
    const { step } = await runView(page);
    assert.ok(step >= 2 && step < end / 2, `${link}: step ${step} of ${end}`);
    await page.release();
  }
});

test("opening Share is no pause, so a second Share gives the same link", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?proposers=1&backoff=on&name=opening&at=16", { simple: true });
  await page.getByRole("button", { name: "Crash the proposer" }).click();
  const first = await sharedText(page);
  await closeShare(page);
  assert.equal(await sharedText(page), first);
});

test("on a phone, a tall diagram keeps its names and verdicts in view, and its reader's own run reloads on the card", async (t) => {
  const { open } = await chromium(t);
  const link = "#v1/paxos?proposers=1&backoff=on&name=opening&do=3:crash.0;crash.2;crash.3&at=19&fig-view=diagram";
  const page = await open(link, { simple: true, reducedMotion: "reduce", viewport: { width: 390, height: 560 } });
  await until(() => page.evaluate(() => document.querySelector(".story")?.scrollTop > 100), "the last step");
  const [story, head, names] = await Promise.all([".story", ".card-head", ".pinned-names"].map((part) => page.locator(part).boundingBox()));
  assert.ok(Math.abs(head.y - story.y) < 2 && Math.abs(names.y - head.y - head.height) < 2, JSON.stringify({ story, head, names }));

  await page.getByRole("button", { name: "Restart p0" }).click();
  await until(() => page.url().includes("recover.0"), "the address of the reader's run");
  await page.reload();
  await page.locator(".screen:not(.story) .card").waitFor();
});

test("the sentence of a story with two pictures covers no part of the network", async (t) => {
  const { open } = await chromium(t);
  const link = "#v1/pbft?n=6&clients=2&name=opening&do=turn.0.equivocate;turn.0-1.collude";
  for (const [width, height, pictures] of [[390, 664, 1], [1280, 720, 2]]) {
    const page = await open(link, { reducedMotion: "reduce", viewport: { width, height }, simple: true });
    await page.locator(".story .sentence.is-broken").waitFor();
    // A phone opens the chart, which proves the result.
    if (pictures === 1) await page.getByRole("tab", { name: "Network" }).click();
    await page.locator(".stage").waitFor();
    assert.equal(await page.locator(".card-picture:visible").count(), pictures);
    const [network, foot] = await Promise.all([".stage", ".card-foot"].map((part) => page.locator(part).boundingBox()));
    assert.ok(network.y + network.height <= foot.y);
  }
});

test("a link from the address bar opens with the pictures of free play", async (t) => {
  const { open } = await chromium(t);
  const link = "#v1/pbft?name=opening&do=2:crash.0;26:ask.4.put-a.7&at=99";
  const page = await open(link, { reducedMotion: "reduce", viewport: { width: 1440, height: 790 }, simple: true });
  await page.locator(".story .stage").waitFor();
  const pictures = await page.locator(".card-picture").all();
  assert.equal(pictures.length, 2);
  const foot = await page.locator(".card-foot").boundingBox();
  for (const picture of pictures) {
    const { y, height } = await picture.boundingBox();
    assert.ok(y + height <= foot.y + 1, "the sentence covers no picture");
  }
});

test("steps that are played while recording a what-if do not extend the original", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/commit?n=3&do=5:drop.0-3;crash.0&at=8", { reducedMotion: "reduce" });
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  await editFigure(page);
  await press("What-if");
  await page.locator(".recording").waitFor();
  for (const to of [13, 2]) await page.evaluate((target) => bivalent.seek(target), to);
  await page.evaluate(() => bivalent.command({ intervene: { act: "crash.0" } }));
  await press("Done");
  await page.locator(".figure-preview").getByRole("button", { name: "What if p0 crashes?" }).waitFor();
  assert.match(await editorText(page), /#v1\/.*&at=8\b/);
});

test("the story of a history plays its operations", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/history?ops=0.w1.0-4;1.r0.6-9&notes=1:Written;2:Missed");
  const current = (hasText) => page.locator(".story .sentence", { hasText }).waitFor();
  await page.locator(".track-stop", { hasText: "a" }).click();
  await current("Written");
  await page.locator(".card-play").click();
  await current("Missed");
});

test("a typed Paxos table gets an error at its entry, and then says what can be chosen", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?at=1", { panels: "" });
  await useTool(page, "Open a file");
  const submit = async (value) => {
    await page.getByLabel("Or type").fill(`S1: p10 a10A\nS2: p10 a10A p11\nS3: p11 a11${value}`);
    await page.getByRole("button", { name: "Open the text" }).click();
  };
  await submit("B");
  await page.locator("dialog .warning", { hasText: "forbids a11B at S3" }).waitFor();
  await submit("?");
  await page.locator(".account", { hasText: "Only A" }).waitFor();
});
