// Replaces a page that may hold something of an instructor's, once its browser has signed out. The page
// may be in another tab, or come back from the back/forward cache. Leaving it also closes its sockets.
//
// The signal is a cookie that each sign-out changes. Unlike a message, it cannot be missed by a page that
// is frozen. It also reaches every page that the keys did, because cookies ignore ports.

const signedOutCookie = "lockstep-signed-out";
const checkIntervalMs = 500;

function lastSignOut() {
  try {
    return document.cookie.split("; ").find((pair) => pair.startsWith(`${signedOutCookie}=`));
  } catch {
    return undefined; // a sandboxed frame has no cookies
  }
}

function leaveAtSignOut() {
  let seen = lastSignOut();

  function check() {
    if (lastSignOut() === seen) return;
    seen = lastSignOut();
    document.documentElement.hidden = true; // the server may be slow to answer
    location.replace(location.pathname + location.search); // a fragment may hold a key
  }

  setInterval(check, checkIntervalMs); // for a window that is visible, such as the projector's
  for (const type of ["pageshow", "focus", "visibilitychange"]) addEventListener(type, check);
}

if (document.documentElement.hasAttribute("data-ends-at-sign-out")) {
  // A history entry keeps the form that led to it, with any token or key, until it is replaced.
  history.replaceState(history.state, "", location.href);
  leaveAtSignOut();
}
