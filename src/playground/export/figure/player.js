// @ts-check
// Plays the figure that is recorded in this page. Inside <bivalent-run>, it exchanges messages with
// the element. Nothing is fetched, and no text becomes markup.
// oxlint-disable-next-line no-unused-vars
const player = (() => {
  /**
   * @typedef {{ time: number, duration: number, text: string, verdicts: [string, string][] }} Moment
   * @type {{
   *   labels: string[], verdicts: [string, string, string][], description: string, first: number,
   *   poster: number, isRun: boolean, loopPause: number | null,
   *   captions: [number, string, number | null][], moments: Moment[], layouts: Layout[],
   * }}
   */
  const figure = JSON.parse(document.getElementById("figure")?.textContent ?? "");
  const { captions, moments, first } = figure;
  const [PLAY, PAUSE, TIMELINE, POSITION, TRY, LOADING, FAILED] = figure.labels;
  const last = moments.length - 1;
  /** The fraction of a step at which the stage rests. At 0, a message would cover its sender. */
  const REST = figure.layouts[0].class ? 0.5 : 0;
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const narrow = matchMedia("(max-width: 529px)");

  /** @type {(name: string, attributes?: Record<string, string>, children?: (Node | string)[]) => HTMLElement} */
  const html = (name, attributes = {}, children = []) => fill(document.createElement(name), attributes, children);
  /** @type {(data: string, attributes?: Record<string, string>) => SVGElement} */
  const icon = (data, attributes = { "aria-hidden": "true" }) =>
    svgElement("svg", { width: "16", height: "16", ...attributes }, [svgElement("path", { d: data })]);
  /** @param {number} number */
  const stop = (number) => html("span", { class: "stop", "aria-hidden": "true" }, [String.fromCharCode(97 + (number % 26))]);
  /** @type {(element: HTMLElement, frame: number) => void} */
  const place = (element, frame) => element.style.setProperty("--at", `${(100 * frame) / Math.max(last, 1)}%`);

  const picture = html("div", { class: "picture", role: "img", "aria-label": figure.description });
  const event = html("p", { class: "event" });
  const texts = captions.map(([, text], number) => html("p", {}, [stop(number), text]));
  const caption = html("div", { class: "captions", "aria-live": "polite" }, [event, ...texts]);
  const playButton = html("button", { class: "play" });
  const slider = fill(document.createElement("input"), { type: "range", max: `${last}`, "aria-label": TIMELINE });
  const stops = captions.map((_, number) => stop(number));
  stops.forEach((element, number) => place(element, captions[number][0]));
  const timeline = html("div", { class: "timeline" }, [...stops, slider]);
  const tryButton = html("button", { class: "try", hidden: "" }, [TRY]);

  /** @type {Map<string, HTMLElement>} */
  const verdictLines = new Map();
  for (const { verdicts } of moments) {
    if (verdictLines.has(String(verdicts))) continue;
    const items = verdicts.map(([status, text]) => {
      const [, title = "", data = ""] = figure.verdicts.find(([name]) => name === status) ?? [];
      return html("span", { class: status }, [icon(data, { role: "img", "aria-label": title }), text]);
    });
    verdictLines.set(String(verdicts), html("p", {}, items));
  }
  const verdicts = html("div", { class: "verdicts" }, [...verdictLines.values()]);
  document.querySelector("main")?.append(picture, caption, playButton, timeline, verdicts, tryButton);

  /** The playback position: a frame, plus the fraction of the way to the next one. */
  let at = figure.poster;
  let shownFrame = -1;
  let isPlaying = false;
  let hasMoved = false;
  let isVisible = false;
  /** The rest of the pause at a caption, in milliseconds. */
  let hold = 0;
  let previousTime = 0;
  let request = 0;
  /** @type {ReturnType<typeof createStage>} */
  let stage;
  /** The settings of a page that extends the player. Playback ends at the frames in `halts`. */
  const options = { speed: 1, halts: new Set(), onFrame: () => {} };

  /** @type {(event: string, detail?: unknown) => void} */
  const tell = (event, detail) => {
    if (parent !== window) parent.postMessage({ bivalent: 1, event, detail }, "*");
  };

  function position() {
    const { time, text, duration } = moments[shownFrame];
    return { step: first + shownFrame, steps: first + last, time, over: duration === 0, happened: text };
  }

  function layOut() {
    stage = createStage(figure.layouts[narrow.matches ? figure.layouts.length - 1 : 0]);
    picture.replaceChildren(stage.element);
    show();
  }

  function show() {
    const frame = Math.floor(at);
    stage.show(frame, reducedMotion.matches || at === frame ? REST : at - frame);
    place(timeline, at);
    if (frame === shownFrame) return;
    shownFrame = frame;
    slider.value = `${frame}`;
    slider.setAttribute("aria-valuetext", POSITION.replace("{step}", `${first + frame}`).replace("{last}", `${first + last}`));
    const current = captions.findLastIndex(([start]) => start <= frame);
    event.textContent = current < 0 ? moments[frame].text : "";
    [event, ...texts].forEach((element, index) => element.classList.toggle("shown", index === current + 1));
    stops.forEach((element, number) => element.classList.toggle("now", number === current));
    for (const [key, line] of verdictLines) line.classList.toggle("shown", key === String(moments[frame].verdicts));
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
    hold = Math.max(hold, figure.loopPause ?? 0);
    return figure.loopPause !== null && pause !== null;
  }

  function play() {
    if (last === 0) return;
    if (!hasMoved || at >= last) arrive(0);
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

  playButton.addEventListener("click", () => (isPlaying ? setPlaying(false) : play()));
  slider.addEventListener("input", () => seek(Number(slider.value)));
  tryButton.addEventListener("click", () => {
    seek(shownFrame);
    tell("try");
  });
  narrow.addEventListener("change", layOut);
  new IntersectionObserver((entries) => {
    isVisible = entries.at(-1)?.isIntersecting ?? false;
    schedule();
  }).observe(document.body);

  // A slide deck around the figure keeps its keys. The slider keeps the arrows.
  addEventListener("keydown", (press) => {
    const isPage = press.key.startsWith("Page");
    if (!isPage && (!press.key.startsWith("Arrow") || press.target === slider)) return;
    if (press.target === slider) press.preventDefault();
    tell("key", { key: press.key, keyCode: press.keyCode, shiftKey: press.shiftKey });
  });

  /** @type {Record<string, (argument: any) => void>} */
  const calls = {
    settings({ theme, controls, readonly }) {
      document.documentElement.classList.toggle("dark", theme === "dark");
      playButton.hidden = timeline.hidden = controls === "none" || last === 0;
      tryButton.hidden = Boolean(readonly);
    },
    play() {
      if (!reducedMotion.matches) play();
    },
    seek(step) {
      if (Number.isInteger(step)) seek(step - first);
    },
    key({ key }) {
      if (key === "ArrowLeft" || key === "ArrowRight") seek(shownFrame + (key === "ArrowLeft" ? -1 : 1));
    },
    loading(state) {
      tryButton.textContent = state === "failed" ? FAILED : LOADING;
    },
  };
  addEventListener("message", ({ data, source }) => {
    if (source === parent && data?.bivalent === 1 && Object.hasOwn(calls, data.call)) calls[data.call](data.argument);
  });

  calls.settings({ theme: matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light", readonly: true });
  layOut();
  setPlaying(false);
  tell("ready", { isRun: figure.isRun, step: first + shownFrame });
  return { options, position, seek, first, playButton, timeline };
})();
