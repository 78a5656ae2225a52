// The menu's Lessons link only scrolls the home page, which would leave the menu open.

const menu = document.getElementById("site-nav");
menu?.addEventListener("click", () => menu.hidePopover());
