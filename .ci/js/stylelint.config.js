/** @type {import("stylelint").Config} */
export default {
  extends: "stylelint-config-recommended",
  rules: {
    "declaration-property-value-no-unknown": true,
    "no-descending-specificity": null, // compares selectors that can never match the same element
    "property-no-unknown": [true, { ignoreProperties: ["scroll-initial-target"] }], // newer than its list
    "selector-disallowed-list": [
      /:has\([^{]*:empty/,
      { message: "WebKit does not update :empty inside :has() when text changes. Use a sibling selector or an attribute." },
    ],
  },
};
