// Decides what the presenter's Next and Previous do. A press is a list of commands, which
// clicker.js runs, and a label, which tells the presenter in advance what Next will do. The
// functions are pure, so press.test.js can give whole talks without a browser.
//
// Every vote takes the same presses: ask, show the counts, play. A show of hands has no counts.
// A ballot is a vote on a move in the rounds.
//
// A "what if", a learner's run, the shop, a demo and a poll that is asked out of turn are detours,
// after which the list of steps continues.
import { isDone, locate } from "./position.js";
import { hasVotes, isShowOfHands, isTie, rank } from "./ranking.js";

/** @typedef {import("./press-types.js").Step} Step */
/** @typedef {import("./press-types.js").Room} Room */
/** @typedef {import("./press-types.js").Stage} Stage */
/** @typedef {import("./press-types.js").Live} Live */
/** @typedef {import("./press-types.js").Command} Command */
/** @typedef {import("./press-types.js").Label} Label */
/** @typedef {import("./press-types.js").Press} Press */
/** @typedef {import("./frames.js").Poll} Poll */

/**
 * The arguments of a press, with the position that follows from them.
 * @typedef {object} Talk
 * @property {Step[]} steps
 * @property {Room} room
 * @property {Stage} stage
 * @property {Step} [here] The current step. A learner's run and a demo out of turn have none.
 * @property {number} index Its index in steps, or -1.
 * @property {boolean} exact The picture has not moved on from that step.
 */

/** @type {(steps: Step[], room: Room, stage: Stage) => Talk} */
function talkAt(steps, room, stage) {
  const { index = -1, exact = false } = locate(steps, room, stage) ?? {};
  return { steps, room, stage, index, here: steps[index], exact };
}

/**
 * Returns what a press does, or undefined if it does nothing now.
 * @param {"next" | "previous"} direction
 * @param {Step[]} steps those of every row, ticked or not
 * @param {Room} room
 * @param {Stage} stage
 * @returns {Press | undefined}
 */
export function press(direction, steps, room, stage) {
  // A task covers the stage, which leaves only a poll to act on.
  const canAct = room.task ? room.poll : stage.ready;
  if (!canAct) return undefined;

  const talk = talkAt(steps, room, stage);
  if (direction === "next") return holdAtVerdict(stage, next(talk));
  const commands = previous(talk);
  return commands.length > 0 ? { commands } : undefined;
}

/**
 * Returns the commands that reveal a prediction's answer, once the picture shows its outcome.
 * They finish a press that has the command { expect: "outcome" }.
 * @type {(steps: Step[], room: Room, stage: Stage) => Command[]}
 */
export function atOutcome(steps, room, stage) {
  const { poll } = room;
  if (!stage.ready || !poll?.graded || poll.phase !== "closed" || isRevealed(poll)) return [];
  return awaitsOutcome(talkAt(steps, room, stage), poll) ? [] : reveal(poll);
}

// ---- Building a press ----

/** @type {(phrase: string, ...commands: Command[]) => Press} */
const labeled = (phrase, ...commands) => ({ label: { phrase }, commands });

/** @type {(phrase: string, values: Record<string, string | Label>, ...commands: Command[]) => Press} */
const labeledWith = (phrase, values, ...commands) => ({ label: { phrase, values }, commands });

/** @type {(first: Command[], then: Press | undefined) => Press | undefined} */
const prepend = (first, then) => then && { ...then, commands: [...first, ...then.commands] };

/** @type {(question: string | undefined) => Command} */
const ask = (question) => ({ do: "poll-ask", predict: question });

const endPoll = { do: "poll-end" };
const nextBeat = labeled("room.next.step", { tell: "next" });

// ---- Next ----

/** @param {Talk} talk */
function next(talk) {
  const { poll, ballot } = talk.room;
  const { live } = talk.stage;
  if (poll && !ballot) return advancePoll(talk, poll);
  if (live) return nextInDemo(talk, live);
  if (!poll || !ballot) return forward(talk);
  if (isVoting(talk)) return advanceBallot(talk, poll, ballot);

  // An earlier release opened a repair's vote on the result of its break, one step early.
  const to = nextStep(talk);
  const openedEarly = to?.challenge === poll.question && isVoted(talk, to);
  return openedEarly ? forward(talk) : prepend([endPoll], forward(talk));
}

