// A link carries a credential in its fragment, which the browser does not send to the server.

/**
 * Removes a credential from the address and returns it.
 * @param {string} name
 */
export function takeFromLink(name) {
  const value = new URLSearchParams(location.hash.slice(1)).get(name);
  if (value) history.replaceState(null, "", location.pathname);
  return value;
}

/**
 * Keeps a saved link's key out of the history of a page that does not need it, because its browser has
 * the key already. After signing out, that entry would open the page again.
 */
export function dropKeysFromAddress() {
  takeFromLink("key");
  addEventListener("hashchange", () => takeFromLink("key"));
}
