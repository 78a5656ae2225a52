// Fits text to a projector, which nobody scrolls. A stylesheet multiplies its font size by --fit.

const minScale = 0.4;
const scaleStep = 0.04;

/**
 * Shrinks the text of a box until it needs no scrolling.
 * @param {HTMLElement} box
 * @returns {number} the scale at which it fits
 */
export function fit(box) {
  for (let scale = 1; ; scale -= scaleStep) {
    box.style.setProperty("--fit", scale.toFixed(2));
    const fits = box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1;
    if (fits || scale <= minScale) return scale;
  }
}