/**
 * Goes on with the picture, or else to the next step.
 * @param {Talk} talk
 * @returns {Press | undefined}
 */
function forward(talk) {
  const { here, exact, index, stage } = talk;
  if (here?.kind === "slide" || here?.kind === "demo") return leave(talk);
  if (stage.shop) return labeled("room.next.play", { tell: "play" });

  // A learner's run and a scene without stops are played beat by beat, to their end.
  if (!here) return stage.ended ? labeled("room.resume", { leave: "run" }) : nextBeat;
  if (here.kind === "free") return stage.ended ? leave(talk) : nextBeat;

  // The rounds.
  if (here.kind === "result" && stage.nextSide) {
    return { label: { text: stage.nextSide }, commands: [{ side: 1 }] };
  }
  if (stage.rounds) {
    return here.kind === "choice" ? nextInChoice(talk, here, stage.rounds) : leave(talk);
  }

  // A lesson's figure.
  if (!exact && stage.whatIf) {
    return stage.ended || stage.lastBeat ? labeled("room.resume", { do: "resume" }) : nextBeat;
  }
  const isPlayingToStop = exact && stage.playing && !here.run;
  return isPlayingToStop ? labeled("room.next.skip", { goTo: index, animate: false }) : leave(talk);
}

/**
 * Reports whether the talk includes a step. It includes the slide on screen even if that is not ticked.
 * @type {(talk: Talk, step: Step) => boolean}
 */
const isIncluded = ({ here }, { row, skipped, unasked }) =>
  (!skipped || row === here?.row) && !unasked;

/**
 * Returns the step after the current one and its poll.
 * @param {Talk} talk
 */
function nextStep(talk) {
  if (!talk.here) return undefined;
  return talk.steps.slice(talk.index + 1).find((step) => {
    const continuesPoll = step.poll && step.kind !== "ask";
    return !continuesPoll && isIncluded(talk, step) && !isDone(step, talk.room);
  });
}

/**
 * Goes to the next step, or ends the talk.
 * @param {Talk} talk
 * @returns {Press | undefined}
 */
function leave(talk) {
  const { steps, room } = talk;
  const to = nextStep(talk);
  if (!to) return room.incomplete ? undefined : labeled("room.next.end", { leave: "talk" });

  const label = { text: to.label };
  if (to.kind === "ask") return { label, commands: [ask(to.poll)] };
  if (to.kind === "demo") return enterDemo(talk, to);

  const arrive = { goTo: steps.indexOf(to), animate: true };
  if (!isVoted(talk, to)) return { label, commands: [arrive] };

  const openVote = room.poll?.question === to.challenge ? [] : [ask(to.challenge)];
  return labeledWith("room.next.vote", { step: label }, arrive, ...openVote);
}

// ---- Polls ----

/** @param {Poll} poll */
const isRevealed = (poll) => poll.right !== undefined;

/** @param {Poll} poll */
function showCounts({ phase, shown }) {
  const commands = [];
  if (phase === "open") commands.push({ do: "poll-close" });
  if (!shown) commands.push({ do: "poll-show", on: true });
  return commands;
}

/**
 * The room needs one command to end a vote, and another to rule out a second vote.
 * @param {Poll} poll
 */
function endVoting({ phase, round }) {
  const commands = [];
  if (phase === "open") commands.push({ do: "poll-close" });
  if (phase !== "closed" && round === 1) commands.push({ do: "poll-close" });
  return commands;
}

/** @param {Poll} poll */
function reveal(poll) {
  const counts = hasVotes(poll) && !poll.shown ? [{ do: "poll-show", on: true }] : [];
  return [...counts, { do: "poll-reveal", on: true }];
}

/**
 * Reports whether the hall has yet to see how it voted. A demo hides the counts again while it runs.
 * @type {(talk: Talk, poll: Poll) => boolean}
 */
function awaitsCounts({ room, stage }, poll) {
  if (poll.phase === "open") return !isShowOfHands(poll, room.audience);
  return hasVotes(poll) && !poll.shown && !(stage.live && poll.phase === "closed");
}

/**
 * Reports whether the picture has yet to answer a prediction.
 * @type {(talk: Talk, poll: Poll) => boolean}
 */
