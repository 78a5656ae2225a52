// Styles for CodeMirror. The colours are the page's custom properties, so both themes work.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/**
 * Safari before 26.2 needs the longhands.
 * @param {string} color
 */
const wavy = (color) => ({ textDecorationLine: "underline", textDecorationStyle: "wavy", textDecorationColor: color });

export const theme = [
  syntaxHighlighting(HighlightStyle.define([
    { tag: tags.keyword, color: "var(--c)" },
    { tag: [tags.string, tags.regexp], color: "var(--b)" },
    { tag: [tags.number, tags.bool, tags.null], color: "var(--a)" },
    { tag: [tags.typeName, tags.meta], color: "var(--d)" },
    { tag: tags.comment, color: "var(--muted)" },
  ])),
  EditorView.theme({
    "&": { height: "100%" },
    "&.cm-focused": { outline: "none" }, // the host element draws it
    ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
    ".cm-content": { caretColor: "var(--ink)" },
    ".cm-gutters": { border: "none", background: "var(--surface)", color: "var(--muted)" },
    ".cm-tooltip": { border: "1px solid var(--edge)", background: "var(--surface)" },
    ".cm-lintRange-warning": { backgroundImage: "none", ...wavy("var(--fault)") },
    ".cm-lintRange-error": { backgroundImage: "none", ...wavy("var(--broken)") },
    "[data-mark]": { "--mark": "var(--fault)", boxShadow: "inset 3px 0 var(--mark)" },
    "[data-mark=error]": { "--mark": "var(--broken)" },
    ".cm-message": {
      padding: "2px 8px 3px 12px", color: "var(--mark)", fontFamily: "var(--ui)", fontWeight: "600", whiteSpace: "normal",
    },
    ".cm-line[data-running]": { background: "var(--sunken)" },
    ".cm-line[data-running]::after": {
      content: "attr(data-running)", float: "right", padding: "0 6px", borderRadius: "4px",
      background: "var(--who, var(--ink))", color: "var(--surface)", fontWeight: "700",
    },
    ...Object.fromEntries([..."ABCDEF"].map((client) => (
      [`.cm-line[data-running=${client}]`, { "--who": `var(--${client.toLowerCase()})` }]
    ))),
  }),
];
