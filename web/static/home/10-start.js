// Points the home page's main button at the lesson to continue.
(() => {
  "use strict";

  const button = document.getElementById("start");
  if (!(button instanceof HTMLAnchorElement)) return;
  const lessons = [...document.querySelectorAll("a")].filter((link) => link.dataset.slug);

  const update = () => {
    const next = lockstepProgress.resume(lessons);
    if (!next) {
      button.href = "play";
      button.textContent = button.dataset.complete ?? "";
      return;
    }
    button.href = next.href;
    button.textContent = (next.started ? next.link.dataset.resume : button.dataset.start) ?? "";
  };
  update();
  addEventListener("pageshow", update);
  addEventListener("storage", update);

  // The menu's Lessons link only scrolls this page, which would leave the menu open.
  const menu = document.getElementById("site-nav");
  menu?.addEventListener("click", () => menu.togglePopover(false));
})();
