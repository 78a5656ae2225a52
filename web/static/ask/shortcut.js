// The key that opens the Ask panel: Cmd+K on a Mac, where Ctrl+K deletes text, and Ctrl+K elsewhere.

const onMac = /^(Mac|iP)/.test(navigator.platform);

/** @param {KeyboardEvent} event */
function isShortcut({ key, metaKey, ctrlKey, altKey, shiftKey }) {
  const hasModifier = onMac ? metaKey && !ctrlKey : ctrlKey && !metaKey;
  return hasModifier && !altKey && !shiftKey && key.toLowerCase() === "k";
}

/**
 * Reports whether the page offers the button. On a phone, the rounds have it in the menu.
 * @param {HTMLElement} button
 */
export function isOffered(button) {
  const menu = document.getElementById("ask-in-menu")?.closest("nav");
  return [button, menu].some((el) => el?.getClientRects().length);
}

/**
 * The key works only while the page offers the panel's button.
 * @param {HTMLElement} button
 * @param {() => void} open
 */
export function bindShortcut(button, open) {
  button.setAttribute("aria-keyshortcuts", onMac ? "Meta+K" : "Control+K");
  button.title = onMac ? "⌘K" : "Ctrl+K";

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (!isShortcut(event) || document.querySelector("dialog:modal")) return;
    if (isOffered(button)) {
      event.preventDefault();
      open();
    } else if (frameElement) {
      // The lesson around this challenge cancels the event if it opens its own panel.
      const wasHandled = !frameElement.dispatchEvent(new KeyboardEvent("keydown", event));
      if (wasHandled) event.preventDefault();
    }
  }
  addEventListener("keydown", onKey, { capture: true });
}