function awaitsOutcome({ steps, index, here, room, stage }, poll) {
  const { live, playing, whatIf } = stage;
  if (!poll.predict || room.task) return false;
  if (live) return !poll.graded || Boolean(live.behind || live.rewound);

  const outcome = steps.findIndex(
    (step) => step.answers === poll.question && step.row === here?.row,
  );
  if (outcome < 0) return false;
  return Boolean(whatIf || index < outcome || (index === outcome && playing));
}

/**
 * Shows the counts, plays the outcome, reveals the answer or goes on, whichever comes next.
 * @param {Talk} talk
 * @param {Poll} poll
 * @returns {Press | undefined}
 */
function advancePoll(talk, poll) {
  if (isRevealed(poll)) return leavePoll(talk);
  if (awaitsCounts(talk, poll)) {
    const phrase = poll.phase === "open" ? "room.ballot.next.count" : "room.desk.poll.show";
    return labeled(phrase, ...showCounts(poll));
  }
  if (awaitsOutcome(talk, poll)) return playOutcome(talk, poll);
  if (poll.graded) return labeled("room.desk.poll.reveal", ...endVoting(poll), ...reveal(poll));
  return leavePoll(talk);
}

/**
 * Ends the voting, and plays on towards a prediction's outcome.
 * @type {(talk: Talk, poll: Poll) => Press | undefined}
 */
function playOutcome(talk, poll) {
  const { live } = talk.stage;
  const play = live ? nextInDemo(talk, live) : forward(talk);
  const uncoverLog = live && poll.shown ? [{ do: "poll-show", on: false }] : [];
  return prepend([...endVoting(poll), ...uncoverLog, { expect: "outcome" }], play);
}

/**
 * Ends the poll, and in the same press does what Next would do without it.
 * @type {(talk: Talk) => Press | undefined}
 */
function leavePoll(talk) {
  const { room } = talk;
  const onward = room.task ? undefined : next({ ...talk, room: { ...room, poll: null } });
  return prepend([endPoll], onward ?? labeled("room.desk.poll.end"));
}

// ---- The rounds ----

/**
 * Reports whether a step is a choice on which the class votes.
 * @type {(talk: Talk, step: Step | undefined) => boolean}
 */
const isVoted = ({ steps }, step) =>
  step?.kind === "choice" &&
  steps.some(({ kind, poll }) => kind === "counts" && poll === step.challenge);

/**
 * Reports whether the room's poll is the vote on the choice that the stage shows.
 * @param {Talk} talk
 */
const isVoting = (talk) =>
  isVoted(talk, talk.here) &&
  talk.here?.challenge === talk.room.poll?.question &&
  talk.stage.rounds?.phase !== "playing";

/**
 * Shows a ballot's counts, and then plays the move with the most votes. Without such a move, the
 * talk goes on to its next step, which plays the solution.
 * @param {Talk} talk
 * @param {Poll} poll
 * @param {import("./press-types.js").Move[]} ballot
 */
function advanceBallot(talk, poll, ballot) {
  const { audience, misses } = talk.room;
  if (isShowOfHands(poll, audience)) return leave(talk);

  const ranked = poll.phase === "open" ? undefined : rank(poll, ballot, misses);
  if (!ranked) {
    const phrase = hasVotes(poll) ? "room.ballot.next.count" : "room.ballot.next.hint";
    return labeled(phrase, ...showCounts(poll));
  }

  const [winner] = ranked;
  if (!winner) return leave(talk);
  const phrase = isTie(ranked) ? "room.ballot.next.tie" : "room.ballot.next.play";
  return labeledWith(phrase, { move: winner.name }, { play: winner.key });
}

/** The hint appears after two misses, so the class has one vote with it. See ballot-words.js. */
const missesBeforeSolution = 3;

/**
 * Continues a choice that has no vote in progress.
 * @param {Talk} talk
 * @param {Step} choice
 * @param {NonNullable<Stage["rounds"]>} rounds
 * @returns {Press | undefined}
 */
function nextInChoice(talk, choice, { phase, tapped, cards }) {
  if (phase === "playing") return labeled("room.next.result", { tell: "result" });

  /** @type {Command[]} */
  const undoTap = phase === "missed" && tapped ? [{ tell: "try-again" }] : [];
  if (!isVoted(talk, choice)) {
    return undoTap.length > 0 ? labeled("room.next.again", ...undoTap) : leave(talk);
  }

  const untried = cards.filter(({ key }) => !talk.room.misses.includes(key));
  if (untried.length === 1 && cards.length > 1) {
    const [last] = untried;
    return labeledWith("room.ballot.next.last", { move: last.name }, { play: last.key });
  }

  const openVote = [...undoTap, ask(choice.challenge)];
  if (talk.room.misses.length >= missesBeforeSolution) {
    const playSolution = leave(talk);
    return playSolution && { ...playSolution, voteAgain: openVote };
  }

  const phrase = phase === "missed" ? "room.ballot.next.again" : "room.ballot.next.ask";
  return labeled(phrase, ...openVote);
}

