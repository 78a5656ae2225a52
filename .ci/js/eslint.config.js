// Patterns are relative to the repository root, where check.js runs ESLint.
import js from "@eslint/js";
import globals from "globals";

const browserFiles = ["web/static/**", "web/lib/**"];

// These would bypass web/lib, and with it the type checker.
const untypedNames = [
  ["MemberExpression[property.name=dataset]:matches([object.name=/^(stage|figure)$/], [object.property.name=/^(stage|figure)$/])", "stateOf from web/lib/figure.js"],
  ["CallExpression[callee.object.name=/^(stage|figure)$/][callee.property.name=/Attribute$/][arguments.0.value=/^data-/]", "web/lib/figure.js"],
  ["BinaryExpression[operator=in][right.callee.name=stateOf]", "hasState from web/lib/figure.js"],
  ["Identifier[name=/^(local|session)Storage$/]", "web/lib/saved.js"],
  [":matches(Literal[value=/^lockstep[.]/], TemplateElement[value.raw=/^lockstep[.]/])", "a key from web/lib/saved.js"],
  [":matches([callee.name=/Event$|^addEventListener$/], [callee.property.name=addEventListener])[arguments.0.value=/^lockstep/]", "web/lib/events.js"],
].map(([selector, remedy]) => ({ selector, message: `Use ${remedy}.` }));

export default [
  js.configs.recommended,
  {
    rules: {
      eqeqeq: ["error", "smart"],
      "no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
      "no-var": "error",
      "prefer-const": "error",
    },
  },
  { files: ["web/**"], languageOptions: { globals: { ...globals.browser, ...globals.worker } } },
  { files: browserFiles, languageOptions: { globals: { lockstepProgress: "readonly", lockstepViewer: "readonly" } } },
  { files: ["web/static/**"], ignores: ["**/*.test.*"], rules: { "no-restricted-syntax": ["error", ...untypedNames] } },
  { ignores: browserFiles, languageOptions: { globals: globals.node } },
  { files: ["**/*.test.*"], languageOptions: { globals: globals.node } },
  // A starter declares the names that the learner's code will use.
  { files: ["lessons/code/exercises/*/starter.mjs"], rules: { "no-unused-vars": "off" } },
];
