// The stage of the playground, the editor, a challenge or a room.
import "./10-dialog.js";
import "./20-form.js";
import "./30-space.js";
import "./40-page.js";
import "./50-fit.js";
import { setUpCard } from "./card.js";
import { offerConsoleWords } from "./console.js";
import { setUpShare } from "./share.js";
import { setUpTaps } from "./taps.js";
import { setUpExplore } from "./explore.js";
import { setUpPicker } from "./picker.js";

setUpCard();
offerConsoleWords();
setUpShare();
setUpTaps();
setUpExplore();
setUpPicker();
