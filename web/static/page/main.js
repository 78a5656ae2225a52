// Runs on every page, before the first paint.
import "./start.js";
import "./visibility.js";
import "./rounds.js";
import "./sign-out.js";
import { supplyPopovers } from "./popover.js";

supplyPopovers();
