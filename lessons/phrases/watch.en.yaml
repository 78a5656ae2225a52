# The problem list of serve --watch.

site.watch.problems: "Problems to fix. This page updates when you save."
site.watch.offline: "The server is not responding. Check that lockstep serve --watch is running."
