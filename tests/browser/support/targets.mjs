// The size of touch targets. Axe accepts a small target if nothing lies near it, which depends on the scroll position.

import assert from "node:assert/strict";

/** The least width and height in CSS pixels (WCAG 2.5.8). */
const LEAST = 24;

const TARGETS = `a[href], button, input, select, textarea, summary,
  [role=button], [role=tab], [role=option], [role=slider], [role=checkbox], [role=separator][tabindex]`;

/** Fails with one line for each target that is too small, whether or not it is scrolled into view. */
export async function largeEnough(page) {
  const small = await page.locator(TARGETS).evaluateAll((targets, least) => {
    // A link within a sentence has the height of its line.
    const isInSentence = (target) =>
      getComputedStyle(target).display === "inline" && target.parentElement.textContent.trim() !== target.textContent.trim();
    const isUsable = (target) =>
      target.checkVisibility({ visibilityProperty: true }) && !target.closest(".hidden") && !target.disabled;
    // Lines are widened only for a finger. For a mouse, they would cover what lies beside them.
    const isTouch = matchMedia("(pointer: coarse)").matches;
    const sizeOf = (target) => {
      const box = target.getBoundingClientRect();
      const line = (thickness) => ({ width: isTouch ? parseFloat(thickness) : least, height: Math.hypot(box.width, box.height) });
      if (target.matches(".link-reach")) return line(getComputedStyle(target).strokeWidth);
      return target.matches(".divider") ? line(getComputedStyle(target, "::after").width) : box;
    };
    return targets.filter((target) => isUsable(target) && !isInSentence(target)).flatMap((target) => {
      const { width, height } = sizeOf(target);
      const tag = /^<[^>]*>/.exec(target.outerHTML)[0].slice(0, 160);
      return Math.min(width, height) < least - 0.01 ? [`${width.toFixed(1)} x ${height.toFixed(1)}: ${tag}`] : [];
    });
  }, LEAST);
  assert.deepEqual(small, []);
}
