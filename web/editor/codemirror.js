// The entry point of the CodeMirror bundle, which only the code page loads.
import { autocompletion, closeBrackets, closeBracketsKeymap, insertBracket } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { Annotation, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { marks, setMarks } from "./marks.js";
import { theme } from "./theme.js";

/** Marks a change made by setText rather than by the user. */
const replaced = Annotation.define();

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setRunning = StateEffect.define();

const running = StateField.define({
  create: () => Decoration.none,
  update: (lines, change) => change.effects.find((effect) => effect.is(setRunning))?.value ?? lines.map(change.changes),
  provide: (field) => EditorView.decorations.from(field),
});

// When typing replaces highlighted text, Chromium tries to keep its colour with an inline
// style, which violates the content security policy. Making the edit here avoids that.
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, { state, dispatch }) {
    if (inputType !== "insertText" || !data || state.selection.main.empty) return false;
    dispatch(insertBracket(state, data) ?? state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true }));
    return true;
  },
});

/**
 * Replaces a text area with CodeMirror. In a shadow root CodeMirror uses constructed style
 * sheets, which the content security policy allows, instead of a style element.
 * @param {HTMLTextAreaElement} area
 * @param {() => void} onEdit
 * @returns {SourceEditor}
 */
export function createEditor(area, onEdit) {
  const host = Object.assign(document.createElement("div"), { className: area.className });
  const focused = document.activeElement === area;
  const view = new EditorView({
    parent: host.attachShadow({ mode: "open" }),
    doc: area.value,
    selection: focused ? { anchor: area.selectionStart, head: area.selectionEnd } : undefined,
    extensions: [
      lineNumbers(), highlightSpecialChars(), history(), indentOnInput(), bracketMatching(), closeBrackets(),
      autocompletion(), javascript({ typescript: true }), theme, running, marks, typeOverSelection, EditorView.lineWrapping,
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ "aria-label": area.ariaLabel ?? "", tabindex: "0" }),
      EditorView.updateListener.of(({ transactions }) => {
        if (transactions.some((change) => change.docChanged && !change.annotation(replaced))) onEdit();
      }),
    ],
  });
  area.replaceWith(host);
  if (focused) view.focus();

  /** @param {number} number */
  const lineAt = (number) => view.state.doc.line(Math.min(number, view.state.doc.lines));

  /**
   * Scrolls the editor only. CodeMirror's scrollIntoView would also scroll the page.
   * @param {number} number
   */
  function reveal(number, atTop = false) {
    view.requestMeasure({
      read: () => view.lineBlockAt(lineAt(number).from),
      write({ top, bottom }) {
        const { scrollTop, clientHeight } = view.scrollDOM;
        if (atTop) view.scrollDOM.scrollTop = top - view.defaultLineHeight;
        else if (top < scrollTop || bottom > scrollTop + clientHeight) view.scrollDOM.scrollTop = top - clientHeight / 2;
      },
    });
  }

  let previous = new Set();
  let marked = "[]";
  return {
    text: () => view.state.doc.toString(),
    setText(insert) {
      this.showMarks([]);
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert },
        annotations: [replaced.of(true), isolateHistory.of("full")],
      });
    },
    focus(line) {
      if (line) view.dispatch({ selection: { anchor: lineAt(line).from }, scrollIntoView: true });
      view.focus();
    },
    showProblem(problem, output = []) {
      /** @param {number | undefined} line @param {"error" | "warning"} severity @param {string} message */
      const underline = (line, severity, message) => {
        if (!line) return [];
        const { to, text } = lineAt(line);
        return [{ from: to - text.trimStart().length, to, severity, message }];
      };
      const notes = output.flatMap(({ line, text }) => underline(line, "warning", text));
      const errors = problem ? underline(problem.line, "error", problem.message ?? problem.title) : [];
      view.dispatch(setDiagnostics(view.state, [...errors, ...notes]));
      if (problem?.line) reveal(problem.line);
    },
    showMarks(next) {
      const key = JSON.stringify(next);
      if (key !== marked) view.dispatch({ effects: setMarks.of(next) });
      marked = key;
    },
    reveal,
    showRunning(lines, follow) {
      const decorations = lines.map(({ line, clients }) => (
        Decoration.line({ attributes: { "data-running": clients.join(" ") } }).range(lineAt(line).from)
      ));
      view.dispatch({ effects: setRunning.of(Decoration.set(decorations, true)) });
      const moved = lines.find(({ line }) => !previous.has(line));
      if (follow && moved && !view.hasFocus) reveal(moved.line);
      previous = new Set(lines.map(({ line }) => line));
    },
  };
}
