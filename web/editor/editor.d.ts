/** A line of the program and the clients that are running it. */
interface RunningLine {
  line: number;
  clients: string[];
}

/** A syntax error, exception or limit, as the server reports it. */
interface ProgramProblem {
  title: string;
  message?: string;
  advice?: string;
  /** The code did not compile, so it may be in another language. */
  syntax?: boolean;
  /** The editor that holds the line: "program" or "driver". */
  file?: string;
  line?: number;
}

/** A message to show below a line. */
interface SourceMark {
  line: number;
  severity: "error" | "warning" | "note";
  text: string;
}

/** What the code page needs from CodeMirror or from the plain text area. */
interface SourceEditor {
  text(): string;
  /** Replaces the text without reporting an edit. */
  setText(text: string): void;
  /** Takes the focus and, if given a line, moves the cursor there. */
  focus(line?: number): void;
  /** Underlines the problem, and the lines that notes in the output refer to. */
  showProblem(problem?: ProgramProblem, output?: { text: string; line?: number }[]): void;
  /** Highlights lines, and shows a message below each. */
  showMarks(marks: SourceMark[]): void;
  /** Scrolls a line into view. */
  reveal(line: number, atTop?: boolean): void;
  /** Marks lines and, if follow is set, scrolls to one that was not marked before. */
  showRunning(lines: RunningLine[], follow: boolean): void;
}

/** A run to open in the picture. */
interface ProgramRun {
  link: string;
  parent?: string;
  search?: string;
  at: number;
}

/** A failure on the screen, for the Ask panel; see Check in server/course/tutor. */
interface FailedCheck {
  name?: string;
  actual: string;
  /** What the program or the compiler threw. The tutor's model does not get it. */
  message?: string;
  cause?: string;
  line?: number;
  at?: number;
}

/** What happened in a failed check of an exercise. */
interface ExerciseFailure {
  actual: string;
  cause?: string;
  line?: number;
  /** The short form, to show at the line. */
  note: string;
  time: string;
  where: string;
}

/** See server/site/exercise.go. */
interface ExerciseCheck {
  passed: boolean;
  unchecked?: boolean;
  reason?: string;
  failure?: ExerciseFailure;
  run?: ProgramRun;
}

/** The reply to POST /LANG/code; see server/site/editor_reply.go. */
interface ProgramReply {
  source?: string;
  run?: ProgramRun;
  problem?: ProgramProblem;
  console?: { time: string; client: string; level: string; text: string; line?: number }[];
  checks?: ExerciseCheck[];
  solved?: boolean;
  /** The index of the check whose run this is. */
  shown?: number;
  /** From POST /LANG/missing-await: the changed line with which every check passes. */
  await?: { line: number; code: string };
  driver?: ProgramDriver;
  check?: CheckReport;
  notes?: CheckNote[];
  fencing?: "on" | "off";
  suspect?: boolean;
  probe?: boolean;
}

/** The code that calls the lock functions of a program without work(). */
interface ProgramDriver {
  source: string;
  own?: boolean;
  assumptions?: string[];
}

/** A line of "program", of "driver" or of an imported file. The line is 0 if it is unknown. */
interface CheckPosition {
  file: string;
  line: number;
}

/** A run and its offending moment. The link is empty if the run is too large for one. */
interface CheckReplay {
  link: string;
  at: number;
}

interface CheckNote extends CheckPosition {
  message: string;
}

interface CheckFinding extends CheckNote, CheckReplay {
  id: string;
  severity: "error" | "warning";
  detail: string;
  fix: string;
  lesson: string;
}

/** See server/site/editor_check.go. */
interface CheckReport {
  outcome: string;
  headline: string;
  summary: string;
  scope: string;
  stopped: boolean;
  findings: CheckFinding[];
  passed: string[];
  trivial: string[];
  not_checked: { id: string; reason: string; inapplicable?: boolean }[];
  unchecked_code?: CheckNote[];
  caveats?: string[];
  /** What a pass has tested, and what it has not. The limit is empty for a semaphore. */
  pass?: {
    keys: string[];
    work: { label: string; calls: string }[] | null;
    unchecked: string[];
    guide: boolean;
  };
  /** A lesson's slug, with an anchor. */
  guide?: string;
  limits: (CheckReplay & { message: string; lesson?: string })[];
  notes: CheckNote[];
  titles: Record<string, string>;
  lessons: Record<string, string>;
}
