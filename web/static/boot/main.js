// Gives the viewer its services, and then starts it. This is the last script of a page.
import "./10-changes.js";
import "./20-keep.js";
import "./30-hear.js";
import "./lanes.js";
import "./frame.js";
import "./first-run.js";
import "./40-start.js";
