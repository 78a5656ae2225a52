// Messages that CodeMirror shows below the lines they refer to.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

class Message extends WidgetType {
  /** @param {SourceMark} mark */
  constructor(mark) {
    super();
    this.mark = mark;
  }

  toDOM() {
    const message = Object.assign(document.createElement("div"), { className: "cm-message", textContent: this.mark.text });
    message.dataset.mark = this.mark.severity;
    return message;
  }
}

/** @type {import("@codemirror/state").StateEffectType<SourceMark[]>} */
export const setMarks = StateEffect.define();

export const marks = StateField.define({
  create: () => Decoration.none,
  update(decorations, { effects, changes, newDoc }) {
    /** @type {SourceMark[] | undefined} */
    const next = effects.find((effect) => effect.is(setMarks))?.value;
    if (!next) return decorations.map(changes);
    return Decoration.set(next.flatMap((mark) => {
      const { from, to } = newDoc.line(Math.min(mark.line, newDoc.lines));
      return [
        Decoration.line({ attributes: { "data-mark": mark.severity } }).range(from),
        Decoration.widget({ widget: new Message(mark), block: true, side: 1 }).range(to),
      ];
    }), true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
