// Every screen, menu and dialog of the page, and how it is opened: for `make pictures`, and for the test that
// everybody can read them.
//
// A screen is a link and the steps that lead on from there, the same at every size and in every language.
// `before` is done to the page before it loads; `height` gives room to what would have to be scrolled.
// Runs open in the workbench, unless `simple` is set.

const press = (key) => (page) => page.keyboard.press(key);
const click = (selector) => (page) => page.locator(selector).first().click();
/** For what lies so close to others that a click may hit them. */
const enter = (selector) => (page) => page.locator(selector).first().press("Enter");
/** Points at the present event of the diagram. */
const aim = (selector) => (page) => page.locator(selector).press("ArrowRight");
const crash = async (page) => {
  await page.locator('[data-process="1"] [role=button]').first().press("c");
  await page.locator('[data-process="1"].status-crashed').waitFor();
};
const fill = (selector, text) => (page) => page.locator(selector).first().fill(text);
const unfold = async (page) => {
  for (const group of await page.locator("dialog summary").all()) await group.click();
};
const see = (selector) => (page) => page.locator(selector).first().waitFor();

/** Opens the Algorithms menu, and waits for the catalog, whose arrival moves the menu's last row. */
const openMenu = async (page) => {
  await press("/")(page);
  await see(".algorithm-groups > *")(page);
};

/** Has the engine be another program. */
const engine = (body) => (page) =>
  page.route("**/engine-*.js", (route) => route.fulfill({ contentType: "text/javascript", body }));
const withoutPrograms = (page) => page.route("**/*.wasm", (route) => route.abort());

const RUN = "#v1/paxos?do=14:crash.0&at=27";
const FORGETS = "#v1/paxos?n=3&bug=vote-amnesia&at=20";
const CUT = "#v1/paxos?do=2:split.3-4;link.0-1.125.0.0;slow.0-2.30&at=12";
const QUESTION = "p0 has crashed. Who begins the next ballot? p0 已崩溃，谁会发起下一轮？";
const asks = (...lines) => `&ask=${Buffer.from(`${lines.join("\n")}\n\n`).toString("base64url")}`;
const ASKED = `${RUN}${asks(`?${QUESTION}`, "-p0", "+p1", "-p3", "-nobody 没有进程")}`;
const PBFT = "#v1/pbft?requests=3&do=13:crash.0;58:recover.0&at=65";
const CHORD = "#v1/chord?ids=1,8,14,21,32,38,42,48,51,56&joins=26&do=ask.1.lookup.54&at=8";
const PASTRY = "#v1/pastry?nodes=64&seed=7&do=fail.100;lookups.500;route.3.9f";

/** A tab of a pane. A phone shows the tabs on demand. */
const view = (name) => async (page) => {
  const toggle = page.locator('.views-toggle[aria-expanded="false"]');
  if (await toggle.isVisible()) await toggle.click();
  await page.locator(".place").getByRole("tab", { name }).click();
};
const diagram = view(/^(Diagram|时空图)$/);
const network = view(/^(Network|网络)$/);
const inspector = view(/^(Inspector|详情)$/);
/** The settings, in the header's menu. */
const settings = async (page) => {
  await page.locator(".top-more").click();
  await page.locator(".top-tools").getByRole("button", { name: /^(Settings|设置)$/ }).click();
};
/** Opens the side panel, which on a phone is a sheet. */
const expand = async (page) => {
  if (await page.locator(".side-sheet").isHidden()) await page.locator(".side-opener").click();
};
const action = (nth) => click(`.actions .action >> nth=${nth}`);
/** A tab of the share dialog. */
const shareTab = (nth) => click(`.share .tab >> nth=${nth}`);
const group = (nth) => click(`.menu summary >> nth=${nth}`);
const overlayTab = (nth) => click(`.place-second [role=tab] >> nth=${nth}`);

