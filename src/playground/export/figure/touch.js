// @ts-check
// Finds the process or message that the reader points at, in a network or a diagram, and marks it.

/**
 * A process as in `p0` or a message as in `0-3`, and the step at which the reader acts on it. A drag has no item.
 * @typedef {{ item: string, step: number }} Gesture
 */

/**
 * True if a pointer that is this far from its press drags instead of clicking, as in src/page/platform/press.rs.
 * @param {number} pixels
 */
function isDrag(pixels) {
  return pixels > 12;
}

/**
 * @param {HTMLElement} picture
 * @param {() => { targets: Target[], step: number }} shown returns the diagram's targets and the current step
 * @param {(gesture: Gesture) => void} onGesture
 */
// oxlint-disable-next-line no-unused-vars
function createTouch(picture, shown, onGesture) {
  /** The distance by which a pointer may miss, in pixels. */
  const REACH = 14;
  const outline = svgElement("polyline", { class: "aimed" });
  /** @type {Gesture | undefined} Messages move on between a press and its click. */
  let pressed;
  /** @type {PointerEvent | undefined} The press that may still become a drag. */
  let press;
  let isHeld = false;

  /** The parts of the second of two pictures have a prime after their names. */
  const itemOf = (/** @type {Element} */ element) => element.closest("[data-part]")?.getAttribute("data-part")?.replace("'", "") ?? "";

  /** @type {(point: DOMPoint, from: number[], to: number[]) => number} */
  function distanceToPiece({ x, y }, [fromX, fromY], [toX, toY]) {
    const [dx, dy] = [toX - fromX, toY - fromY];
    const along = Math.min(Math.max(((x - fromX) * dx + (y - fromY) * dy) / (dx * dx + dy * dy || 1), 0), 1);
    return Math.hypot(fromX + along * dx - x, fromY + along * dy - y);
  }

  /**
   * Returns the nearest gesture within reach.
   * @param {PointerEvent} event
   * @returns {Gesture | undefined}
   */
  function gestureAt({ target, clientX: x, clientY: y }) {
    const drawing = /** @type {Element} */ (target).closest(":is(.picture, .pinned-names) > svg");
    if (!(drawing instanceof SVGSVGElement)) return undefined;
    const { targets, step } = shown();
    const candidates = [];

    // Processes come first, so they win over a message that covers them.
    for (const element of drawing.querySelectorAll(".process .body, .token")) {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const distance = Math.hypot(Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0));
      candidates.push({ item: itemOf(element), step, distance });
    }

    const point = new DOMPoint(x, y).matrixTransform(drawing.getScreenCTM()?.inverse());
    for (const [item, first, last, corners] of targets) {
      const distance = Math.min(...corners.slice(1).map((corner, index) => distanceToPiece(point, corners[index], corner)));
      candidates.push({ item, step: Math.min(Math.max(step, first), last), distance });
    }

    const [nearest] = candidates.filter(({ distance }) => distance <= REACH).sort((a, b) => a.distance - b.distance);
    return nearest && { item: nearest.item, step: nearest.step };
  }

  /** @param {string} [item] */
  function outlineInDiagram(item) {
    const corners = shown().targets.find(([name]) => name === item)?.[3];
    if (corners) picture.querySelector(":scope > svg")?.append(fill(outline, { points: corners.join(" ") }));
    else outline.remove();
  }

  /** @param {Gesture} [gesture] */
  function hover(gesture) {
    if (isHeld) return;
    picture.classList.toggle("aims", Boolean(gesture));
    outlineInDiagram(gesture?.item);
  }

  /**
   * Asks for the engine once a press has become a drag, which only the engine can follow.
   * @param {PointerEvent} event
   */
  function noticeDrag({ buttons, clientX, clientY }) {
    if (buttons !== 1) press = undefined;
    if (!press || !isDrag(Math.hypot(clientX - press.clientX, clientY - press.clientY))) return;
    press = pressed = undefined;
    onGesture({ item: "", step: shown().step });
  }

  picture.addEventListener("pointermove", (event) => {
    noticeDrag(event);
    if (event.pointerType === "mouse" && picture.classList.contains("is-interactive")) hover(gestureAt(event));
  });
  picture.addEventListener("pointerleave", () => hover());
  picture.addEventListener("pointerdown", (event) => {
    pressed = gestureAt(event);
    // A finger that moves scrolls the article, and causes no click.
    press = event.pointerType !== "touch" && event.target instanceof SVGElement ? event : undefined;
  });
  picture.addEventListener("click", () => pressed && onGesture(pressed));

  return {
    /**
     * Shows an item as pressed until the next call.
     * @param {string} [item]
     */
    hold(item) {
      isHeld = item !== undefined;
      outlineInDiagram(item);
      for (const element of picture.querySelectorAll(".process, .token")) {
        element.classList.toggle(element.matches(".process") ? "is-pressed" : "chosen", itemOf(element) === item);
      }
    },
  };
}
