// The stage of the playground, the editor, a challenge or a room.
import "./10-dialog.js";
import "./20-form.js";
import "./30-space.js";
import "./40-page.js";
import "./50-fit.js";
import { setUpAddress } from "./address.js";
import { setUpAutoplay } from "./autoplay.js";
import { setUpCard } from "./card.js";
import { setUpSeries } from "./series.js";
import { setUpShare } from "./share.js";
import { setUpStepper } from "./stepper.js";
import { setUpTaps } from "./taps.js";
import { setUpTerminal } from "./terminal.js";
import { setUpExplore } from "./explore.js";
import { setUpPicker } from "./picker.js";

setUpAddress();
setUpAutoplay();
setUpCard();
setUpSeries();
setUpShare();
setUpStepper();
setUpTaps();
setUpTerminal();
setUpExplore();
setUpPicker();
