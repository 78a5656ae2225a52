// Safari has checkVisibility from version 17.4. This stand-in takes no options.
Element.prototype.checkVisibility ??= /** @this {Element} */ function () {
  return this.getClientRects().length > 0;
};
