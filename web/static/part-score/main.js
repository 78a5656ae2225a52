// Scores the saved answers at the end of a part. server/site/lesson_score.go supplies the
// right ones, and wasm/course/saved.go defines the saved form.
import { byId, create } from "../../lib/dom.js";
import { onProgress } from "../../lib/events.js";
import { blockKey, lessonKey, readLocal } from "../../lib/saved.js";

/**
 * @typedef {{id: string, kind: string, optional?: boolean, editions: string[], options?: string[],
 *   right: string[], topic: string, url: string}} Question
 * @typedef {{slug: string, number: number, questions?: Question[]}} Lesson
 */

const panel = byId("part-score");
/** @type {Lesson[]} */
const lessons = JSON.parse(panel.dataset.lessons ?? "[]");

/** @param {string} name */
const part = (name) => /** @type {HTMLElement} */ (panel.querySelector(`[data-score=${name}]`));
/** @type {(href: string, text: string) => HTMLAnchorElement} */
const link = (href, text) => create("a", { href, textContent: text });

/**
 * @param {Lesson} lesson
 * @param {Question} question
 * @returns {boolean | undefined} Whether the saved answer is right; undefined if none applies.
 */
function judge(lesson, { id, kind, editions, options, right }) {
  const answer = readLocal(blockKey(`${lesson.slug}/${id}`, "answer"));
  const edition = readLocal(blockKey(`${lesson.slug}/${id}`, "edition"));
  if (!answer || (edition && !editions.includes(edition))) return undefined;
  if (kind === "number") return Number(answer.normalize("NFKC").replace(/[\s,'’_]/g, "").match(/^\d+/)?.[0]) === Number(right[0]);
  // Answers saved before the options had ids are indexes, which stand for a, b, c...
  const chosen = /^\d+$/.test(answer) ? [...answer].map((index) => options ? "abcdefghij"[Number(index)] : index) : answer.split(" ");
  if (options && !chosen.every((option) => options.includes(option))) return undefined;
  return chosen.length === right.length && right.every((option, i) => kind === "order" ? chosen[i] === option : chosen.includes(option));
}

function render() {
  const results = lessons.map((lesson) => (lesson.questions ?? [])
    .map((question) => ({ ...question, correct: judge(lesson, question) }))
    .filter(({ optional, correct }) => !optional || correct !== undefined));
  const all = results.flat();
  /** @param {typeof all} list */
  const tally = (list) => list.length ? `${list.filter(({ correct }) => correct).length} / ${list.length}` : "–";
  part("lesson").textContent = tally(results.at(-1) ?? []);
  part("part").textContent = tally(all);

  const unfinished = lessons.filter((lesson) => !readLocal(lessonKey(lesson.slug, "done")));
  part("done").textContent = `${lessons.length - unfinished.length} / ${lessons.length}`;
  part("unfinished").hidden = unfinished.length === 0;
  const label = part("unfinished").dataset.label ?? "#";
  part("unfinished").lastElementChild?.replaceChildren(...unfinished.map(({ slug, number }) => link(encodeURIComponent(slug), label.replace("#", String(number)))));

  const topics = new Map(all.filter(({ correct }) => correct === false).map(({ url, topic }) => [url, topic]));
  part("review").hidden = topics.size === 0;
  part("review").lastElementChild?.replaceChildren(...[...topics].map(([url, topic]) => create("li", {}, link(url, topic))));
  part("perfect").hidden = all.length === 0 || !all.every(({ correct }) => correct);
}

render();
onProgress(render);
