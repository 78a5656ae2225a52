// Enables the cheat sheet's print button.
import { byId } from "../../lib/dom.js";

const button = byId("sheet-print");
button.hidden = false;
button.onclick = () => print();
