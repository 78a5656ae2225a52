// Tells the viewer when the reader has passed the figures that follow a lesson's last question.
// Until then, answering does not complete the lesson.
import { all, byId } from "../../lib/dom.js";

/** Extends the window upward, so that a block which the reader has jumped over counts as passed. */
const windowAndAbove = "1000000px 0px 0px";

/** Rounding can keep a figure that is in view from counting as whole. */
const nearlyWhole = 0.9;

lockstepViewer.onStart(() => {
  const last = all(":is(figure.player, .quiz, .predict):not(.deeper *, [data-optional])").at(-1);
  const figure = last?.matches("figure") ? last : null;
  const threshold = figure ? nearlyWhole : 0;

  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ intersectionRatio }) => intersectionRatio >= threshold)) return;
      observer.disconnect();
      lockstepViewer.send("read-on", null);
    },
    { rootMargin: windowAndAbove, threshold },
  );
  observer.observe(figure ?? byId("lesson"));
});
