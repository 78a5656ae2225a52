/** @type {import("stylelint").Config} */
export default {
  extends: "stylelint-config-recommended",
  rules: {
    "declaration-property-value-no-unknown": true,
    "no-descending-specificity": null, // compares selectors that can never match the same element
    "property-no-unknown": [true, { ignoreProperties: ["scroll-initial-target"] }], // newer than its list
  },
};
