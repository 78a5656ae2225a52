// Fills in the panel below the last lesson of a part: the score, what is finished, and the topics
// to review. Its markup is in web/templates/lesson/score.html.
import { all, byId, create, find, setText, showCount } from "../../lib/dom.js";
import { onProgress } from "../../lib/events.js";
import { lessonKey, readLocal } from "../../lib/saved.js";
import { gradeLesson } from "./grade.js";

/** @import { GradedQuestion, Lesson } from "./grade.js" */

const panel = byId("part-score");
/** @type {Lesson[]} The part's lessons. The last one is this page's. */
const lessons = JSON.parse(panel.dataset.lessons ?? "[]");
const courseSlugs = panel.dataset.course?.split("/").filter(Boolean) ?? [];
/** The element that shows each question of this page, by id. A prediction is in its scene's figure. */
const places = new Map(
  all("[data-block=quiz], [data-block=predict]").map(({ id, dataset }) => [
    id,
    byId(dataset.scene ?? id),
  ]),
);
/** @type {Set<Element | undefined>} Those of the panel and the places that are on screen. */
const inView = new Set();

/** @param {string} name */
const field = (name) => /** @type {HTMLElement} */ (find(`[data-score=${name}]`, panel));

/** @param {string} slug */
const isUnfinished = (slug) => !readLocal(lessonKey(slug, "done"));

/** @param {GradedQuestion[]} questions */
const countRight = (questions) => questions.filter(({ result }) => result === "right").length;

/** @param {GradedQuestion[]} questions */
function formatScore(questions) {
  return questions.length > 0 ? `${countRight(questions)} / ${questions.length}` : "–";
}

/**
 * A finished part has another title, and the news in place of the table of scores.
 * @param {boolean} finished
 */
function showFinished(finished) {
  const title = byId("part-score-title");
  setText(title, title.dataset[finished ? "finished" : "unfinished"] ?? "");
  field("news").hidden = !finished;
  find("dl", panel)?.toggleAttribute("hidden", finished);
}

/**
 * Says how many questions were answered, and how much of the course is left.
 * @param {GradedQuestion[]} questions
 */
function showNews(questions) {
  const open = questions.filter(({ result }) => result === "open");
  showCount(field("answered"), questions.length - open.length, { right: countRight(questions) });
  showCount(field("open"), open.length);
  if (open.length > 0) {
    field("open").setAttribute("href", `${encodeURIComponent(open[0].slug)}#${open[0].id}`);
  }

  const lessonsLeft = courseSlugs.filter(isUnfinished).length;
  field("course").hidden = lessonsLeft > 0;
  field("onward").hidden = lessonsLeft === 0;
  // The panel has no such link if an elective part follows.
  if (field("left")) showCount(field("left"), lessonsLeft);
}

/** @param {Lesson[]} unfinished */
function showUnfinished(unfinished) {
  field("done").textContent = `${lessons.length - unfinished.length} / ${lessons.length}`;

  const line = field("unfinished");
  const label = line.dataset.label ?? "#";
  const links = unfinished.map(({ slug, number }) =>
    create("a", { href: encodeURIComponent(slug) }, label.replace("#", String(number))),
  );
  line.hidden = links.length === 0;
  line.lastElementChild?.replaceChildren(...links);
}

/**
 * Lists the topics of the wrong answers, each one once.
 * @param {GradedQuestion[]} questions
 */
function showReview(questions) {
  const wrong = questions.filter(({ result }) => result === "wrong");
  const topicByURL = new Map(wrong.map(({ url, topic }) => [url, topic]));
  const items = [...topicByURL].map(([href, topic]) =>
    create("li", {}, create("a", { href }, topic)),
  );
  field("review").hidden = items.length === 0;
  field("review").lastElementChild?.replaceChildren(...items);

  const isPerfect = questions.length > 0 && countRight(questions) === questions.length;
  field("perfect").hidden = !isPerfect;
}

/**
 * Reports whether the reader is at the panel, and has answered or scrolled past each question.
 * A short lesson shows its panel beside questions that the reader has yet to try.
 * @param {GradedQuestion[]} questions This page's.
 */
function hasReachedEnd(questions) {
  const open = questions.filter(({ result }) => result === "open");
  return inView.has(panel) && !open.some(({ id }) => inView.has(places.get(id)));
}

function render() {
  const questionsByLesson = lessons.map(gradeLesson);
  const ownQuestions = questionsByLesson.at(-1) ?? [];

  // Reaching the end completes this lesson, if the part's other lessons are completed.
  const othersAreFinished = !lessons.slice(0, -1).some(({ slug }) => isUnfinished(slug));
  if (othersAreFinished && hasReachedEnd(ownQuestions)) lockstepProgress.completeLesson();

  const questions = questionsByLesson.flat();
  field("lesson").textContent = formatScore(ownQuestions);
  field("part").textContent = formatScore(questions);

  const unfinished = lessons.filter(({ slug }) => isUnfinished(slug));
  showFinished(unfinished.length === 0);
  showNews(questions);
  showUnfinished(unfinished);
  showReview(questions);
}

render();
onProgress(render);

const observer = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    if (isIntersecting) inView.add(target);
    else inView.delete(target);
  }
  render();
});
for (const element of [panel, ...places.values()]) observer.observe(element);
