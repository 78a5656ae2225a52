// Starts the page of a class that data-page names. The instructor's table also has class-table.js.
import { byId, create } from "../../lib/dom.js";
import { dropKeysFromAddress, takeFromLink } from "../../lib/link.js";
import { membershipsKey } from "../../lib/saved.js";
import { startJoin } from "./join.js";

const { classes } = lockstepProgress;
const settings = /** @type {Record<string, string>} */ (byId("class").dataset);

/** Lists the classes that this browser has joined. */
function startIndex() {
  const list = byId("class-joined");

  /** @param {ClassMembership} membership */
  const item = ({ code, title, nickname }) =>
    create("li", {}, create("a", { href: list.dataset.base + code }, title), " ", nickname);

  function render() {
    const joined = classes.list().filter(({ gone }) => !gone);
    list.hidden = joined.length === 0;
    list.replaceChildren(...joined.map(item));
  }

  render();
  addEventListener("storage", ({ key }) => {
    if (key === membershipsKey) render();
  });
}

/** Submits the key of an instructor's link. */
function startKey() {
  const field = /** @type {HTMLInputElement} */ (byId("class-key"));
  function followLink() {
    field.value = takeFromLink("key") ?? "";
    if (field.value) field.form?.requestSubmit();
  }
  followLink();
  addEventListener("hashchange", followLink);
}

/** @type {Record<string, () => void>} */
const starters = {
  index: startIndex,
  join: () => startJoin(settings),
  key: startKey,
  table: dropKeysFromAddress,
};

const privateLink = /** @type {HTMLInputElement | null} */ (byId("class-link"));
privateLink?.addEventListener("focus", () => privateLink.select());
classes.restored.then(starters[settings.page]);
