// The form for a presenter's own question. Its draft survives a reload.
import { button, onAction, part, show } from "./dom.js";
import { act } from "./state.js";

const draftKey = `lockstep-ask-${document.body.dataset.room}`;

/** @returns {string[]} */
function loadDraft() {
  try {
    return JSON.parse(sessionStorage.getItem(draftKey) ?? "[]");
  } catch {
    return [];
  }
}

/** @param {HTMLElement} form */
function setUp(form) {
  const fields = [...form.querySelectorAll("input")]; // the question, then its options
  const values = () => fields.map((field) => field.value);
  const hiddenFields = () => fields.filter((field) => field.parentElement?.hidden);

  const addOption = () => {
    const [field, ...rest] = hiddenFields();
    show(field.parentElement, true);
    show(button("add-option"), rest.length);
    return field;
  };
  const saveDraft = () => {
    try {
      sessionStorage.setItem(draftKey, JSON.stringify(values()));
    } catch {
      // Storage is disabled or full.
    }
  };
  /** @param {string[]} draft */
  const fill = (draft) => {
    fields.forEach((field, i) => { field.value = draft[i] ?? ""; });
    while (hiddenFields().some((field) => field.value)) addOption();
    if (draft.some(Boolean)) form.closest("details")?.setAttribute("open", "");
  };

  fill(loadDraft());
  onAction("add-option", () => addOption().focus());
  form.addEventListener("input", saveDraft);
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const [ask, ...options] = values().map((text) => text.trim());
    if (!await act({ do: "poll-ask", ask, options: options.filter(Boolean) })) return;
    fill([]);
    saveDraft();
  });
}

const form = part("ask-form");
if (form) setUp(form);
