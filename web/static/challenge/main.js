// Challenges, on their own page and in a lesson.
import "./lesson.js";
import { keepAttempt } from "./saved.js";
import { setUpPage } from "./page.js";
import { setUpMoves } from "./moves.js";
import { loadStrips } from "./strips.js";

keepAttempt();
setUpPage();
setUpMoves();
loadStrips();
