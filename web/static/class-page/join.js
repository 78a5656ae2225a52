// A learner's page of a class: joining, leaving, and continuing a membership from another device.
import { byId } from "../../lib/dom.js";
import { takeFromLink } from "../../lib/link.js";

const { choose, classes } = lockstepProgress;
const roomPollInterval = 5_000;

/** @param {string} id */
const field = (id) => /** @type {HTMLInputElement} */ (byId(id));

/** @param {Record<string, string>} errors The phrases for errors that the server did not explain. */
export function startJoin(errors) {
  const { code, ...phrases } = /** @type {Record<string, string>} */ (
    byId("class-learner").dataset
  );
  const result = byId("class-result");
  let busy = false;
  /** @type {string | undefined} The notice that the learner was removed, as of the last render. */
  let removalNotice;

  const stored = () => classes.list().find((membership) => membership.code === code);

  /** Returns the stored membership, unless its row no longer exists. */
  function active() {
    const member = stored();
    return member?.gone ? undefined : member;
  }

  function render() {
    const isMember = Boolean(active());
    byId("class-member").hidden = !isMember;
    byId("class-join").hidden = isMember;

    const member = stored();
    if (!member) return;
    if (member.gone) result.textContent ||= member.gone;
    else if (result.textContent === removalNotice) result.textContent = ""; // the row is back
    removalNotice = member.gone;

    const { nickname, summary, token } = member;
    byId("class-nickname").textContent = phrases.member.replace("{nickname}", () => nickname);
    byId("class-summary").textContent = summary;
    field("class-link").value = `${location.origin}${location.pathname}#learner=${token}`;
  }

  /** Offers the room that the instructor has opened for the class. */
  async function showRoom() {
    const member = active();
    if (!member || busy || document.hidden) return;
    const { token, receipt } = member;
    const reply = await classes.post("room", { token, receipt }).catch(() => undefined);
    if (!reply) return;

    const link = byId("class-room");
    byId("class-live").hidden = !reply.room;
    link.setAttribute("href", link.dataset.base + reply.room);
  }

  /**
   * Runs one action at a time, and shows its outcome.
   * @param {() => Promise<string | void>} action Returns a message, if any.
   */
  async function perform(action) {
    if (busy) return;
    busy = true;
    const outcome = await action().catch(
      (error) => error.cause ?? errors[error.message] ?? errors.offline,
    );
    result.textContent = outcome ?? "";
    busy = false;

    render();
    showRoom();
    byId(active() ? "class-nickname" : "class-name").focus();
  }

  async function leave() {
    const token = stored()?.token;
    if (!token || !(await choose("leave-dialog"))) return;
    perform(() => classes.leave(token).then(() => phrases.left));
  }

  // Anyone can send a link, and following it would share this browser's results, so it asks first.
  function followLink() {
    const token = takeFromLink("learner");
    if (!token || token === stored()?.token) return;
    perform(async () => {
      const membership = await classes.post("report", { token });
      if (membership.code !== code) return;
      const question = phrases.adopt.replace("{nickname}", () => membership.nickname);
      byId("adopt-about").textContent = question;
      if (await choose("adopt-dialog")) await classes.adopt(membership);
    });
  }

  byId("class-join").onsubmit = (event) => {
    event.preventDefault();
    perform(() => classes.join(code, field("class-name").value));
  };
  byId("class-leave").onclick = leave;

  render();
  followLink();
  showRoom();
  setInterval(showRoom, roomPollInterval);
  classes.recheck(code);
  addEventListener("storage", render);
  addEventListener("hashchange", followLink);
}