// ---- Live demos ----

/**
 * Holds a press that would leave a demo whose verdict has just arrived. See verdict-guard.js.
 * @type {(stage: Stage, planned: Press | undefined) => Press | undefined}
 */
function holdAtVerdict({ live }, planned) {
  if (!planned || !live?.justConcluded) return planned;
  return planned.commands.some(removesVerdict) ? { ...planned, held: true } : planned;
}

/** @param {Command} command */
function removesVerdict(command) {
  if ("live" in command) return command.live === "sequel";
  return "goTo" in command || "demo" in command;
}

/**
 * Starts a demo, or says why it cannot. Only a press that announces this shows its earlier run instead, or
 * passes over a demo that has none.
 * @param {Talk} talk
 * @param {Step} demo
 * @returns {Press | undefined}
 */
function enterDemo(talk, demo) {
  const { steps, room } = talk;
  const step = steps.indexOf(demo);
  /** @type {Command} */
  const start = { demo: "start", step };
  /** @type {Command} */
  const skip = { demo: "skip", step };
  if (!room.demoLock && !demo.unavailable)
    return { label: { text: demo.label }, commands: [start] };

  // A locked demo is tried until the server has refused it.
  const locked = { demo: demo.label, remedy: { phrase: `room.next.${room.demoLock}` } };
  if (!demo.unavailable && room.refused !== demo.row) {
    return labeledWith("room.next.demo.locked", locked, start);
  }
  if (demo.earlier) {
    return labeledWith("room.next.demo.earlier", locked, skip, { goTo: step, animate: false });
  }

  const onward = next({ ...talk, room: { ...room, poll: null, tried: [...room.tried, demo.row] } });
  if (!onward) return undefined;
  return demo.unavailable
    ? labeledWith("room.next.demo.unavailable", { demo: demo.label }, skip, ...onward.commands)
    : labeledWith("room.next.demo.skip", locked, skip, ...onward.commands);
}

/**
 * Asks the prediction, and performs the demo's steps.
 * @param {Talk} talk
 * @param {Live} live
 * @returns {Press | undefined}
 */
function nextInDemo(talk, live) {
  const { poll, asked } = talk.room;
  if (live.behind) return labeled("room.next.skip", { live: "skip" });
  if (live.rewound)
    return labeled("room.next.step", { live: live.catchesUp ? "return" : "forward" });
  if (live.returns && live.concluded) return leaveDemo(talk);
  if (live.sequel && live.concluded) {
    return { label: { text: live.sequel }, commands: [{ live: "sequel" }] };
  }
  if (live.prediction && !poll && !asked.includes(live.prediction)) {
    return labeled("room.poll.predict", ask(live.prediction));
  }
  return live.next ? { label: { text: live.next }, commands: [{ live: "next" }] } : undefined;
}

/**
 * After a demo that was started from the panel, or that ends the talk, the lesson returns where it was.
 * @param {Talk} talk
 * @returns {Press | undefined}
 */
function leaveDemo(talk) {
  const to = nextStep(talk);
  if (!to) return talk.room.incomplete ? undefined : labeled("room.resume", { demo: "stop" });
  const then = leave(talk);
  return then && to.poll ? { ...then, commands: [...then.commands, { demo: "stop" }] } : then;
}

// ---- Previous ----

/**
 * @param {Talk} talk
 * @returns {Command[]}
 */
function previous(talk) {
  const { poll, ballot } = talk.room;
  const { live } = talk.stage;
  if (live) return previousInDemo(live, poll);
  if (!poll) return back(talk);
  return ballot ? previousInBallot(talk, poll) : previousInPoll(talk, poll);
}

/** @type {(live: Live, poll: Room["poll"]) => Command[]} */
function previousInDemo(live, poll) {
  /** @type {Command[]} */
  const rewind = [{ live: live.closing ? "closing-back" : "back" }];
  if (!poll) return rewind;
  return undoPoll(poll, poll.predict && live.stepped ? rewind : []);
}

