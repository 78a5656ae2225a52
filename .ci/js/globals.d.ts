/** See web/static/bridge/main.js. */
declare var lockstep: import("../../web/static/bridge/main.js").Host;
declare var lockstepViewer: import("../../web/static/bridge/main.js").Viewer;
