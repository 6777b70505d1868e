// @ts-check
// Plays a recorded figure and its what-ifs. Nothing is fetched, and no text becomes markup.

/**
 * @typedef {[string, string]} Verdict
 * @typedef {{ time: number, duration: number, text: string, isLeftOut: boolean, verdicts: Verdict[] }} Moment
 * @typedef {{ status: string, headline: string, text: string, bounds: string, tick: [string, string] | null, unreached: string, difference: string, has_failure: boolean, start: string }} Fix
 * @typedef {{
 *   title: string, rule: [string, boolean][], bugs: string, description: string, messages: string[], isUntitled: boolean,
 *   first: number, poster: number, fork: number | null,
 *   endings: { text: string, verdict: Verdict | null }[], fix: Fix | null, attack: [string, string] | null, link: string | null,
 *   address: string | null, code: CodeLine[], loopPause: number | null,
 *   captions: [number, string, number | null][], letters: (string | null)[], moments: Moment[], layouts: Layout[],
 * }} Track
 * @typedef {{ labels: string[], verdicts: [string, string, string][], isRun: boolean, isComparison: boolean, tracks: Track[] }} RecordedFigure
 */

/**
 * Builds the player in `main`, which has a header with a heading and a paragraph.
 * @param {HTMLElement} main
 * @param {RecordedFigure} figure
 * @param {(event: string, detail?: any) => void} tell receives the player's events
 */