/** @type {(talk: Talk, poll: Poll) => Command[]} */
function previousInPoll(talk, poll) {
  const { steps, index, here, stage } = talk;
  /** @param {Step} step */
  const asksPoll = (step) => step.kind === "ask" && step.poll === poll.question;

  const askedAt = steps.findIndex((step) => asksPoll(step) && step.row === here?.row);
  const isPastQuestion = askedAt >= 0 && (stage.whatIf || index > askedAt);
  const rewind = isPastQuestion ? back(talk) : [];

  // A poll that the room cannot undo is asked afresh, if that loses no votes.
  const isInTalk = steps.some((step) => asksPoll(step) && !step.unasked);
  const canRepeat = isInTalk && !poll.undoable && !hasVotes(poll) && !isRevealed(poll);
  if (canRepeat && rewind.length === 0) return [endPoll, ask(poll.question)];

  // One press brought both the outcome and the answer, so one press takes both back.
  const revealedHere = isRevealed(poll) && here?.answers === poll.question;
  const undo = undoPoll(poll, rewind);
  if (revealedHere) return [...undo, ...rewind];

  const withdrawsPoll = poll.phase === "open" && !poll.shown && !isRevealed(poll);
  return withdrawsPoll ? [...undo, ...backToDemo(talk, steps.findIndex(asksPoll))] : undo;
}

/**
 * The press that leaves a demo for a poll uncovers the slide before the demo. This returns to the demo
 * instead, if there is one between that slide and the poll.
 * @param {Talk} talk
 * @param {number} askIndex the index of the step that asks the poll, or -1
 * @returns {Command[]}
 */
function backToDemo(talk, askIndex) {
  if (askIndex < 0) return [];
  const demo = pictureBefore(talk, askIndex);
  const followsDemo = talk.steps[demo]?.kind === "demo" && pictureBefore(talk, demo) === talk.index;
  return followsDemo ? [{ goTo: demo, animate: false }] : [];
}

/** @type {(talk: Talk, poll: Poll) => Command[]} */
function previousInBallot(talk, poll) {
  if (!isVoting(talk)) return [endPoll, ...back(talk)];

  const undo = poll.undoable ? { do: "poll-undo" } : endPoll;
  const openedWithChoice = poll.phase === "open" && talk.room.misses.length === 0;
  return openedWithChoice ? [undo, ...back({ ...talk, exact: true })] : [undo];
}

/**
 * Undoes the last press of a poll. A poll that has given its answer away is closed instead of reopened,
 * so that its votes stand.
 * @param {Poll} poll
 * @param {Command[]} rewind Steps back through the outcome, if the picture is past the question.
 * @returns {Command[]}
 */
function undoPoll(poll, rewind) {
  const isOpen = poll.phase === "open";
  if (isRevealed(poll)) return [{ do: "poll-reveal", on: false }];
  if (isOpen && poll.shown) return [{ do: "poll-show", on: false }];
  if (!isOpen && rewind.length > 0) return rewind;
  return [poll.undoable ? { do: "poll-undo" } : endPoll];
}

/**
 * Goes back in the picture, or else to the previous step that shows one.
 * @param {Talk} talk
 * @returns {Command[]}
 */
function back(talk) {
  const { index, here, exact, stage } = talk;
  const goesByBeats = !here || here.kind === "free" || (!exact && stage.whatIf);
  if (goesByBeats && !stage.atStart) return [{ tell: "back" }];
  if (!here) return [{ leave: "run" }];
  if (here.kind === "result" && stage.dragged) return [{ side: -1 }];
  if (!exact) return stage.variant ? [{ do: "resume" }] : [{ goTo: index, animate: false }];

  const to = pictureBefore(talk, index);
  return to < 0 ? [] : [{ goTo: to, animate: false }];
}

/**
 * Returns the index of the last step before another that shows a picture, or -1. A demo that has had
 * its turn shows its earlier run, because its servers have stopped.
 * @type {(talk: Talk, index: number) => number}
 */
function pictureBefore(talk, index) {
  return talk.steps.slice(0, index).findLastIndex((step) => {
    if (!isIncluded(talk, step) || step.poll) return false;
    return step.kind !== "demo" || (step.earlier && isDone(step, talk.room));
  });
}
