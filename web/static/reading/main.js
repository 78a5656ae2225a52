// A lesson without questions is complete once the reader follows its Next button.
import { emit } from "../../lib/events.js";
import { lessonKey, writeLocal } from "../../lib/saved.js";

const main = document.getElementById("lesson");
if (main && !main.querySelector(":is([data-block=quiz], [data-block=predict]):not(.deeper *)")) {
  main.querySelector(".lesson-next")?.addEventListener("click", () => {
    if (writeLocal(lessonKey(main.dataset.lesson, "done"), "yes")) emit(window, "lockstep-kept");
  });
}