export const SCREENS = [
  // Runs
  { name: "first-visit", link: "" },
  { name: "paxos", link: RUN },
  { name: "paxos-50", link: "#v1/paxos?n=50&proposers=6&at=30" },
  { name: "partition", link: CUT },
  { name: "broken-rule", link: FORGETS },
  { name: "lamport", link: "#v1/lamport?at=40" },
  { name: "attempts", link: "#v1/attempts?at=8" },
  { name: "pbft", link: PBFT },
  { name: "raft", link: "#v1/raft?at=40" },
  { name: "side-by-side", link: "#v1/raft?name=figure-8", steps: [expand, click(".comparison-link"), see(".telling >> nth=1")] },
  { name: "multi-paxos", link: "#v1/multi-paxos?at=40" },
  { name: "mutex", link: "#v1/mutex?n=3&at=30" },
  { name: "physical-clocks", link: "#v1/physical-clocks?at=30" },
  { name: "own", link: "#v1/own?at=10" },
  { name: "editor", link: "?algorithm=own", steps: [see(".figure-preview .what-if.holds")] },
  { name: "traitor", link: "#v1/pbft?n=6&clients=2&do=turn.0-1.collude&at=12" },

  // Small overlays
  { name: "ring", link: CHORD },
  { name: "ring-broken", link: "?tab=play#v1/chord?ids=8,24,40,56&bug=paper&do=crash.1;ask.0.stabilize&at=6" },
  { name: "ring-key", link: CHORD, steps: [enter("[data-key] [role=button]"), see(".key-form")] },
  { name: "ring-identifiers", link: CHORD, steps: [settings, fill("#parameter-ids", "1, 1"), enter("#parameter-ids"), see(".identifier-form .warning")] },
  { name: "tree", link: "#v1/kademlia?n=16&bits=4&k=2", steps: [enter('[data-process="5"] [role=button]'), press("Escape")] },

  // Views
  { name: "diagram", link: RUN, steps: [diagram] },
  { name: "properties", link: RUN, steps: [click(".verdict-counts"), click(".lane-head")] },
  { name: "inspector", link: RUN, steps: [inspector] },
  { name: "inspector-process", link: RUN, steps: [enter('[data-process="1"] [role=button]'), press("Escape"), inspector] },
  { name: "inspector-message", link: RUN, steps: [enter(".token [role=button]"), press("Escape"), inspector] },
  { name: "inspector-event", link: RUN, steps: [press("v"), click(".event"), inspector] },
  { name: "events", link: RUN, steps: [press("v")] },
  { name: "next", link: RUN, steps: [press("x")] },
  { name: "messages", link: RUN, steps: [press("m")] },
  { name: "log", link: PBFT, steps: [press("l")] },

  // Menus
  { name: "action-request", link: RUN, steps: [action(0)] },
  { name: "action-crash", link: RUN, steps: [action(1)] },
  { name: "action-partition", link: RUN, steps: [action(2)] },
  { name: "menu-process", link: RUN, steps: [enter('[data-process="1"] [role=button]')] },
  { name: "menu-process-open", link: RUN, steps: [enter('[data-process="1"] [role=button]'), group(0), group(1), group(2)] },
  { name: "menu-traitor", link: "#v1/pbft?at=3", steps: [network, enter('[data-process="1"] [role=button]'), group(0)] },
  { name: "menu-coin", link: "#v1/ben-or?n=3&do=next.0-1;next.0-2;next.1-1;next.1-3;next.0-3&at=5",
    steps: [network, click("[data-process='0'] .body-of")] },
  { name: "menu-message", link: RUN, steps: [enter(".token [role=button]")] },
  { name: "menu-forge", link: "#v1/pbft?do=turn.0.hand&at=3", steps: [network, enter('[data-message="0-3"] [role=button]')] },
  { name: "menu-link", link: CUT, steps: [enter('[data-link="0-1"] [role=button]'), group(0)] },
  { name: "menu-network", link: RUN, steps: [click(".network-button"), group(0), group(1)] },
  { name: "menu-arrow", link: RUN, steps: [diagram, aim(".diagram-room"), press("m"), see(".arrow-menu")] },

  // Sheets
  { name: "switcher", link: RUN, steps: [press("/"), see(".algorithm-groups a >> nth=0")] },
  { name: "search-found", link: RUN, steps: [press("/"), fill("dialog [type=search]", "quorum"), see(".term-result")] },
  { name: "search-closest", link: RUN, steps: [press("/"), fill("dialog [type=search]", "raft tutorial"), see(".results section >> nth=0")] },
  { name: "search-nothing", link: RUN, steps: [press("/"), fill("dialog [type=search]", "xyz")] },
  { name: "tab-scenarios", link: "?tab=scenarios#v1/raft?name=first-leader", steps: [see(".scenario[aria-current]")] },
  { name: "tab-bugs", link: "?tab=bugs#v1/raft?bug=forget-vote", steps: [see('.scenario-list li > .text-link >> nth=0')] },
  { name: "rules", link: "#v1/paxos?n=3&bug=ignore-promise&at=16", simple: true, steps: [see(".card")] },
  { name: "tab-exercises", link: "?tab=exercises#v1/raft", steps: [see(".tab-list .scenario >> nth=0")] },
  { name: "lesson-list", link: RUN, steps: [openMenu, click(".switcher-more button >> nth=0"), see(".lesson-list li")] },
  { name: "papers", link: RUN, steps: [openMenu, click(".switcher-more button >> nth=3"), see(".tour li >> nth=0")] },
  { name: "failures", link: RUN, steps: [openMenu, click(".switcher-more button >> nth=2"),
    see(".failures tbody tr >> nth=7")], height: 3800 },
  { name: "setup", link: RUN, steps: [settings] },
  { name: "setup-open", link: CUT, steps: [settings, unfold], height: 1600 },
  { name: "setup-broken-rule", link: FORGETS, steps: [settings, see(".provoked")] },
  { name: "share", link: RUN, steps: [press("s"), see(".share-poster img")] },
  { name: "share-question", link: RUN, steps: [press("s"), click(".share-annotate"), fill(".ask-text textarea", QUESTION),
    fill(".ask-answer >> nth=0 >> input[type=text] >> nth=0", "p0"), fill(".ask-answer >> nth=1 >> input[type=text] >> nth=0", "p1"),
    click(".ask-answer input[type=checkbox]"), see(".ask-form .link-field")] },
  { name: "share-task", link: RUN, steps: [press("s"), click(".share-annotate"), click(".ask-form .segment, .ask-form button >> nth=1"),
    see(".ask-ticks")] },
  { name: "share-embed", link: RUN, steps: [press("s"), shareTab(1), see(".share-poster img")] },
  { name: "share-file", link: RUN, steps: [press("s"), shareTab(3), see(".share-preview img")] },
  { name: "keys", link: RUN, steps: [press("?")], height: 1600 },
  { name: "branches", link: RUN, steps: [crash, press("b"), see(".branch")] },
  { name: "until", link: RUN, steps: [press("u")] },
  { name: "until-value", link: RUN, steps: [press("u"), click("dialog input[type=radio] >> nth=3")] },
  { name: "explored", link: "#v1/raft?n=3&bug=forget-vote", steps: [press("e"), see(".explore.shown")] },
  { name: "excluded", link: "#v1/attempts?n=2&rule=own&values=same", steps: [press("e"), see(".explore .search-toggle")] },
  { name: "note", link: RUN, steps: [press("n"), fill("dialog textarea", "p1 is behind, 它落后了")] },
  { name: "noted", link: `?tab=play${RUN}&notes=43:p1%20is%20behind` },
  { name: "story", link: `${RUN}&notes=43:p1%20is%20behind`, steps: [see(".story-picture > *")] },

  // Lessons
  { name: "lesson-question", link: "?lesson=paxos&beat=2" },
  { name: "lesson-answer", link: "?lesson=paxos&beat=2", steps: [click(".answer"), see(".reveal")] },
  { name: "lesson-task", link: "?lesson=dht&beat=kademlia" },
  { name: "lesson-proof", link: "?lesson=adversary&beat=9", steps: [click(".answer"), see(".reveal")] },
  { name: "lesson-presented", link: "?lesson=paxos&beat=promise", steps: [see(".prediction"), press("f"), see(".lecture")] },
  { name: "lesson-keys", link: "?lesson=keys&beat=by-hand" },
  { name: "lesson-last", link: "?lesson=clocks&beat=13" },

  // Questions that a link asks
  { name: "question", link: ASKED },
  { name: "question-answered", link: ASKED, steps: [click(".answer >> nth=2"), see(".answer-mark")] },
  { name: "question-task", link: `#v1/attempts?n=3${asks("!Make two processes decide different values.", "agreement is violated")}` },

  { name: "exercises", link: RUN, steps: [openMenu, click(".switcher-more button >> nth=1"),
    see(".exercise-list")] },
  { name: "sheet", link: "?exercise=receipt-number,always-zero,one-late-message" },

  // Overlays
  { name: "pastry", link: PASTRY },
  { name: "pastry-node", link: PASTRY, steps: [overlayTab(1)] },
  { name: "pastry-do", link: PASTRY, steps: [overlayTab(2)] },
  { name: "pastry-measures", link: PASTRY, steps: [overlayTab(3)] },
  { name: "pastry-compare", link: PASTRY, steps: [overlayTab(4)] },
  { name: "pastry-setup", link: PASTRY, steps: [settings] },
  { name: "pastry-share", link: PASTRY, steps: [press("s")] },
  { name: "one-hop", link: "#v1/one-hop?nodes=100&seed=4&do=kill.20;lookups.100" },
  { name: "chord", link: "#v1/chord?nodes=200&do=route.3.9f2c" },
  { name: "kademlia-large", link: "#v1/kademlia?nodes=20000&do=route.3.9f2c" },

  // Histories of operations
  { name: "history", link: "#v1/history?name=new-then-old" },
  { name: "history-chosen", link: "#v1/history?name=overtaken", steps: [click(".lab-bar")] },

  // The game against consensus
  { name: "memory", link: "#v1/memory?n=3&jitter=0&do=1:ask.1.flip.6&at=6" },
  { name: "undecided", link: "#v1/paxos?n=3&jitter=0&name=undecided" },

  // In other people's pages
  { name: "embed", link: "?embed=1#v1/paxos?n=3&at=9" },
  { name: "embed-full", link: "?embed=1&controls=full#v1/paxos?n=3&at=9" },
  { name: "embed-question", link: `?embed=1${ASKED}` },
  { name: "embed-overlay", link: "?embed=1#v1/pastry?nodes=64&seed=7&do=route.3.9f2c" },
  { name: "cases", link: "cases/", height: 2400 },
  { name: "case", link: "cases/lease.html" },
  { name: "post", link: "post/", height: 2400 },

  // What can go wrong
  { name: "damaged-link", link: "#v1/paxos?n=3&do=3:crash.0;9:recovver.0&at=30" },
  { name: "unknown-link", link: "#v1/pacsos?n=3" },
  { name: "engine-stopped", link: RUN, before: engine('onmessage = () => postMessage("panicked at src/run.rs:1");') },
  { name: "no-connection", link: RUN, before: withoutPrograms, steps: [see("#failure")] },
  { name: "new-version", link: RUN, steps: [(page) => page.evaluate(() => dispatchEvent(new Event("bivalent-update")))] },

  // The simple screen
  { name: "simple-paxos", link: "?exercise=paxos-adopt", simple: true, steps: [see(".allowed")] },
  { name: "simple-reason", link: RUN, simple: true, steps: [click(".lane-head"), see(".explanation")] },
  { name: "simple-blocked", link: "?algorithm=commit", simple: true, steps: [click(".screen-actions .move"), see(".sentence.is-stuck")] },
  { name: "simple-menu", link: "?algorithm=raft", simple: true, steps: [click(".top-more"), see(".top-menu")] },
  { name: "simple-puzzle", link: "", simple: true,
    steps: [see(".steps [aria-current]"), click('[data-message="0-2"] .body-of'), see(".sentence.is-solved")] },
];

/** Waits until what the link leads to is there, and opens the screen from it. */
export async function reach(page, { steps = [] }) {
  const isThere = "body:not(:has(#skeleton, .waiting, .overlay-work)), [role=alertdialog]";
  await page.locator(isThere).first().waitFor({ state: "attached" });
  for (const step of steps) await step(page);
}
