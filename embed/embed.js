// <bivalent-run src="#v1/paxos?..."> : a run of Bivalent in any page.
//
// The run lives in a sandboxed frame, which is made when the element comes into view.  What stands
// between the tags is shown until the run is there, and stays where scripts or WebAssembly are missing:
// a picture of the run, as a rule.  The element and its frame talk by messages, each with the number of
// the interface's version; the element listens to that frame and its origin alone, and the frame to
// the page around it.
//
// With the attribute `player`, a small recorded page plays the figure first. The frame with the engine
// replaces it when the reader intervenes or a script calls. A standalone copy of this script has no engine
// beside it: it looks for one when the first player is ready, and offers interventions only if it finds it.
// Otherwise the player answers the calls that move through the run.
//
// The script also adds such an element to each rendered Markdown block of the language `bivalent`. One hidden
// frame records the players of all blocks, and is then removed. The page's own nodes may belong to a framework,
// so they are only hidden, by a style sheet.
//
// This is a plain script: one from another origin needs no permission of that origin to be run, while
// a module would, and not every host of plain files gives it.  A bundler may import it all the same.

(() => {
  // Where pages are rendered on a server, every import runs there too.
  if (typeof document === "undefined") return;

  /** The version of the interface, which every message bears. */
  const VERSION = 1;

  /** True in the copy that is published with a figure's files. src/wire/link/snippet.rs changes this line. */
  const IS_STANDALONE = false;

  /** Bivalent is where this file is, unless `home` says otherwise; a bundled or standalone script is nowhere. */
  const script = document.currentScript?.src;
  let scriptHome = script && !IS_STANDALONE ? new URL(".", script).href : null;

  /** Where a standalone script looks for Bivalent. */
  const USUAL_HOME = "/bivalent/";

  /** The attributes that the frame is told of, as it opens and by message when one changes. */
  const SETTINGS = ["controls", "lang", "theme", "readonly", "autoplay", "height"];

  /** The attributes that a fenced block may set. */
  const BLOCK_ATTRIBUTES = ["id", "label", "captions", "width", "narrow-height", ...SETTINGS];

  /**
   * What the frame may do: run scripts, be of its own origin (a program in modules, with a worker, cannot
   * be loaded without one), and open itself in full.  It may not navigate the page, ask for anything, or
   * download.
   */
  const SANDBOX = "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox";

  /** What a player's file may do: run its script, and open its run in Bivalent. */
  const FILE_SANDBOX = "allow-scripts allow-popups allow-popups-to-escape-sandbox";

  /** The least and the most that a frame may be high, in pixels. */
  const [LOWEST, HIGHEST] = [120, 2400];

  /** The height of a figure without the attribute `height`. www/style/embed.css has the same formula. */
  const DEFAULT_HEIGHT = "calc(clamp(272px, 58cqi, 380px) + 184px)";

  /** The greatest width at which a figure has its layout for phones. */
  const NARROW = 529;

  /** The distance from the viewport beyond which a figure releases its frames. */
  const FAR = "300%";

  /** The time that a loaded frame has to announce itself before it counts as broken, in milliseconds. */
  const FRAME_TIMEOUT = 2000;

  /** The distance from the viewport at which a block is recorded and loads its player, because it has no picture to show meanwhile. */
  const CLOSE = "50%";

  /** The greatest height of a bar that a page fixes to the top of the screen, and the precision with which it is measured. */
  const [HIGHEST_BAR, BAR_PRECISION] = [128, 4];

  /** The least height to which the engine of a tall figure is limited, for each of its pictures. */
  const LOWEST_SCREEN = 480;

  /** The number of recordings that are kept for blocks that a page renders again. */
  const KEPT_RECORDINGS = 64;

  /** The elements of which a block's poster may consist. */
  const POSTER_ELEMENT = /^(svg|title|desc|defs|pattern|g|path|rect|circle|ellipse|line|polygon|polyline|text|tspan)$/;

  /** The keys that a frame may pass to the page around it, such as a slide deck. */
  const PAGE_KEYS = /^(Page(Up|Down)|Arrow(Left|Right|Up|Down))$/;

  /** The calls that a player can answer, each with the least value of its argument if it has one. */
  const PLAYER_CALLS = { play: null, pause: null, step: 1, seek: 0 };

  const STYLE = `
    :host { display: block; }
    .column { container-type: inline-size; }
    /* A container has no width of its own. In a parent that shrinks to fit, this asks for one without forcing it. */
    :host::before { content: ""; display: grid; grid-template-columns: minmax(0, 700px); }
    /* A figure from Markdown is spaced like a paragraph. */
    :host([data-markdown]) { margin-block: 1em; }
    /* The page's styles for code must not reach the figure of a block. */
    :host([data-block]) {
      all: unset !important; display: block !important;
      width: 100% !important; max-width: var(--width) !important; margin-block: 16px !important;
      font: 16px/1.5 system-ui, sans-serif !important; white-space: normal !important;
    }
    /* Until a block is recorded, its element takes no room, so that the height changes only once. It stays in
       the flow, because a browser stops anchoring the scroll position when an element enters the flow. */
    :host([data-block][data-pending]) {
      height: 0 !important; margin: 0 !important; overflow: hidden !important;
    }
    :host([data-block][data-pending]) .column { container-type: normal; }
    /* The progress bar lies over the page's code. */
    :host([data-pending]) .place { position: static; }
    :host([data-pending]) progress { top: 20px; }
    :host([data-block][data-pending]) slot, slot > svg { display: none; }
    pre { padding: 1em; border-radius: 14px; background: #8882; white-space: pre-wrap; overflow-wrap: anywhere; margin: 0; }
    :host([hidden]) { display: none; }
    .place { position: relative; min-height: var(--height); }
    .place.still, .place.there { min-height: 0; }
    iframe { display: block; width: 100%; height: var(--height); border: 0; border-radius: 14px; color-scheme: normal; }
    .there > .engine { position: sticky; }
    :is(.there, .plays)::after {
      content: ""; position: absolute; inset: 0; border: 1px solid #8884; border-radius: 14px; pointer-events: none;
    }
    /* Chromium does not lay out a hidden frame of another site, so that frame would never report its size. */
    :not(.there) > .engine, :not(.plays) > .player { position: absolute; inset: 0; opacity: 0; pointer-events: none; }
    :is(.there, .plays) slot, :not(.coming) > progress { display: none; }
    progress { position: absolute; z-index: 1; top: 0; left: 14px; width: calc(100% - 28px); height: 8px; accent-color: #7a5cd0; }
    /* The end of this transition signals that the page's theme or the reserved height has changed. */
    .probe { position: absolute; transition: color 1ms, opacity 1ms; }
    .problem { padding-inline-start: 0.75em; border-inline-start: 3px solid #d33; overflow-wrap: anywhere; }
    :not(.still) > .problem { display: none; }
    ::slotted(img) { max-width: 100%; height: auto; }
    ol { display: none; list-style: lower-alpha; overflow-wrap: anywhere; }
    @media print {
      ol:not(:empty) { display: block; }
      .place { min-height: 0 !important; break-inside: avoid; }
      [data-fallback] > :is(iframe, progress), [data-fallback]::after { display: none; }
      [data-fallback] > slot { display: contents; }
      slot > svg { display: block; max-width: 100%; height: auto; max-height: 95vh; }
    }
  `;

  /**
   * Returns the lightness of a computed CSS colour, from 0 to 1.
   * @param {string} colour
   */
  function lightness(colour) {
    const [first, second, third] = (colour.match(/(?<!\w)[\d.]+/g) ?? []).map(Number);
    const mean = 0.3 * first + 0.6 * second + 0.1 * third;
    if (colour.startsWith("rgb")) return mean / 255;
    if (colour.startsWith("color")) return mean;
    return colour.startsWith("ok") ? first : first / 100;
  }

  /**
   * Parses an address; `null` if it is invalid. Safari 16 has no `URL.canParse`.
   * @param {string} text
   * @param {URL | string | null} [base]
   * @returns {URL | null}
   */
  function parse(text, base) {
    try {
      return new URL(text, base ?? undefined);
    } catch {
      return null;
    }
  }

  /**
   * The answer of www/recorder.js. A block with a link but no player needs the engine.
   * @typedef {{ name: string, attributes: [string, string][], children: (Poster | string)[] }} Poster
   * @typedef {{
   *   error?: string, link?: string, attributes?: [string, string][], warnings?: string[],
   *   player?: string, poster?: Poster, start?: { step: number, isRun: boolean },
   * }} Recording
   */

  /**
   * Builds a poster from elements, because the page's policy may forbid images from elsewhere.
   * @param {Poster | string} node
   * @returns {Node | string}
   */
  function drawPoster(node) {
    if (typeof node === "string") return node;
    if (!POSTER_ELEMENT.test(node.name)) return "";
    const element = document.createElementNS("http://www.w3.org/2000/svg", node.name);
    for (const [name, value] of node.attributes) if (!/^(on|style)/i.test(name)) element.setAttribute(name, value);
    for (const child of node.children) element.append(drawPoster(child));
    return element;
  }

  /**
   * True if `home` has a copy of Bivalent. Many hosts answer every address, so the content decides.
   * @param {URL} home
   * @returns {Promise<boolean>}
   */
  async function hasBivalent(home) {
    // A frame would run the scripts of the site's error page, so it is used only where a request cannot be read.
    if (home.origin !== location.origin) return playerAnswers(home);
    try {
      const response = await fetch(new URL("embed.html", home));
      // If a generator has wrapped the page in its theme, the first tag is the theme's.
      const [root = ""] = /<html\b[^>]*>/.exec(await response.text()) ?? [];
      return response.ok && root.includes(" data-embed");
    } catch {
      return playerAnswers(home);
    }
  }

  /**
   * True if the empty player at `home` announces itself in a hidden frame.
   * @param {URL} home
   * @returns {Promise<boolean>}
   */
  function playerAnswers(home) {
    const frame = Object.assign(document.createElement("iframe"), { src: new URL("player.html", home).href });
    frame.setAttribute("sandbox", "allow-scripts allow-same-origin");
    frame.style.setProperty("display", "none", "important");
    const listening = new AbortController();
    return new Promise((resolve) => {
      const hear = ({ data, source }) => source === frame.contentWindow && data?.bivalent === VERSION && resolve(true);
      addEventListener("message", hear, { signal: listening.signal });
      frame.addEventListener("load", () => setTimeout(resolve, FRAME_TIMEOUT, false));
      document.documentElement.append(frame);
    }).finally(() => {
      listening.abort();
      frame.remove();
    });
  }

  /** A hidden frame in which the engine records blocks, one at a time. */
  class Recorder {
    #frame = document.createElement("iframe");
    #listening = new AbortController();
    #isReady = false;
    /** @type {string | null} */
    #failure = null;
    /** @type {{ request: object, resolve: (recording: Recording) => void } | null} */
    #job = null;

    /**
     * @param {URL} address
     * @param {(fraction: number) => void} onProgress
     */
    constructor(address, onProgress) {
      this.address = address;
      const hear = ({ data, source, origin }) => {
        if (data?.bivalent !== VERSION || source !== this.#frame.contentWindow || origin !== address.origin) return;
        if (data.event === "progress") onProgress(Number(data.detail) || 0);
        else if (data.event === "recorded") this.#job?.resolve(data.detail);
        else if (data.event === "ready") {
          this.#isReady = true;
          this.#send();
        }
      };
      addEventListener("message", hear, { signal: this.#listening.signal });
      this.#frame.addEventListener("load", () => setTimeout(() => this.#isReady || this.#fail(), FRAME_TIMEOUT));
      this.#frame.setAttribute("sandbox", "allow-scripts allow-same-origin");
      this.#frame.style.setProperty("display", "none", "important");
      this.#frame.src = address.href;
      this.attach();
    }

    /** Adds the frame outside the body, which a framework may own. One that owns the whole document may remove it. */
    attach() {
      if (this.#frame.isConnected) return;
      this.#isReady = false;
      document.documentElement.append(this.#frame);
    }

    /**
     * @param {object} request
     * @returns {Promise<Recording>}
     */
    record(request) {
      return new Promise((resolve) => {
        this.#job = { request, resolve };
        if (this.#isReady) this.#send();
        else if (this.#failure) resolve({ error: this.#failure });
      });
    }

    close() {
      this.#listening.abort();
      this.#frame.remove();
    }

    #send() {
      this.#frame.contentWindow?.postMessage({ bivalent: VERSION, call: "record", argument: this.#job?.request }, this.address.origin);
    }

    #fail() {
      this.#failure = `${this.address} did not load: check the connection, and that the page's policy allows this frame`;
      this.#job?.resolve({ error: this.#failure });
    }
  }

  class BivalentRun extends HTMLElement {
    static observedAttributes = ["src", "home", "player", "what-if", "label", "captions", "width", "narrow-height", ...SETTINGS];

    /** @type {Set<BivalentRun>} The blocks in the page that wait for their recordings. */
    static #unrecorded = new Set();
    /** @type {Map<string, Recording>} The latest recordings, by their requests. */
    static #recordings = new Map();
    /** @type {Recorder | null} */
    static #recorder = null;
    static #isRecording = false;
    /** @type {Map<string, Promise<boolean>>} The addresses at which a standalone script has looked for Bivalent. */
    static #searches = new Map();
    /** @type {Set<string>} The addresses at which it has found it. */
    static #found = new Set();
    /** @type {Set<BivalentRun>} */
    static #connected = new Set();

    /**
     * Takes the address of a hosted script that loads after a standalone one, and does that script's work.
     * @param {string} home
     */
    static adoptHome(home) {
      if (!IS_STANDALONE || scriptHome) return;
      scriptHome = home;
      for (const run of BivalentRun.#connected) run.#sendSettings();
      startWatchingBlocks();
    }

    /** Records all blocks, the nearest first, so that the engine is loaded once and does not stay. */
    static async #recordAll() {
      BivalentRun.#recorder?.attach();
      if (BivalentRun.#isRecording) return;
      BivalentRun.#isRecording = true;
      const distance = (run) => (run.#ready ? 0 : Math.abs(run.getBoundingClientRect().top));
      while (BivalentRun.#unrecorded.size > 0) {
        const run = [...BivalentRun.#unrecorded].reduce((nearest, other) => (distance(other) < distance(nearest) ? other : nearest));
        const key = run.#recordingKey;
        const recording = await (BivalentRun.#recordings.get(key) ?? run.#record());
        if (!recording.error) BivalentRun.#recordings.set(key, recording);
        if (BivalentRun.#recordings.size > KEPT_RECORDINGS) BivalentRun.#recordings.delete(BivalentRun.#recordings.keys().next().value);
        if (key === run.#recordingKey && BivalentRun.#unrecorded.delete(run)) run.#adoptRecording(recording);
      }
      BivalentRun.#recorder?.close();
      BivalentRun.#recorder = null;
      BivalentRun.#isRecording = false;
    }

    /** @param {number} fraction */
    static #showDownload(fraction) {
      for (const run of BivalentRun.#unrecorded) {
        if (!run.hasAttribute("data-pending")) continue;
        run.setAttribute("data-pending", "loading");
        run.#place.classList.add("coming");
        run.#progress.value = fraction;
      }
    }

    #place = document.createElement("div");
    #sheet = new CSSStyleSheet();
    #probe = Object.assign(document.createElement("span"), { className: "probe" });
    #progress = Object.assign(document.createElement("progress"), { ariaHidden: "true" });
    #problem = Object.assign(document.createElement("p"), { className: "problem", role: "alert" });
    #slot = document.createElement("slot");
    #captions = document.createElement("ol");
    #frame = null;
    #ready = null;
    #next = 0;
    #waiting = new Map();
    #observers = [];
    #hear = (event) => this.#heard(event);

    /** The light player's frame, and its state: `step`, `track` (0 or a what-if), and whether the steps are those of a run. */
    #player = null;
    #played = null;
    #isPlayerBroken = false;
    #hasPlayerAnswered = false;
    /** False for a published player whose script reports no position after a call. */
    #canPlayerAnswer = false;
    #hasEngineAnswered = false;
    /** @type {Recording | null} */
    #recording = null;
    /** The height of the page's fixed bar, as last measured. */
    #barHeight = 0;
    #onScroll = () => this.#sendVisiblePart();
    /** The reader's run, while its engine is released. */
    #saved = null;
    /** True while a new engine takes over from the player or from a released engine. */
    #isResuming = false;
    #hasSize = false;
    #isFar = false;
    #onViolation = ({ effectiveDirective, disposition }) => {
      if (effectiveDirective === "frame-src" && disposition === "enforce") this.#awaitPlayer();
    };

    constructor() {
      super();
      const root = this.attachShadow({ mode: "open" });
      root.adoptedStyleSheets = [this.#sheet];
      this.#place.className = "place";
      this.#slot.addEventListener("slotchange", () => this.#adoptFallback());
      this.#probe.addEventListener("transitionend", () => this.#sendSettings());
      this.#place.append(this.#slot, this.#captions, this.#probe, this.#progress);
      const column = Object.assign(document.createElement("div"), { className: "column" });
      column.append(this.#place);
      root.append(column);
      this.#adoptProperties();
      this.#adoptFallback();
    }

    get #isBlock() {
      return this.src.startsWith("#block=");
    }

    get #blockText() {
      return this.#isBlock ? new URLSearchParams(this.src.slice(1)).get("block") : null;
    }

    get #language() {
      return this.closest("[lang]")?.lang;
    }

    get #recordingKey() {
      return JSON.stringify([this.home, this.#language, this.src]);
    }

    /**
     * Resolves an address against that of Bivalent; `null` unless the result is on the web.
     * @param {string} path
     */
    #atHome(path) {
      const address = parse(path, this.home === null ? undefined : parse(this.home, document.baseURI));
      return address && /^https?:$/.test(address.protocol) ? address : null;
    }

    /** True unless the script is standalone, and has not found Bivalent. */
    get #hasEngine() {
      return !IS_STANDALONE || scriptHome !== null || BivalentRun.#found.has(this.#atHome("./")?.href ?? "");
    }

    /** Looks for Bivalent, once for each address. If it is there, the players offer what needs the engine. */
    async #findEngine() {
      const home = this.#atHome("./");
      if (this.#hasEngine || !home) return;
      if (!BivalentRun.#searches.has(home.href)) BivalentRun.#searches.set(home.href, hasBivalent(home));
      if (!(await BivalentRun.#searches.get(home.href))) return;
      BivalentRun.#found.add(home.href);
      for (const run of BivalentRun.#connected) run.#sendSettings();
    }

    /** @returns {Promise<Recording>} */
    async #record() {
      const address = this.#atHome("recorder.html");
      if (!address) return { error: "set home to the address of Bivalent" };
      if (BivalentRun.#recorder?.address.href !== address.href) {
        BivalentRun.#recorder?.close();
        BivalentRun.#recorder = new Recorder(address, BivalentRun.#showDownload);
      }
      return BivalentRun.#recorder.record({ text: this.#blockText, language: this.#language });
    }

    /** @param {Recording} recording */
    #adoptRecording(recording) {
      for (const [name, value] of recording.attributes ?? []) if (BLOCK_ATTRIBUTES.includes(name)) this.setAttribute(name, value);
      for (const warning of recording.warnings ?? []) console.warn(`bivalent-run: "${this.label}": ${warning}`);
      this.#recording = recording;
      this.removeAttribute("data-pending");
      this.#place.classList.remove("coming");
      if (recording.poster) this.#slot.replaceChildren(drawPoster(recording.poster));
      this.#adoptFallback();
      if (this.#ready) this.#open();
      else if (recording.error) this.start();
      this.#lookOut();
    }

    /** Discards the recording. A block gets a new one when it is near the screen. */
    #forgetRecording() {
      if (this.#recording) this.removeAttribute("captions");
      this.#recording = null;
      this.#slot.replaceChildren();
      this.#adoptFallback();
      BivalentRun.#unrecorded.delete(this);
      if (this.#observers.length > 0) this.#lookOut();
    }

    /**
     * Fills the list that is printed below the picture, which shows only one caption.
     * @param {string} lines
     */
    #listCaptions(lines) {
      const captions = lines.split("\n").filter(Boolean);
      this.#captions.replaceChildren(...captions.map((textContent) => Object.assign(document.createElement("li"), { textContent })));
    }

    #adoptFallback() {
      this.#place.toggleAttribute("data-fallback", this.#isBlock ? Boolean(this.#recording?.poster) : this.childElementCount > 0);
      // The element's style sheet does not reach a picture inside a link.
      for (const { style } of this.querySelectorAll("a > img")) Object.assign(style, { maxWidth: "100%", height: "auto" });
      for (const { style } of this.querySelectorAll("picture > img")) Object.assign(style, { display: "block", maxHeight: "var(--height)" });
    }

    /** Passes properties that were set before the upgrade to the accessors that they hide. */
    #adoptProperties() {
      for (const name of BivalentRun.observedAttributes) {
        if (!Object.hasOwn(this, name)) continue;
        const value = this[name];
        delete this[name];
        if (value !== undefined) this[name] = value;
      }
      // Attributes that are set during the upgrade cause no callback.
      this.#applySize();
    }

    #applySize() {
      const width = this.width ? `${this.width}px` : "none";
      const height = this.height ? `${this.height}px` : DEFAULT_HEIGHT;
      const narrow = this.#height("narrow-height");
      const onPhones = narrow ? `@container (max-width: ${NARROW}px) { .place { --height: ${narrow}px; } .probe { opacity: 0; } }` : "";
      this.#sheet.replaceSync(`${STYLE} :host { --width: ${width}; max-width: var(--width); } .place { --height: ${height}; } ${onPhones}`);
    }

    /** @param {string} attribute */
    #height(attribute) {
      const height = Number(this.getAttribute(attribute));
      return height > 0 ? Math.min(Math.max(height, LOWEST), HIGHEST) : null;
    }

    connectedCallback() {
      BivalentRun.#connected.add(this);
      addEventListener("message", this.#hear);
      if (typeof WebAssembly === "undefined" && !this.player) this.#place.className = "place still";
      else this.#lookOut();
    }

    disconnectedCallback() {
      BivalentRun.#connected.delete(this);
      removeEventListener("message", this.#hear);
      for (const observer of this.#observers.splice(0)) observer.disconnect();
      BivalentRun.#unrecorded.delete(this);
      // A node that is moved is taken away and put back; its frame begins anew then in any case.
      this.#reset();
    }

    attributeChangedCallback(name, before, after) {
      if (before === after) return;
      if (name === "what-if") return this.#selectWhatIf();
      if (name === "captions") return this.#listCaptions(after ?? "");
      if (name === "src") this.toggleAttribute("data-pending", this.#isBlock);
      if (name === "src" || name === "home") this.#forgetRecording();
      // A player has one language.
      if (name === "lang" && this.#recording?.player && !this.#ready) {
        this.#closePlayer();
        this.#forgetRecording();
      }
      if (name === "width" || name.endsWith("height")) this.#applySize();
      if (name === "label") for (const frame of [this.#frame, this.#player]) frame?.setAttribute("title", this.label);
      else if (SETTINGS.includes(name) || name === "narrow-height") this.#sendSettings();
      else if (name !== "width") {
        const hadEngine = Boolean(this.#ready);
        const hadPlayer = Boolean(this.#player);
        this.#reset();
        // A player is a recording of the previous `src`.
        this.#isPlayerBroken = name === "src" && before !== null && !this.#isBlock;
        if (hadEngine || hadPlayer) this.#wake();
      }
    }

    /** The run: a link as Bivalent gives it, `#v1/...` or a whole address. */
    get src() {
      return this.getAttribute("src") ?? "";
    }
    set src(value) {
      this.setAttribute("src", value);
    }

    /** Where Bivalent is served; nothing if nobody said so. */
    get home() {
      return this.getAttribute("home") ?? scriptHome ?? (IS_STANDALONE ? USUAL_HOME : null);
    }
    set home(value) {
      this.setAttribute("home", value);
    }

    /** The address of the light player's file, relative to the page; null if there is none. */
    get player() {
      return this.getAttribute("player");
    }
    set player(value) {
      if (value === null) this.removeAttribute("player");
      else this.setAttribute("player", value);
    }

    /** The height to reserve, in pixels; null for a height that depends on the width. */
    get height() {
      return this.#height("height");
    }
    set height(value) {
      if (value === null) this.removeAttribute("height");
      else this.setAttribute("height", value);
    }

    /** What the frame is called for those who do not see it. */
    get label() {
      return this.getAttribute("label") ?? "Bivalent";
    }
    set label(value) {
      this.setAttribute("label", value);
    }

    /** The most pixels that it is wide; nothing if it is as wide as there is room. */
    get width() {
      const width = Number(this.getAttribute("width"));
      return width > 0 && Number.isFinite(width) ? width : null;
    }
    set width(value) {
      if (value === null) this.removeAttribute("width");
      else this.setAttribute("width", value);
    }

    /** What there is to move the run with: `none`, `min` or `full`. */
    get controls() {
      const controls = this.getAttribute("controls");
      return ["none", "full"].includes(controls) ? controls : "min";
    }
    set controls(value) {
      this.setAttribute("controls", value);
    }

    /** `light`, `dark`, or `auto` to follow the surrounding page. */
    get theme() {
      const theme = this.getAttribute("theme");
      return ["light", "dark"].includes(theme) ? theme : "auto";
    }
    set theme(value) {
      this.setAttribute("theme", value);
    }

    /** Whether the reader can only watch. */
    get readonly() {
      return this.hasAttribute("readonly");
    }
    set readonly(value) {
      this.toggleAttribute("readonly", Boolean(value));
    }

    /** Whether the run goes on by itself as soon as it is seen. */
    get autoplay() {
      return this.hasAttribute("autoplay");
    }
    set autoplay(value) {
      this.toggleAttribute("autoplay", Boolean(value));
    }

    /** The address that the frame opens; nothing if `src` and `home` make none. */
    get address() {
      const [attacked, check] = this.#played?.attack ?? [];
      // A site generator may put the post's own path before `#v1/`, for use on its front page.
      const own = this.#isBlock ? this.#recording?.link : this.src.trim().replace(/^[^/:?#][^:?#]*\/(?=[?#])/, "");
      const other = attacked ?? this.#played?.gesture?.link;
      const link = other ? own?.replace(/#.*|$/s, () => other) : own;
      const address = link && this.#atHome(link);
      if (!address) return null;
      // Without a fragment, only Bivalent's own page names a run.
      if (!address.hash && !/\/((index|embed)(\.html)?)?$/.test(address.pathname)) return null;
      // A shared link may name the preview page of its algorithm or case, one folder down. Some hosts drop ".html".
      address.pathname = address.pathname.replace(/\/(previews|cases)\/(?!(index|embed)(\.html)?$)[\w.-]+$/, "/").replace(/[^/]*$/, "embed.html");
      address.searchParams.set("embed", String(VERSION));
      address.searchParams.set("origin", location.origin);
      if (this.#played?.isTrying) address.searchParams.set("invited", this.#played.view || "1");
      if (attacked) address.searchParams.set("attack", check);
      for (const [name, value] of Object.entries(this.#settings)) address.searchParams.set(name, value);
      return address.href;
    }

    /** What the frame is told of: a text for each attribute that is there. */
    get #settings() {
      const settings = {};
      for (const name of SETTINGS) {
        if (this.hasAttribute(name)) settings[name] = this.getAttribute(name) || "1";
      }
      if (this.#language) settings.lang = this.#language;
      const { color } = getComputedStyle(this.#probe);
      if (this.theme === "auto" && color) settings.theme = lightness(color) > 0.55 ? "dark" : "light";
      const height = (this.clientWidth <= NARROW && this.#height("narrow-height")) || this.height;
      if (height) settings.height = String(Math.min(height, this.#played?.screen ?? height));
      else delete settings.height;
      if (this.#isResuming) delete settings.autoplay;
      return settings;
    }

    #sendSettings() {
      if (this.#hasPlayerAnswered && !this.readonly) this.#findEngine();
      const readonly = this.readonly || !this.#hasEngine || typeof WebAssembly === "undefined";
      this.#tellPlayer("settings", { ...this.#settings, readonly, takesGestures: !readonly });
      // A frame that has not started reads the settings from its address.
      if (this.#ready && this.#hasEngine) this.#ask("settings", this.#settings).catch(() => {});
    }

    /** Opens the run now instead of when it is seen; resolves when it can be asked something. */
    start() {
      this.#ready ??= new Promise((resolve, reject) => {
        this.#waiting.set("ready", { resolve, reject });
        if (this.#hasEngine) this.#open();
        else this.#openIfFound();
      });
      // Whoever does not wait for it need not hear that it was taken away.
      this.#ready.catch(() => {});
      return this.#ready;
    }

    /** Lets the run go on by itself. */
    play() {
      return this.#ask("play");
    }
    /** Stops it. */
    pause() {
      return this.#ask("pause");
    }
    /** Takes so many steps. */
    step(steps = 1) {
      return this.#ask("step", steps);
    }
    /** Goes to a step. */
    seek(step) {
      return this.#ask("seek", step);
    }
    /** Does anything that Bivalent's boundary can: `{ act: { act: "crash.0" } }`; gives its answer. */
    command(command) {
      return this.#ask("command", command);
    }
    /** The run at its present step, as data. */
    view() {
      return this.#ask("view");
    }
    /** The link of exactly this run at this step, as a whole address. */
    link() {
      return this.#ask("link");
    }

    #lookOut() {
      for (const observer of this.#observers) observer.disconnect();
      const observe = (rootMargin, changed) => {
        const observer = new IntersectionObserver((entries) => changed(entries.at(-1).isIntersecting), { rootMargin });
        // A pending element has no height, and follows the code that the reader sees.
        observer.observe((this.hasAttribute("data-pending") && this.parentElement) || this);
        return observer;
      };
      if (this.#isBlock && !this.#recording) {
        BivalentRun.#unrecorded.add(this);
        this.#observers = [observe(CLOSE, (isNear) => isNear && BivalentRun.#recordAll())];
        return;
      }
      let wasNear = false;
      this.#observers = [
        observe(this.#recording?.player ? CLOSE : "0px", (isVisible) => isVisible && this.#wake()),
        observe(FAR, (isNear) => {
          this.#isFar = !isNear;
          if (wasNear && !isNear) this.#release();
          wasNear = isNear;
        }),
      ];
    }

    /** Shows the figure: with its player if that suffices, or else with the engine. */
    #wake() {
      if (this.#ready || this.#player || (this.#isBlock && !this.#recording)) return;
      const isRecorded = Boolean(this.#recording?.player);
      const address = isRecorded ? this.#atHome("player.html") : this.player && parse(this.player, document.baseURI);
      if (address && !this.#isPlayerBroken && !this.#saved && /^(https?|file):$/.test(address.protocol)) {
        this.#player = this.#addFrame("player", isRecorded ? SANDBOX : FILE_SANDBOX, address.href);
        this.#hasPlayerAnswered = false;
        for (const type of ["scroll", "resize"]) addEventListener(type, this.#onScroll, true);
        this.#player.addEventListener("load", () => this.#awaitPlayer());
        document.addEventListener("securitypolicyviolation", this.#onViolation);
      } else if (typeof WebAssembly === "undefined") this.#place.className = "place still";
      else this.start();
    }

    #addFrame(className, sandbox, src) {
      const frame = Object.assign(document.createElement("iframe"), { className, title: this.label });
      frame.setAttribute("sandbox", sandbox);
      frame.src = src;
      return this.#place.appendChild(frame);
    }

    /** Falls back to the engine if the player's file is missing or blocked. */
    #awaitPlayer() {
      const player = this.#player;
      setTimeout(() => {
        if (!player || player !== this.#player || this.#hasPlayerAnswered) return;
        const instead = this.#hasEngine ? "The engine is used instead." : "The still picture is shown instead.";
        console.warn(
          `bivalent-run: the player "${player.src}" did not load. Check that the file is there, unchanged by a theme, and that its host allows frames: ` +
            `X-Frame-Options must be SAMEORIGIN and not DENY, and frame-ancestors in Content-Security-Policy must allow 'self'. ${instead}`,
        );
        this.#isPlayerBroken = true;
        this.#closePlayer();
        this.#wake();
      }, FRAME_TIMEOUT);
    }

    #tellPlayer(call, argument, id) {
      // The player's sandbox gives it no origin that could be named.
      this.#player?.contentWindow?.postMessage({ bivalent: VERSION, call, argument, id }, "*");
    }

    /**
     * Moves through the recording as soon as the player is ready. Resolves to the new position.
     * @param {keyof typeof PLAYER_CALLS} call
     * @param {number | undefined} steps
     */
    #askPlayer(call, steps) {
      const least = PLAYER_CALLS[call];
      if (least !== null && !(Number.isInteger(steps) && steps >= least)) throw new RangeError(`a whole number from ${least} is needed`);

      const id = ++this.#next;
      return new Promise((resolve, reject) => {
        const send = () => {
          // The argument `true` plays even for a reader who prefers reduced motion.
          if (this.#canPlayerAnswer) return this.#tellPlayer(call, steps ?? true, id);
          this.#waiting.delete(id);
          reject(new Error(`the player "${this.player}" takes no calls: save the figure's files again`));
        };
        this.#waiting.set(id, { resolve, reject, send });
        if (this.#place.classList.contains("plays")) send();
      });
    }

    /** Tells the player which part of it is on screen, if it is too tall to be seen whole. */
    #sendVisiblePart() {
      const { top, bottom, left, width, height } = this.#place.getBoundingClientRect();
      if (bottom <= 0 || top >= innerHeight) return;
      if (top <= 0 && bottom > HIGHEST_BAR) this.#barHeight = this.#measureBar(left + width / 2);
      // Slide decks scale their content.
      const scale = height / this.#place.offsetHeight;
      const lengths = [this.#barHeight - top, bottom - innerHeight, innerHeight - this.#barHeight];
      const [above, below, screen] = lengths.map((length) => Math.round(Math.max(length, 0) / scale));
      this.#tellPlayer("visible", this.#place.offsetHeight > screen ? { above, below, screen } : null);
    }

    /**
     * Returns the height of what covers the figure at the top of the screen.
     * @param {number} x
     */
    #measureBar(x) {
      for (let y = 0; y <= HIGHEST_BAR; y += BAR_PRECISION) {
        if (this.getRootNode().elementFromPoint(x, y) === this) return y;
      }
      return 0;
    }

    /** @param {HTMLElement} frame */
    #scrollTo(frame) {
      frame.style.scrollMarginTop = `${this.#barHeight}px`;
      // "nearest" does not move a frame that is exactly as high as the screen.
      const block = Math.abs(frame.offsetHeight + this.#barHeight - innerHeight) <= 1 ? "end" : "nearest";
      frame.scrollIntoView({ block, behavior: matchMedia("(prefers-reduced-motion: reduce)").matches ? "instant" : "smooth" });
    }

    #closePlayer() {
      for (const type of ["scroll", "resize"]) removeEventListener(type, this.#onScroll, true);
      document.removeEventListener("securitypolicyviolation", this.#onViolation);
      this.#player?.remove();
      this.#player = null;
      this.#place.classList.remove("plays");
    }

    #playerHappened(name, detail) {
      this.#hasPlayerAnswered = true;
      if (name === "empty") this.#tellPlayer("show", this.#recording?.player);
      else if (name === "ready") {
        this.#sendSettings();
        const track = this.#played?.track ?? Number(this.getAttribute("what-if"));
        if (track) this.#tellPlayer("track", track);
        if (this.autoplay && !this.#played?.isPaused) this.#tellPlayer("play");
        else if (this.#played?.hasMoved) this.#tellPlayer("seek", this.#played.step);
        this.#played ??= { step: detail?.step, isRun: detail?.isRun };
        this.#place.classList.add("plays");
        this.#sendVisiblePart();
        this.#canPlayerAnswer = Boolean(detail?.canAnswer);
        for (const { send } of this.#waiting.values()) send?.();
      } else if (!this.#place.classList.contains("plays")) return;
      else if (name === "answer" && this.#waiting.get(detail?.id)?.send) {
        this.#waiting.get(detail.id).resolve(detail.position);
        this.#waiting.delete(detail.id);
      } else if (name === "track") {
        Object.assign(this.#played, { track: detail, attack: null });
        this.dispatchEvent(new CustomEvent("what-if", { detail: { number: Number(detail) } }));
      } else if (name === "attack") this.#noteAttack(detail);
      else if (name === "touch" && !this.readonly) this.#touch(detail);
      else if (name === "watch") {
        this.#sendVisiblePart();
        if (navigator.userActivation?.isActive !== false) this.#scrollTo(this.#player);
      } else if (name === "try" && !this.readonly) {
        if (!this.#ready) this.#played.gesture = null;
        this.#handOver(detail);
      } else if (name === "search" && !this.readonly && String(detail).startsWith("#v1") && this.address) {
        const language = this.#language ? `&lang=${encodeURIComponent(this.#language)}` : "";
        window.open(new URL(`./?search=1${language}${detail}`, this.address), "_blank", "noopener");
      } else if (name === "key" && !this.#passKey(detail)) this.#tellPlayer("key", detail);
      else if (name === "step" || name === "stop") {
        Object.assign(this.#played, { step: detail?.step, hasMoved: true, isPaused: name === "stop" });
        this.dispatchEvent(new CustomEvent(name, { detail }));
      }
    }

    /** @param {unknown} attack the link of a fix's run, and the result of its search */
    #noteAttack(attack) {
      const [link, check] = Array.isArray(attack) ? attack.map(String) : [];
      if (link?.startsWith("#v1") && !this.#ready) this.#played.attack = [link, check];
    }

    /**
     * Loads the engine, if there is one, for a click on a process or a message, or for a drag.
     * @param {{ item: string, step: number, link: string | null, attack: unknown, view: string }} click
     */
    async #touch({ item, step, link, attack, view }) {
      const player = this.#player;
      await this.#findEngine();
      const canLoad = this.#hasEngine && typeof WebAssembly !== "undefined";
      if (!canLoad || this.#ready || player !== this.#player) return;
      this.#noteAttack(attack);
      this.#played.gesture = { item, step, link: String(link).startsWith("#v1") ? link : null };
      this.#tellPlayer("hold", { item, step });
      this.#handOver(view);
    }

    /**
     * Replaces the player by the engine, because the reader wants to intervene.
     * @param {unknown} view the names of the player's pictures, separated by a comma
     */
    #handOver(view) {
      this.#played.isTrying = true;
      this.#played.view = String(view ?? "");
      // The engine of a tall figure is as high as the screen, and sticks to it.
      const pictures = this.#played.view.split(",").length;
      const screen = Math.max(innerHeight - this.#barHeight, pictures * LOWEST_SCREEN);
      if (this.#place.getBoundingClientRect().height > screen) this.#played.screen = screen;
      this.start();
    }

    /** Shows the what-if that the attribute names, unless the player has it already. */
    #selectWhatIf() {
      const track = Number(this.getAttribute("what-if"));
      if (!this.#played || track === (this.#played.track ?? 0)) return;
      if (this.#played.attack) return this.#returnToPlayer(track);
      this.#played.track = track;
      this.#tellPlayer("track", track);
    }

    /**
     * Ends an attack on a fix.
     * @param {number} track
     */
    #returnToPlayer(track) {
      const { isRun } = this.#played;
      this.#reset();
      this.#played = { track, isRun, isPaused: true };
      this.#wake();
    }

    /** Repeats a key press of a frame in the page. Returns true if the page used it. */
    #passKey({ key, keyCode, shiftKey } = {}) {
      const options = { key, code: key, keyCode, which: keyCode, shiftKey, bubbles: true, composed: true, cancelable: true };
      return !PAGE_KEYS.test(key) || !this.dispatchEvent(new KeyboardEvent("keydown", options));
    }

    /** Frees the memory of a figure that is far off screen. Its state returns with the next frame. */
    async #release() {
      const frame = this.#frame;
      if (!frame && this.#waiting.size === 0) this.#closePlayer();
      if (!frame) return;
      // The frame refuses if it has state that it cannot save, such as the answer to a question.
      const saved = await this.#ask("save").catch(() => null);
      if (saved === null || frame !== this.#frame || !this.#isFar || this.#waiting.size > 0) return;
      this.#place.style.minHeight ||= frame.style.height;
      this.#end();
      this.#saved = saved;
    }

    async #openIfFound() {
      const waiting = this.#waiting.get("ready");
      await this.#findEngine();
      if (waiting !== this.#waiting.get("ready")) return;
      if (this.#hasEngine) this.#open();
      else this.#fail(`there is no copy of Bivalent at ${this.home}: set home to the address of one`);
    }

    #open() {
      if (this.#isBlock && !this.#recording) {
        BivalentRun.#unrecorded.add(this);
        return void BivalentRun.#recordAll();
      }
      if (this.#recording?.error) return this.#fail(this.#recording.error);
      if (this.#recording?.start && !this.autoplay) this.#played ??= { ...this.#recording.start };
      if (!this.#place.classList.contains("plays")) this.#closePlayer();
      this.#isResuming = Boolean(this.#saved || this.#played);
      const { address } = this;
      if (!address) return this.#fail(`no run can be opened at "${this.src}": set src to a link from Share`);
      addEventListener("message", this.#hear);
      this.#hasSize = false;
      this.#progress.removeAttribute("value");
      this.#place.classList.add("coming");
      this.#tellPlayer("loading");
      this.#frame = this.#addFrame("engine", SANDBOX, address);
      this.#hasEngineAnswered = false;
      this.#frame.addEventListener("load", () => this.#awaitEngine());
    }

    /** Fails if the engine's frame holds the browser's error page, which loads but sends no message. */
    #awaitEngine() {
      const frame = this.#frame;
      setTimeout(() => {
        if (!frame || frame !== this.#frame || this.#hasEngineAnswered) return;
        this.#happened("failed", { message: `the simulator did not load: check the connection, and that the page's policy allows this frame` });
      }, FRAME_TIMEOUT);
    }

    /** Brings a new engine to the state that the reader last saw. */
    async #resume() {
      const frame = this.#frame;
      const { step, isRun, isTrying, track, gesture } = this.#played ?? {};
      const isReturn = Boolean(this.#saved);
      if (isReturn) await this.#send("restore", this.#saved).catch(() => {});
      else if (gesture) await this.#send("touch", gesture).catch(() => {});
      else if (isTrying) await this.#send("invite").catch(() => {});
      // Without a step to seek, the call still waits until the link is open.
      else await this.#send(isRun && !track ? "seek" : "save", step).catch(() => {});
      if (frame !== this.#frame) return;
      this.#isResuming = false;
      this.#saved = null;
      this.#showEngine();
      if (isReturn) this.#resolveReady();
      else this.#happened("ready", { version: VERSION });
    }

    #resolveReady() {
      this.#waiting.get("ready")?.resolve();
      this.#waiting.delete("ready");
    }

    #showEngine() {
      if (!this.#hasSize || this.#isResuming) return;
      const hadPlayer = Boolean(this.#player);
      const hadFocus = hadPlayer && this.shadowRoot.activeElement === this.#player;
      this.#closePlayer();
      this.#place.className = "place there";
      this.#place.style.minHeight = this.#played?.screen ? "var(--height)" : "";
      this.#frame.style.top = `${this.#barHeight}px`;
      const { top, bottom } = this.#place.getBoundingClientRect();
      if (hadPlayer && this.#played?.screen && bottom > 0 && top < innerHeight) this.#scrollTo(this.#frame);
      if (hadFocus) this.#frame.focus({ preventScroll: true });
    }

    /** Removes both frames and forgets the reader's state. */
    #reset() {
      this.#end();
      this.#saved = this.#played = null;
      this.#place.style.minHeight = "";
    }

    #end() {
      this.#closePlayer();
      this.#frame?.remove();
      this.#frame = this.#ready = null;
      this.#isResuming = false;
      this.#place.className = "place";
      for (const { reject } of this.#waiting.values()) reject(new Error("the run was taken away"));
      this.#waiting.clear();
    }

    /** There is no run: what stands between the tags is shown, and whatever is asked is refused. */
    #fail(message) {
      this.#place.className = this.#player ? "place plays" : "place still";
      if (this.#isBlock && !this.#player) {
        this.#slot.replaceChildren(Object.assign(document.createElement("pre"), { textContent: this.#blockText }));
        this.#place.appendChild(this.#problem).textContent = `Bivalent: ${message}`;
      }
      const error = new Error(message);
      const ready = Promise.reject(error);
      ready.catch(() => {});
      this.#ready = ready;
      this.#isResuming = false;
      for (const { reject } of this.#waiting.values()) reject(error);
      this.#waiting.clear();
      if (this.#player) {
        // The player goes on, and the reader can try again.
        this.#tellPlayer("loading", "failed");
        queueMicrotask(() => (this.#ready = null));
      }
      this.dispatchEvent(new CustomEvent("error", { detail: { message } }));
    }

    async #ask(call, argument) {
      // The engine answers wherever there is one, because only it reports verdicts and runs past the recording's end.
      if (!this.#hasEngine) await this.#findEngine();
      if (!this.#hasEngine && Object.hasOwn(PLAYER_CALLS, call)) {
        this.#wake();
        if (this.#player) return this.#askPlayer(call, argument);
      }
      await this.start();
      return this.#send(call, argument);
    }

    #send(call, argument) {
      const id = ++this.#next;
      return new Promise((resolve, reject) => {
        this.#waiting.set(id, { resolve, reject });
        const message = { bivalent: VERSION, id, call, argument };
        this.#frame.contentWindow.postMessage(message, this.#origin);
      });
    }

    get #origin() {
      return new URL(this.#frame.src).origin;
    }

    #heard({ data, source, origin }) {
      if (data?.bivalent !== VERSION || !source) return;
      if (source === this.#player?.contentWindow) return this.#playerHappened(data.event, data.detail);
      if (source !== this.#frame?.contentWindow || origin !== this.#origin) return;
      this.#hasEngineAnswered = true;
      if (typeof data.event === "string") this.#happened(data.event, data.detail);
      else if (this.#waiting.has(data.id)) {
        const { resolve, reject } = this.#waiting.get(data.id);
        this.#waiting.delete(data.id);
        if (data.error === undefined) resolve(data.answer);
        else reject(new Error(data.error));
      }
    }

    #happened(name, detail) {
      if (name === "size") {
        const height = Math.min(Math.max(Number(detail?.height) || 0, LOWEST), HIGHEST);
        this.#frame.style.height = `${height}px`;
        this.#hasSize = true;
        this.#showEngine();
      } else if (name === "progress") this.#progress.value = Number(detail) || 0;
      else if (name === "back") {
        if (!this.#played?.attack) return;
        this.#returnToPlayer(this.#played.track);
        this.#player?.focus({ preventScroll: true });
      } else if (name === "key") {
        if (!this.#passKey(detail)) this.#send("key", detail).catch(() => {});
      } else if (name === "failed") {
        this.#fail(String(detail?.message));
        // Without a picture to show instead, the frame says itself what is wrong.
        if (this.childElementCount === 0 && !this.#player && !this.#isBlock) this.#place.className = "place there";
        else {
          this.#frame.remove();
          this.#frame = null;
        }
      } else if (this.#isResuming) {
        if (name === "ready") this.#resume();
      } else {
        if (name === "ready") this.#resolveReady();
        this.dispatchEvent(new CustomEvent(name, { detail }));
      }
    }
  }

  /**
   * Makes the element known under a name, if nothing else has it.  Several versions can stand on one
   * page: the first has `bivalent-run`, and each has its own name with its number, `bivalent-run-1`.
   */
  function define(name = "bivalent-run") {
    if (!customElements.get(name)) customElements.define(name, class extends BivalentRun {});
  }

  const isFirstCopy = !customElements.get("bivalent-run");
  define();
  define(`bivalent-run-${VERSION}`);

  /** The marks with which generators name a block's language, on the code or around it. */
  const LABELLED = `.language-bivalent, .lang-bivalent, .highlight-bivalent, :is(pre, code, .highlight).bivalent,
    [data-lang=bivalent], [data-language=bivalent]`;
  const LABELLED_MERMAID = LABELLED.replaceAll("bivalent", "mermaid");
  /** The elements that Mermaid's own script draws. Their content is its source, with any tags. */
  const MERMAID_CONTAINER = ":is(pre, div).mermaid:not(:has(pre, code, svg))";
  /** A class that names any language. */
  const LANGUAGE_CLASS = /(?<![\w-])(?:language-|lang-|sourceCode |highlight (?=\w+$)|highlight-(?=\w+ notranslate))(\w+)/;
  /** The names that a block has if the highlighter does not know its language. */
  const UNKNOWN_LANGUAGE = /^(|bivalent|mermaid|plain(text)?|te?xt|none|default|fallback|undefined|unknown|notranslate)$/i;
  /** The classes of the elements that highlighters put around code. */
  const WRAPPER_CLASS = /highlight|hilite|code|language-/i;
  const CODE = "pre, .mermaid";
  const LINE = "div, li, tr, .line, .token-line, .code-line, [data-line]";
  const NOT_CODE = "bivalent-run[data-block], button, script, style, .gutter, .ln, .lineno, .linenos";
  const MEDIA = "img, svg, video, audio, canvas, iframe, input, textarea, bivalent-run";

  const LINK_LINE = /^(?:link:\s*)?(?:https?:[^\s#]+)?#v1z?\//;
  /** Expressive Code takes a link without fields for a comment with a file's name, and makes it the block's title. */
  const LINK_AS_TITLE = /^v1\/[\w-]+$/;
  const SETTING_LINE = /^[\w -]+[:：]/;
  /** A title or a search, later the line `program:`, and then a handler. */
  const PROGRAM_BLOCK = [/^(?:title[:：]|run[:：]\s*counterexample$)/, /^program[:：]$/, /^(?:async )?def on_/];
  /** A line that only a program for Bivalent has. */
  const ASSUMPTION_LINE = /^(?:processes|links|crashes): assume = /;
  /** A row of a Paxos table or of a history, such as `A: p1 a1X` or `P1: W(x)1`. */
  const ROW_LINE = /^[^:：]+[:：]\s*(?:wants \S+\s+)?(?:p ?\d[\d.]*(?:\s|$)|a ?\d[\d.]* ?[a-z?]|[rw]\(\w+\))/i;

  /** The longest wait for a page to load and become idle, in milliseconds. */
  const HYDRATION_TIMEOUT = 3000;

  const WITH_FIGURE = ":is(pre, div, figure):has(> bivalent-run[data-block]:not([data-pending]))";
  const LOADING = ":is(pre, div, figure):has(> bivalent-run[data-block][data-pending=loading])";
  /** Hides the code and the decoration of a block with a figure. In a layer, `!important` beats that of the page. */
  const BLOCK_STYLE = `@layer {
    ${WITH_FIGURE} {
      padding: 0 !important; border: 0 !important; background: none !important; box-shadow: none !important;
      max-height: none !important; overflow: visible !important; color: inherit !important; font: 0/0 serif !important;
    }
    ${WITH_FIGURE} > :not(bivalent-run), ${WITH_FIGURE}::before, ${WITH_FIGURE}::after { display: none !important; }
    :is(pre, div, figure):has(> bivalent-run[data-block][data-pending]) { position: relative; }
    @media screen {
      ${LOADING} { -webkit-text-fill-color: transparent; text-shadow: none !important; }
    }
  }`;
  const blockStyle = new CSSStyleSheet();
  /** @type {Set<string>} The `src` of each block that could not be recorded. */
  const unreadable = new Set();

  /**
   * Returns the text of rendered code, without its line numbers and buttons.
   * @param {Node} node
   * @returns {string}
   */
  function codeOf(node) {
    if (node instanceof Text) return node.data;
    if (!(node instanceof Element) || node.matches(NOT_CODE)) return "";
    if (node.matches("br")) return node.parentElement?.matches(MERMAID_CONTAINER) ? "<br>" : "\n";
    let code = "";
    let followsLine = false;
    for (const child of node.childNodes) {
      // A line's break may be inside its element, after it, or left to the style sheet.
      const isLine = child instanceof Element && child.matches(LINE) && !child.matches(NOT_CODE);
      if (isLine) code += `${codeOf(child).trimEnd()}\n`;
      else code += followsLine ? codeOf(child).replace(/^\n/, "") : codeOf(child);
      followsLine = isLine;
    }
    return code;
  }

  /**
   * Returns the line of a link that has become a title, or else an empty text.
   * @param {Element | null} element
   */
  function linkInTitle(element) {
    return element?.matches("figcaption") && LINK_AS_TITLE.test(element.textContent ?? "") ? `#${element.textContent}\n` : "";
  }

  /**
   * True if a node has nothing but buttons, line numbers, the name of the language or the block's link.
   * @param {Node} node
   * @returns {boolean}
   */
  function isDecoration(node) {
    if (node instanceof Text) return UNKNOWN_LANGUAGE.test(node.data.replace(/[\s\d]/g, ""));
    if (!(node instanceof Element) || node.matches(NOT_CODE) || linkInTitle(node)) return true;
    return !node.matches(MEDIA) && [...node.childNodes].every(isDecoration);
  }

  /** @param {Element} element */
  function hasContentBeside(element) {
    for (let sibling = element.parentNode?.firstChild; sibling; sibling = sibling.nextSibling) {
      if (sibling !== element && !isDecoration(sibling)) return true;
    }
    return false;
  }

  /**
   * Returns `pre` and the elements that a highlighter has put around it, the outermost first.
   * @param {Element} pre
   */
  function wrappersOf(pre) {
    const all = [pre];
    while (all[0].parentElement?.matches("div, figure, pre, code, table, tbody, tr, td") && !hasContentBeside(all[0])) {
      all.unshift(all[0].parentElement);
    }
    const isWrapper = (/** @type {Element} */ element) => element.matches("div, figure") && WRAPPER_CLASS.test(element.className);
    return all.slice(all.findIndex((element) => element.matches("pre") || isWrapper(element)));
  }

  /** @param {Element} element */
  function hasOtherLanguage(element) {
    const name = element.getAttribute("data-language") ?? element.getAttribute("data-lang") ?? LANGUAGE_CLASS.exec(element.className)?.[1];
    return name === "mermaid" || !UNKNOWN_LANGUAGE.test(name ?? "");
  }

  /**
   * True if code starts like a block: any settings and then its only link, or some settings and then a trace or a program.
   * @param {string} code
   * @param {boolean} mayHaveLostLabel true if a highlighter may have dropped the language; otherwise a lone link is a quotation
   */
  function looksLikeBlock(code, mayHaveLostLabel) {
    const lines = code.split("\n").map((line) => line.trim()).filter(Boolean);
    const start = lines.findIndex((line) => LINK_LINE.test(line) || !SETTING_LINE.test(line));
    if (start > 0 && lines[start].startsWith("sequenceDiagram")) return true;
    if (mayHaveLostLabel && takesFromMermaid(code)) return true;
    if (mayHaveLostLabel && /^title[:：]/.test(lines[0]) && lines.filter((line) => ROW_LINE.test(line)).length > 1) return true;
    const [heading, program, handler] = PROGRAM_BLOCK.map((pattern) => lines.findIndex((line) => pattern.test(line)));
    if (start !== 0 && heading >= 0 && heading < program && program < handler) return true;
    // Where the label cannot have been lost, a bare program is a quotation.
    if (mayHaveLostLabel && program < 0 && handler >= 0 && lines.some((line) => ASSUMPTION_LINE.test(line))) return true;
    const links = lines.filter((line) => LINK_LINE.test(line));
    return links.length === 1 && links[0] === lines[start] && (mayHaveLostLabel || lines.length > 1);
  }

  /**
   * True if the script's tag asks for Mermaid's sequence diagrams, and the code is one.
   * @param {string} code
   */
  function takesFromMermaid(code) {
    if (!document.querySelector("script[data-mermaid]") || unreadable.has(blockSource(code))) return false;
    const statements = code.trimStart().replace(/^---[^]*?\n[ \t]*---/, "").replace(/%%\{[^]*?(\}%%|$)|%%.*/g, "");
    return /^\s*sequenceDiagram\b/.test(statements);
  }

  /** Returns Mermaid's containers that become figures, and marks them so that its own script skips them. */
  function claimMermaidContainers() {
    const containers = [...document.querySelectorAll(MERMAID_CONTAINER)].filter((container) => takesFromMermaid(codeOf(container)));
    for (const container of containers) container.setAttribute("data-processed", "true");
    return containers;
  }

  /** @param {string} code */
  const blockSource = (code) => `#block=${encodeURIComponent(code.trimEnd())}`;

  /** Returns the outermost element of each block in the page, with the `src` of its figure. */
  function findBlocks() {
    /** @type {Map<Element, string>} */
    const blocks = new Map(claimMermaidContainers().map((container) => [container, blockSource(codeOf(container))]));
    for (const pre of document.querySelectorAll("pre")) {
      const inner = pre.querySelector("code") ?? pre;
      const isLabelled = inner.closest(LABELLED);
      if (!isLabelled && !/v1z?\/|sequenceDiagram|(title|program)[:：]|: assume = /.test(pre.textContent ?? "")) continue;
      if (pre.closest("bivalent-run, [contenteditable]") || pre.querySelector("pre") || pre.matches(MERMAID_CONTAINER)) continue;
      const code = linkInTitle(pre.previousElementSibling) + codeOf(inner);
      const isGutter = !/[^\s\d]/.test(code);
      if (isGutter) continue;
      const wrappers = wrappersOf(pre);
      const parts = [...wrappers, inner];
      // Highlighters that mark the code itself as text keep the name of an unknown language.
      const isText = [pre, inner].some((part) => part.matches(".language-text"));
      const mayHaveLostLabel = !isText && parts.some((part) => part.matches("[class]:not(code), [class*=language-], [data-language]"));
      const isBlock = inner.closest(LABELLED_MERMAID)
        ? takesFromMermaid(code)
        : isLabelled || (!parts.some(hasOtherLanguage) && looksLikeBlock(code, mayHaveLostLabel));
      if (isBlock) blocks.set(wrappers[0], blockSource(code));
    }
    return blocks;
  }

  /** Gives each block its figure, and removes the figures whose code has changed. */
  function updateFigures() {
    const blocks = findBlocks();
    if (blocks.size > 0 && !document.adoptedStyleSheets.includes(blockStyle)) document.adoptedStyleSheets.push(blockStyle);
    for (const figure of document.querySelectorAll("bivalent-run[data-block]")) {
      const block = /** @type {Element} */ (figure.parentElement);
      // A script of the page may have set another `src`.
      if (blocks.get(block) === figure.getAttribute("data-block")) blocks.delete(block);
      else figure.remove();
    }
    for (const [block, src] of blocks) {
      const figure = document.createElement("bivalent-run");
      figure.setAttribute("src", src);
      figure.setAttribute("data-block", src);
      figure.toggleAttribute("data-markdown");
      figure.addEventListener("error", ({ detail }) => figure.address === null && returnToMermaid(figure, detail.message));
      block.append(figure);
    }
  }

  /**
   * Removes a figure that failed, if it was taken from Mermaid.
   * @param {BivalentRun} figure
   * @param {string} message
   */
  function returnToMermaid(figure, message) {
    const nodes = claimMermaidContainers().filter((container) => blockSource(codeOf(container)) === figure.src);
    unreadable.add(figure.src);
    updateFigures();
    if (!figure.isConnected) console.warn(`bivalent-run: a diagram is left to Mermaid: ${message}`);
    for (const container of nodes) container.removeAttribute("data-processed");
    if (nodes.length > 0) globalThis.mermaid?.run?.({ nodes });
  }

  /** @param {MutationRecord} change */
  function affectsCode({ target, addedNodes, removedNodes }) {
    const element = target instanceof Element ? target : target.parentElement;
    const hasCode = (/** @type {Node} */ node) => node instanceof Element && (node.matches(`${CODE}, bivalent-run`) || node.querySelector(CODE));
    return element?.closest(CODE) || [...addedNodes, ...removedNodes].some(hasCode);
  }

  /** Resolves when a framework has probably hydrated the page. Before that, a new node makes it render the page again. */
  async function hydrated() {
    // A block that is still being parsed is incomplete.
    if (document.readyState === "loading") await new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
    // Mermaid starts when the page has loaded.
    claimMermaidContainers();
    if (document.readyState === "complete") return;
    await new Promise((resolve) => {
      addEventListener("load", () => (window.requestIdleCallback ?? setTimeout)(resolve));
      setTimeout(resolve, HYDRATION_TIMEOUT);
    });
  }

  /** Follows the page's blocks, which client-side navigation adds, changes and removes. */
  function watchBlocks() {
    blockStyle.replaceSync(BLOCK_STYLE);
    updateFigures();
    const observer = new MutationObserver((changes) => changes.some(affectsCode) && updateFigures());
    observer.observe(document, { childList: true, characterData: true, subtree: true });
  }

  function startWatchingBlocks() {
    if (typeof WebAssembly !== "undefined") hydrated().then(watchBlocks);
  }

  // Blocks need the engine, and a bundled or standalone script does not know where that is.
  if (scriptHome && isFirstCopy) startWatchingBlocks();
  else if (scriptHome) customElements.get("bivalent-run").adoptHome?.(scriptHome);
})();
