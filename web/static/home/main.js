// The home page.
import "./menu.js";
import "./scene.js";
import { showProgress } from "./start.js";

showProgress();
