// @ts-check
// Fits the player's picture into its room, and keeps the names and the current event in view.
//
// A figure may be taller than the screen. It is whole until the reader moves it. From then on the
// player keeps to the part of its frame that is on screen, and the picture scrolls within it.

/**
 * The heights of the frame's parts that are off screen, and of the screen, in pixels.
 * @typedef {{ above: number, below: number, screen: number }} VisiblePart
 */

/**
 * @param {HTMLElement} main
 * @param {HTMLElement} picture
 */
// oxlint-disable-next-line no-unused-vars
function createViewport(main, picture) {
  /** The least scale of a diagram with its names at the top, and of any other picture. A taller one scrolls. */
  const [MIN_DIAGRAM_SCALE, MIN_SCALE] = [0.85, 0.55];
  /** The least scale in a what-if, whose comparison takes much of a phone's screen. */
  const MIN_WHAT_IF_SCALE = 0.75;
  /** The share of the screen that a scrolling picture keeps. The title gives way to it. */
  const MIN_SHARE = 0.4;
  /** The share of the picture's room up to which a long event is shown. */
  const MAX_EVENT_SHARE = 0.85;
  /** The most frames from one event of a diagram to the next, for which the network below it stays out of view. */
  const MAX_IDLE_FRAMES = 8;
  /** The frames for which the diagram is also in view before and after such events. */
  const MARGIN_FRAMES = 2;
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const pinned = fill(document.createElement("div"), { class: "pinned-names" });

  /** @type {Layout} */
  let layout;
  /** @type {ReturnType<typeof createStage>} */
  let stage;
  /** @type {ReturnType<typeof createStage> | undefined} A second drawing, cut to the names. */
  let names;
  /** @type {VisiblePart | null} */
  let visible = null;
  let isFollowing = false;
  let shownFrame = 0;
  let followedFrame = -1;
  let [above, below] = [0, 0];

  function fit() {
    const part = isFollowing ? visible : null;
    const [scrolled, wasAbove] = [picture.scrollTop, above];
    main.style.setProperty("--screen", part && `${part.screen}px`);
    const room = picture.clientHeight + above + below;
    const footer = main.getBoundingClientRect().bottom - below - picture.getBoundingClientRect().bottom;
    const [width, height] = layout.size;
    const isDiagram = layout.namesHeight > 0;
    // Other pictures have their names everywhere, so they are shown whole if possible.
    const roomOnScreen = part && !isDiagram ? Math.min(room, part.screen - footer) : room;
    // A picture grows only as far as it stays whole.
    const widest = Math.min(main.clientWidth / width, Math.max(roomOnScreen / height, 1));
    const leastScale = main.classList.contains("forked") ? MIN_WHAT_IF_SCALE : MIN_SCALE;
    const isWhole = roomOnScreen / height >= widest * (isDiagram ? MIN_DIAGRAM_SCALE : leastScale);
    const scale = isWhole ? Math.min(widest, roomOnScreen / height) : widest;
    const kept = isDiagram ? MIN_SHARE * (part?.screen ?? 0) : Math.min(height * scale, roomOnScreen);
    const spare = Math.max(Math.floor(room - kept), 0);
    below = Math.min(part?.below ?? 0, spare);
    above = Math.min(part?.above ?? 0, spare - below);
    main.style.setProperty("--above", `${above}px`);
    main.style.setProperty("--below", `${below}px`);
    picture.style.setProperty("--width", `${width * scale}px`);
    // Where the frame has room for the picture, scrolling the page shows all of it.
    const scrolls = height * scale > room + 1;
    picture.classList.toggle("scrolls", scrolls);
    if (scrolls) picture.tabIndex = 0;
    else picture.removeAttribute("tabindex");
    if (above !== wasAbove) picture.scrollTop = scrolled + above - wasAbove;
    markEdges();
  }

  function markEdges() {
    picture.classList.toggle("continues", picture.scrollTop + picture.clientHeight < picture.scrollHeight - 2);
    pinned.hidden = picture.scrollTop < 1 || layout.namesHeight === 0;
    if (pinned.hidden) return;
    if (!names) {
      names = createStage(withoutEvents(layout));
      pinned.replaceChildren(fill(names.element, { viewBox: `0 0 ${layout.size[0]} ${layout.namesHeight}` }));
    }
    names.show(shownFrame, 0);
  }

  const hasNetworkBelow = () => layout.namesHeight > 0 && layout.views.includes("stage");

  /** True if the diagram changes around the current frame. A lone event is not worth a jump there and back. */
  function isDiagramChanging() {
    const changes = layout.deltas.flatMap(({ parts }, frame) => (parts.some(([, name]) => isEvent(name)) ? [frame] : []));
    /** @type {(from: number, to: number) => boolean} */
    const isBriefWait = (from, to) => to - from <= MAX_IDLE_FRAMES && from - MARGIN_FRAMES <= shownFrame && shownFrame <= to + MARGIN_FRAMES;
    return changes.slice(1).some((to, nth) => isBriefWait(changes[nth], to));
  }

  /** Scrolls to the picture that is changing. */
  function follow(mayGlide = !reducedMotion.matches) {
    if (followedFrame === shownFrame) return;
    followedFrame = shownFrame;
    if (!isFollowing) {
      isFollowing = true;
      fit();
    }
    if (hasNetworkBelow() && !isDiagramChanging()) scrollToNetwork();
    else scrollToEvent(mayGlide);
  }

  /** Scrolls to what the opening caption describes: the state of the network, or else the diagram's event. */
  function showPoster() {
    if (hasNetworkBelow()) scrollToNetwork();
    else if (layout.namesHeight > 0) scrollToEvent(false);
  }

  function scrollToNetwork() {
    picture.scrollTop = picture.scrollHeight;
    markEdges();
  }

  /**
   * Scrolls the current event to the middle. Of one that is too long, it shows the end.
   * @param {boolean} mayGlide
   */
  function scrollToEvent(mayGlide) {
    if (picture.scrollHeight <= picture.clientHeight + 1) return;
    const drawing = stage.element.getBoundingClientRect();
    const namesHeight = (layout.namesHeight * drawing.height) / layout.size[1];
    const boxes = stage.current().map((element) => element.getBoundingClientRect());
    const room = picture.clientHeight - namesHeight;
    const end = Math.max(0, ...boxes.map(({ bottom }) => bottom - drawing.top));
    const start = Math.max(Math.min(end, ...boxes.map(({ top }) => top - drawing.top)), end - MAX_EVENT_SHARE * room);
    const isInView = start >= picture.scrollTop + namesHeight && end <= picture.scrollTop + picture.clientHeight;
    picture.scrollTo({ top: (start + end - room) / 2 - namesHeight, behavior: isInView && mayGlide ? "smooth" : "instant" });
    markEdges();
  }

  picture.addEventListener("scroll", markEdges);

  return {
    follow,
    showPoster,
    /** @param {Layout} next */
    setLayout(next) {
      if (next !== layout) {
        [layout, stage, names, shownFrame] = [next, createStage(next), undefined, 0];
        pinned.replaceChildren();
        picture.replaceChildren(pinned, stage.element);
      }
      followedFrame = -1;
      fit();
    },
    /** @param {VisiblePart | null} part null if the whole frame fits on the screen */
    setVisiblePart(part) {
      if (!visible && !part) return;
      // A reader who scrolls along a paused figure wants to see the rest, and not the current event.
      const isEntering = part && visible && part.above + part.below < visible.above + visible.below - 1;
      visible = part;
      followedFrame = -1;
      if (!isFollowing) return;
      fit();
      if (isEntering) follow(false);
    },
    /** @type {(frame: number, fraction: number) => void} */
    show(frame, fraction) {
      shownFrame = frame;
      stage.show(frame, fraction);
    },
  };
}
