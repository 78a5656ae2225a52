// A lesson's questions and guided scenes.
import "./10-answer.js";
import "./20-order.js";
import "./guide.js";
import "./read-on.js";
