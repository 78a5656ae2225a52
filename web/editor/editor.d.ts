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
  line?: number;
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
  /** Scrolls a line into view. */
  reveal(line: number): void;
  /** Marks lines and, if follow is set, scrolls to one that was not marked before. */
  showRunning(lines: RunningLine[], follow: boolean): void;
}

/** A run to open in the picture. */
interface ProgramRun {
  link: string;
  parent?: string;
  at: number;
}

/** The reply to POST /LANG/code; see server/site/editor_run.go. */
interface ProgramReply {
  source?: string;
  run?: ProgramRun;
  problem?: ProgramProblem;
  console?: { time: string; client: string; level: string; text: string; line?: number }[];
  checks?: { passed: boolean; reason?: string; run?: ProgramRun }[];
  solved?: boolean;
}