// oxlint-disable-next-line no-unused-vars
function createPlayer(main, figure, tell) {
  const { tracks } = figure;
  const [PLAY, PAUSE, TIMELINE, POSITION, TRY, LOADING, FAILED, ORIGINAL, NOW, BACK, RUN, CODE, FOLD, WHICH_FIX, CHECKED, SEARCH, MESSAGES, WITH_FIX, OPEN] = figure.labels;
  const FORK_ICON = "M2 13h12M3 13c4 0 3-8 10-8M10.5 2.5 13 5l-2.5 2.5";
  const BACK_ICON = "M6 3 3 6l3 3M3 6h6.5a3.5 3.5 0 0 1 0 7H7";
  const WIDEST_NARROW = 529;
  /** The least distance between the centres of two letters on the timeline, in pixels. */
  const STOP_PITCH = 21;
  /** The fraction of a step at which the stage rests. At 0, a message would cover its sender. */
  const REST = tracks[0].layouts[0].class ? 0.5 : 0;
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  let [track] = tracks;
  let { captions, moments, first } = track;
  let last = moments.length - 1;

  /** @type {(name: string, attributes?: Record<string, string>, children?: (Node | string)[]) => HTMLElement} */
  const html = (name, attributes = {}, children = []) => fill(document.createElement(name), attributes, children);
  /** @type {(data: string, attributes?: Record<string, string>) => SVGElement} */
  const icon = (data, attributes = { "aria-hidden": "true" }) =>
    svgElement("svg", { width: "16", height: "16", ...attributes }, [svgElement("path", { d: data })]);
  /** @param {number} number */
  const stop = (number) => {
    const letter = track.letters.length > 0 ? track.letters[number] : String.fromCharCode(97 + (number % 26));
    return html("span", { class: letter ? "stop" : "stop dot", "aria-hidden": "true" }, [letter ?? ""]);
  };
  /** @type {(element: HTMLElement, frame: number) => void} */
  const place = (element, frame) => element.style.setProperty("--at", `${(100 * frame) / Math.max(last, 1)}%`);
  /** @type {(number: number) => number} The frame of a stop. The fork's mark follows those of the captions. */
  const stopFrame = (number) => captions[number]?.[0] ?? track.fork;

  /** @param {string} status */
  function mark(status) {
    const [, title = "", data = ""] = figure.verdicts.find(([name]) => name === status) ?? [];
    return icon(data, { role: "img", "aria-label": title });
  }

  /** @param {Verdict} verdict */
  const chip = ([status, text]) => html("span", { class: `chip ${status}` }, [mark(status), html("span", {}, [text])]);

  /** @param {Fix} fix */
  function result({ status, headline, text, bounds, tick: sentence, unreached, difference, start }) {
    const search = html("button", { class: "search", hidden: "" }, [SEARCH]);
    search.addEventListener("click", () => tell("search", start));
    const [claim, rest, detail] = sentence ? [...sentence, text] : [headline, text, `${difference} ${bounds}`.trim()];
    const answer = html("p", {}, [html("b", {}, [claim]), claim.endsWith("。") ? "" : " ", rest]);
    const evidence = unreached ? html("details", {}, [html("summary", {}, [detail]), unreached]) : html("small", {}, [detail]);
    // The open details take their room from the picture.
    evidence.addEventListener("toggle", layOut);
    return html("div", { class: status }, [answer, evidence, html("small", {}, [CHECKED, " ", search])]);
  }

  /** @param {Track} compared */
  function comparison({ endings }) {
    const rows = endings.map(({ text, verdict }, row) => [html("b", {}, [row ? NOW : ORIGINAL]), html("p", {}, [text]), verdict ? chip(verdict) : html("span")]);
    return html("div", { class: "endings" }, rows.flat());
  }

  /**
   * Shows one of the children that share a cell. The others keep the cell's size constant.
   * @type {(cell: Element, shown: Element | undefined) => void}
   */
  const reveal = (cell, shown) => [...cell.children].forEach((child) => child.classList.toggle("shown", child === shown));

  const [heading, bugs] = main.querySelectorAll("header > *");
  const rule = html("p", { class: "off-rule" });
  const picture = html("div", { class: "picture", role: "img" });
  const viewport = createViewport(main, picture);
  const touch = createTouch(picture, () => ({ targets: currentLayout().targets, step: first + shownFrame }), onTouch);
  const loading = html("p", { class: "loading", role: "status" });
  const messages = html("ol", { class: "messages", "aria-label": MESSAGES });
  const event = html("p", { class: "event" });
  const caption = html("div", { class: "captions", "aria-live": "polite" });
  caption.hidden = figure.isComparison;
  const back = html("button", { class: "back" }, [icon(BACK_ICON), html("span", {}, [BACK])]);
  const choices = tracks.map(({ title, fix }, index) => (index ? html("button", { class: "what-if" }, [fix ? "" : icon(FORK_ICON), title]) : back));
  const hasFixes = tracks.some(({ fix }) => fix);
  // Below "Which fix works?", any other what-if would look like a fix.
  const others = hasFixes ? choices.filter((_, index) => index > 0 && !tracks[index].fix) : [];
  const buttons = html("div", { class: "what-ifs" }, [...choices.slice(1).filter((it) => !others.includes(it)), ...(tracks.length > 1 && !hasFixes ? [back] : [])]);
  const resultOf = tracks.map(({ fix }) => (fix ? result(fix) : undefined));
  const results = html("div", { class: "results", "aria-live": "polite" }, resultOf.filter((it) => it !== undefined));
  const question = tracks.some(({ fix }) => fix?.has_failure) ? html("h2", {}, [WHICH_FIX]) : "";
  const whatIfs = hasFixes ? html("div", { class: "fixes" }, [html("div", { class: "what-ifs others" }, others), question, buttons, results]) : buttons;
  const code = html("div", { class: "code", role: "group", "aria-label": CODE, tabindex: "0", translate: "no" });
  const tabs = [RUN, CODE].map((label) => html("button", {}, [label]));
  const playButton = html("button", { class: "play" });
  const slider = fill(document.createElement("input"), { type: "range", "aria-label": TIMELINE });
  const timeline = html("div", { class: "timeline is-last" });
  const tryButton = html("button", { class: "try", hidden: "" }, [TRY]);
  const homeLink = html("a", { class: "home", target: "_blank", rel: "noopener", hidden: "" }, [OPEN]);
  /** @type {HTMLElement[]} */
  let stops = [];
  /** @type {HTMLElement[]} */
  let texts = [];
  /** @type {HTMLElement | undefined} */
  let ending;

  /** @type {Map<string, HTMLElement>} */
  const verdictLines = new Map();
  for (const { verdicts } of tracks.flatMap((it) => it.moments)) {
    if (!verdictLines.has(String(verdicts))) verdictLines.set(String(verdicts), html("p", {}, verdicts.map(chip)));
  }
  const verdicts = html("div", { class: "verdicts" }, [...verdictLines.values()]);
  const controls = [playButton, timeline, tryButton, homeLink];
  main.append(verdicts, rule, picture, loading, messages, caption, ...(hasFixes ? [...controls, whatIfs] : [whatIfs, ...controls]));
  if (track.code.length > 0) {
    main.classList.add("has-code");
    verdicts.before(html("div", { class: "tabs" }, tabs));
    picture.before(code);
  }

  /** The playback position: a frame, plus the fraction of the way to the next one. */
  let at = 0;
  let shownFrame = -1;
  let isPlaying = false;
  let hasMoved = false;
  let isVisible = false;
  /** The rest of the pause at a caption, in milliseconds. */
  let hold = 0;
  let previousTime = 0;
  let request = 0;
  /** The settings of a page that extends the player. Playback ends at the frames in `halts`. */
  const options = { speed: 1, halts: new Set(), onFrame: () => {} };

  function position() {
    const { time, text, duration } = moments[shownFrame];
    return { step: first + shownFrame, steps: first + last, time, over: duration === 0, happened: text };
  }

  /**
   * Shows the poster of the original (0) or of a what-if.
   * @param {number} index
   */
  function select(index) {
    track = tracks[index];
    ({ captions, moments, first } = track);
    [last, at, hold, shownFrame, hasMoved] = [moments.length - 1, track.poster, 0, -1, false];
    heading.textContent = track.fix ? WITH_FIX.replace("{fix}", () => track.title) : track.title;
    tryButton.textContent = TRY;
    if (track.address) homeLink.setAttribute("href", track.address);
    loading.textContent = "";
    rule.replaceChildren(...track.rule.map(([text, isOff]) => (isOff ? html("del", {}, [text]) : text)));
    bugs.textContent = track.bugs;
    picture.setAttribute("aria-label", track.description);
    messages.replaceChildren(...track.messages.map((text) => html("li", {}, [text])));
    main.classList.toggle("untitled", (track.fix ? tracks[0] : track).isUntitled);
    choices.slice(1).forEach((button, nth) => button.setAttribute("aria-pressed", `${nth + 1 === index}`));
    main.classList.toggle("forked", index > 0 && !hasFixes);
    showVerdict(index);
    reveal(results, resultOf[index]);
    code.replaceChildren(...listCode(track.code, FOLD));
    showCode(isCodeShown());
    texts = captions.map(([, text], number) => html("p", {}, [stop(number), text]));
    ending = track.endings.length > 0 ? comparison(track) : undefined;
    const uncaptioned = moments.filter((_, frame) => captionAt(frame) < 0);
    const longest = uncaptioned.reduce((text, moment) => (moment.text.length > text.length ? moment.text : text), "");
    caption.replaceChildren(event, html("p", { class: "longest-event", "data-text": longest }), ...texts, ending ?? "");
    stops = captions.map((_, number) => stop(number));
    if (track.fork !== null && !track.fix) stops.push(html("span", { class: "stop fork" }, [icon(FORK_ICON)]));
    timeline.replaceChildren(...stops, fill(slider, { max: `${last}` }));
    placeStops();
    tell("track", index);
    layOut();
    setPlaying(false);
  }

  /** Moves the stops apart, by the rule of `spread_marks`. Without room for all letters, only the current stop has one. */
  function placeStops() {
    const width = timeline.clientWidth;
    const isCrowded = (stops.length - 1) * STOP_PITCH > width;
    timeline.classList.toggle("crowded", isCrowded);

    const pitch = isCrowded ? 0 : (STOP_PITCH * last) / Math.max(width, 1);
    const ordered = stops.map((element, number) => ({ element, frame: stopFrame(number) })).toSorted((a, b) => a.frame - b.frame);
    let freeFrom = 0;
    for (const [nth, { element, frame }] of ordered.entries()) {
      const latest = last - (ordered.length - 1 - nth) * pitch;
      const placed = Math.min(Math.max(frame, freeFrom), latest);
      place(element, placed);
      freeFrom = placed + pitch;
    }
  }

  /**
   * Marks the button of a fix with its result.
   * @param {number} index
   */
  function showVerdict(index) {
    const { fix } = tracks[index];
    if (!fix || choices[index].classList.contains(fix.status)) return;
    choices[index].classList.add(fix.status);
    choices[index].prepend(mark(fix.status));
  }

  const showVerdicts = () => tracks.forEach((_, index) => showVerdict(index));

  const isCodeShown = () => main.classList.contains("shows-code");

  /**
   * Shows the code in place of the picture, with its first marked line in view, or the picture again.
   * @param {boolean} isShown
   */
  function showCode(isShown) {
    main.classList.toggle("shows-code", isShown);
    tabs.forEach((tab, index) => tab.setAttribute("aria-pressed", `${Boolean(index) === isShown}`));
    const marked = code.querySelector(".marked");
    code.scrollTop = marked instanceof HTMLElement ? marked.offsetTop - code.clientHeight / 2 : 0;
  }

  /**
   * Returns the index of a frame's caption, or -1 if the frame shows the text of its event.
   * @param {number} frame
   */
  function captionAt(frame) {
    // The original's captions say nothing about the steps after the fork.
    const since = track.fork !== null && frame > track.fork ? track.fork : -1;
    return captions.findLastIndex(([start]) => since < start && start <= frame);
  }

  function currentLayout() {
    const isNarrow = main.clientWidth <= WIDEST_NARROW;
    return track.layouts[isNarrow ? track.layouts.length - 1 : 0];
  }

  /**
   * Reports a click on a process or a message, or a drag. If there is an engine, the answer is a call of `hold`.
   * @param {Gesture} gesture
   */
  function onTouch(gesture) {
    if (figure.isRun) tell("touch", { ...gesture, link: track.link, attack: track.attack, view: currentLayout().views.join() });
  }

  function layOut() {
    viewport.setLayout(currentLayout());
    show();
  }

  function show() {
    const frame = Math.floor(at);
    viewport.show(frame, reducedMotion.matches || at === frame ? REST : at - frame);
    if (hasMoved || track.fork !== null) viewport.follow();
    else viewport.showPoster();
    place(timeline, at);
    if (frame === shownFrame) return;
    shownFrame = frame;
    slider.value = `${frame}`;
    slider.setAttribute("aria-valuetext", POSITION.replace("{step}", `${first + frame}`).replace("{last}", `${first + last}`));
    const current = captionAt(frame);
    const drawn = moments.findLast((moment, nth) => nth <= frame && !moment.isLeftOut);
    const isBare = track.isUntitled && !hasMoved;
    event.textContent = current < 0 && drawn && !isBare ? drawn.text : "";
    reveal(caption, ending && frame === last ? ending : (texts[current] ?? event));
    reveal(verdicts, verdictLines.get(String(moments[frame].verdicts)));
    stops.forEach((element, number) => element.classList.toggle("now", number === current));
    if (caption.scrollHeight > caption.clientHeight) caption.tabIndex = 0;
    tell("step", position());
    options.onFrame();
  }

  /** @param {boolean} playing */
  function setPlaying(playing) {
    if (isPlaying && !playing) tell("stop", position());
    isPlaying = playing;
    playButton.setAttribute("aria-label", playing ? PAUSE : PLAY);
    playButton.replaceChildren(icon(playing ? "M4 3h3v10H4zM9 3h3v10H9z" : "M5.5 3.2v9.6L13 8z"));
    event.setAttribute("aria-live", playing ? "off" : "polite");
    schedule();
  }

  function schedule() {
    cancelAnimationFrame(request);
    previousTime = performance.now();
    if (isPlaying && isVisible) request = requestAnimationFrame(tick);
  }

  /** @param {number} frame */
  function seek(frame) {
    [at, hold, hasMoved] = [Math.min(Math.max(frame, 0), last), 0, true];
    show();
    setPlaying(false);
  }

  /**
   * Moves to a frame during playback. Returns false if playback ends there.
   * @param {number} frame
   */
  function arrive(frame) {
    const pause = captions.find(([start]) => start === frame)?.[2];
    [at, hold] = [frame, pause ?? 0];
    if (options.halts.has(frame)) return false;
    if (frame < last) return pause !== null || frame === 0;
    hold = Math.max(hold, track.loopPause ?? 0);
    return track.loopPause !== null && pause !== null;
  }

  function play() {
    if (last === 0) return;
    if (!hasMoved || at >= last) {
      if (track.fork === null || track.fork === last) arrive(0);
      else [at, hold] = [track.fork, 0];
    }
    if (Number.isInteger(at) && hold <= 0) at += REST;
    hasMoved = true;
    show();
    setPlaying(true);
  }

  function tick() {
    let left = Math.min(performance.now() - previousTime, 100) * options.speed;
    let continues = true;
    while (left > 0 && continues) {
      const frame = Math.floor(at);
      const duration = Math.max(moments[frame].duration, 1);
      const rest = (frame + 1 - at) * duration;
      if (hold > 0) {
        [left, hold] = [left - hold, hold - left];
        if (hold <= 0 && frame < last) at = frame + REST;
      } else if (frame === last) arrive(0);
      else if (left < rest) [at, left] = [at + left / duration, 0];
      else [left, continues] = [left - rest, arrive(frame + 1)];
    }
    show();
    if (continues) schedule();
    else setPlaying(false);
  }

  playButton.addEventListener("click", () => {
    if (isPlaying) return setPlaying(false);
    showCode(false);
    play();
    tell("watch");
  });
  tabs.forEach((tab, index) => tab.addEventListener("click", () => showCode(index > 0)));
  slider.addEventListener("input", () => {
    showCode(false);
    seek(Number(slider.value));
  });
  slider.addEventListener("change", () => tell("watch"));
  let pressedX = 0;
  timeline.addEventListener("pointerdown", ({ clientX }) => (pressedX = clientX));
  // A letter may have moved aside, so the slider under it can be at another step.
  timeline.addEventListener("click", ({ clientX }) => {
    const number = stops.map((element) => element.getBoundingClientRect()).findIndex(({ left, right }) => left <= pressedX && pressedX <= right);
    if (number < 0 || isDrag(Math.abs(clientX - pressedX))) return;
    showCode(false);
    seek(stopFrame(number));
    tell("watch");
  });
  tryButton.addEventListener("click", () => {
    seek(shownFrame);
    loading.textContent = "";
    if (track.attack) tell("attack", track.attack);
    tell("try", currentLayout().views.join());
  });
  choices.forEach((button, index) =>
    button.addEventListener("click", () => {
      // The button that leads back is about to be hidden.
      if (index === 0) choices[tracks.indexOf(track)].focus();
      select(track === tracks[index] ? 0 : index);
      if (track.fork !== null && !isCodeShown()) calls.play(null);
      tell("watch");
    }),
  );
  const timelineObserver = new ResizeObserver(placeStops);
  timelineObserver.observe(timeline);
  const observers = [
    new ResizeObserver(layOut),
    new IntersectionObserver((entries) => {
      isVisible = entries.at(-1)?.isIntersecting ?? false;
      schedule();
    }),
  ];
  for (const observer of observers) observer.observe(main, { box: "border-box" });

  /** @type {Record<string, (argument: any) => void>} */
  const calls = {
    settings({ controls, readonly, takesGestures }) {
      picture.classList.toggle("is-interactive", Boolean(takesGestures) && figure.isRun);
      whatIfs.hidden = controls === "none";
      playButton.hidden = timeline.hidden = controls === "none" || last === 0;
      tryButton.hidden = Boolean(readonly);
      // The button leads to the engine too, so the link takes its place only where that is missing.
      homeLink.hidden = !track.address || !readonly || controls === "none";
      // In a shadow root, WebKit does not update a `:has()` rule when `hidden` changes.
      timeline.classList.toggle("is-last", Boolean(tryButton.hidden && homeLink.hidden));
      for (const search of results.querySelectorAll("button")) search.hidden = Boolean(readonly);
      layOut();
    },
    visible(part) {
      viewport.setVisiblePart(part);
    },
    play(isAskedFor) {
      if (isAskedFor || !reducedMotion.matches) play();
    },
    pause() {
      setPlaying(false);
    },
    step(steps) {
      if (Number.isInteger(steps)) seek(shownFrame + steps);
    },
    track(index) {
      if (Number.isInteger(index) && tracks[index]) select(index);
    },
    seek(step) {
      if (Number.isInteger(step)) seek(step - first);
    },
    key({ key }) {
      if (key === "ArrowLeft" || key === "ArrowRight") seek(shownFrame + (key === "ArrowLeft" ? -1 : 1));
    },
    hold({ item, step }) {
      seek(step - first);
      touch.hold(item);
      loading.textContent = LOADING;
    },
    loading(state) {
      if (state === "failed" && loading.textContent) {
        touch.hold();
        loading.textContent = FAILED;
      }
      tryButton.textContent = state === "failed" ? FAILED : LOADING;
    },
  };

  function destroy() {
    cancelAnimationFrame(request);
    for (const observer of [timelineObserver, ...observers]) observer.disconnect();
  }

  select(0);
  return { options, position, seek, first, playButton, timeline, slider, calls, showVerdicts, destroy };
}
