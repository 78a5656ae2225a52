// Fills in the lesson table and totals of the progress and completion pages.
import { all, byId } from "../../lib/dom.js";
import { lessonKey, readLocal } from "../../lib/saved.js";

const summary = byId("summary");

/**
 * Counts the storage keys that the elements list, and how many of them are set. A retired question
 * counts only if it was answered.
 * @param {HTMLElement[]} elements
 */
function count(elements) {
  const keys = elements.flatMap(({ dataset }) => dataset.keys?.split("\n") ?? []).filter(Boolean);
  keys.push(...elements.flatMap(({ dataset }) => dataset.retired?.split("\n") ?? []).filter((key) => readLocal(key)));
  return { done: keys.filter((key) => readLocal(key)).length, total: keys.length };
}

function render() {
  for (const cell of all("td[data-keys]")) {
    const { done, total } = count([cell]);
    cell.toggleAttribute("data-complete", total > 0 && done === total);
    if (cell.dataset.kind !== "lessons") {
      cell.textContent = total ? `${done} / ${total}` : "–";
      continue;
    }
    const slug = cell.parentElement?.querySelector("a")?.dataset.slug;
    const started = readLocal(lessonKey(slug, "place")) || count([...cell.parentElement?.querySelectorAll("td") ?? []]).done > 0;
    cell.textContent = summary.dataset[done ? "done" : started ? "started" : "new"] ?? "";
  }
  for (const sum of all("[data-total]")) {
    const { done, total } = count(all(`td[data-kind=${sum.dataset.total}]`));
    sum.textContent = `${done} / ${total}`;
  }
  const { done, total } = count(all("td[data-kind=lessons]"));
  const state = done === 0 ? "none" : done === total ? "complete" : "partial";
  for (const part of all("[data-completion]")) part.hidden = part.dataset.completion !== state;
}

render();
addEventListener("storage", render);
addEventListener("pageshow", render);

const nameField = document.getElementById("completion-name");
if (nameField instanceof HTMLInputElement) {
  const showName = () => all(".completion-name")[0].replaceChildren(nameField.value.trim());
  nameField.oninput = showName;
  showName();
  all("#completion-date")[0].textContent = new Date().toLocaleDateString(document.documentElement.lang, { dateStyle: "long" });
  all("#completion-print")[0].onclick = () => print();
}
