// A lesson without questions is complete once the reader follows its Next button.
(() => {
  "use strict";

  const main = document.getElementById("lesson");
  if (!main || main.querySelector(":is([data-block=quiz], [data-block=predict]):not(.deeper *)")) return;
  main.querySelector(".lesson-next")?.addEventListener("click", () => {
    try {
      localStorage.setItem(`lockstep.lesson.${main.dataset.lesson}.done`, "yes");
      dispatchEvent(new Event("lockstep-kept"));
    } catch { // storage is disabled or full, and the page is about to close
    }
  });
})();
