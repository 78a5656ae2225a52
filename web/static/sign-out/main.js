// Copies the links on the page that asks before signing out. That page may be projected, so it shows none.
import { all, copyField, create } from "../../lib/dom.js";

/** @param {HTMLElement} button */
function copyLink(button) {
  const status = /** @type {HTMLElement} */ (button.closest("li")?.querySelector("[role=status]"));
  for (const other of all(".sign-out-list [role=status]")) other.textContent = ""; // its link is replaced

  const field = create("input", { value: button.dataset.link, readOnly: true });
  button.after(field);
  copyField(field, status);
  field.remove(); // before the browser paints it
  button.focus();
}

for (const button of all("[data-link]")) {
  button.hidden = false;
  button.addEventListener("click", () => copyLink(button));
}
