// The functions that host.go provides to the built-in modules.

export const id: string;
export const nodes: string[];
export const sentinels: string[];
/** The number of primaries if the nodes form a Redis Cluster, or 0. */
export const shards: number;
/** Completes the error of a cluster client in a scenario without one. */
export const needsCluster: string;
export const notSupported: string, notInProgram: string;
export const resources: string[];
/** When the client writes and leaves, in milliseconds after entering. */
export const writeAt: number, takes: number;
/** The scenario's options for the process. A pid of 0 means that it sets none. */
export const pid: number, calls: number, callDelay: number, workThrows: boolean;

/** Identifies the line of the program that is running, or that started the current task, and its request. */
export function line(): number;
/** Monotonic time in milliseconds. */
export function now(): number;
export function block(ms: number): void;
export function log(level: string, text: string): void;
export function exit(code: number): void;
/** Sets the function that SIGTERM calls. Without one, the signal kills the process. */
export function onTerminate(emit: (() => void) | undefined): void;
/** Attributes an error that was created elsewhere to the running line of the program. */
export function throwing(error: unknown): void;
/** Lets a handler intercept uncaught errors by returning true. */
export function onUncaught(handler: (error: unknown, rejection: boolean) => boolean): void;

/** `own` marks an unreferenced timer as the program's, rather than a Redis client's. */
export function setTimer(callback: () => void, ms: number, ref: boolean, own?: boolean): number;
export function refTimer(timer: number, ref: boolean): void;
export function clearTimer(timer: number | undefined): void;
/** Keeps the process running while busy() is true. */
export function keepAlive(busy: () => boolean): void;

export interface SocketHandler {
  connected(): void;
  /** Returns whether the client discarded the reply. */
  replied(reply: any): boolean;
  pushed(message: string[]): void;
  closed(code: string): void;
  /** Converts an error reply. */
  error(message: string): Error;
}
/** Finds a Redis client by any of its names. module is NAME@MAJOR, and style is a bundle.Style. */
export function client(name: string): { module: string; style: string } | null;
/** Returns the words to append to an error from inside a client whose version was assumed, or "". */
export function assumedVersionHint(error: unknown): string;
export function resolve(host: string, port: number, sentinel: boolean): string;
/** The hash slot of each key of a command. */
export function slots(args: string[]): number[];
export function dial(node: string, handler: SocketHandler): number;
export function send(socket: number, args: (string | Uint8Array)[], line: number, binary: boolean, background: boolean): void;
export function close(socket: number): void;
/** Returns an object that calls get when a property is first read. undefined means that there is none. */
export function lazyObject(names: () => string[], get: (name: string) => unknown): object;
/** Records a note about the running line. The parameters are the fields of trace.Note. */
export function note(kind: string, client: string, call: string, subject: string, instead: string): void;
/** These record what may explain a later failure. */
export function createdNodeRedis(): void;
export function connectedNodeRedis(): void;
export function readUnset(variable: string): void;
/** The variables that process.env lists, and the value of one that it does not, or "". */
export function environment(): Record<string, string>;
export function impliedVariable(name: string): string;

/** Sections of one task are nested. The first task is 0, and overlapping ones count from 2. */
export function enter(task: number, fence: number): void;
export function leave(task: number, failure: string): void;
/** As enter, for a section that counts as a writer's even if it never writes. */
export function enterShared(task: number, fence: number): void;
export function enterToWrite(task: number, fence: number): void;
export function working(ms: number): void;
/** The milliseconds left of a stall fault. */
export function stalled(): number;
/** The command that follows a READ reply; empty if there is nothing to write. */
export function writeCommand(task: number, resource: number, reading: string): string[];

export const hasTraffic: boolean, hasTable: boolean;
export const maxKeyBytes: number, maxValueBytes: number;
export function answer(request: number, value: string): void;
export function reject(request: number, thrown: unknown): void;
/** As world.QueryResult. */
export type QueryResult = { text: string; isString: boolean; version: number; refused: boolean; error: string };
/** A negative ifVersion makes a query unconditional. */
export function query(line: number, op: string, key: string, text: string, isString: boolean, ifVersion: number, settle: (result: QueryResult) => void): void;

/** Replaces the functions whose last bits depend on the platform, and returns its argument. */
export function portableMath(math: Math): Math;

export function encode(text: string, encoding: string): ArrayBuffer;
export function decode(bytes: Uint8Array, encoding: string): string;
export function digest(algorithm: string, bytes: Uint8Array): ArrayBuffer;
/** Expands a seed from Math.random into bytes. */
export function randomBytes(size: number, seed: number): ArrayBuffer;

export type URLParts = Record<"scheme" | "username" | "password" | "hostname" | "port" | "path" | "query" | "fragment", string> & { hierarchical: boolean };
export function parseURL(input: string, base: string): URLParts | null;

/** Fails the process with an error that the program cannot catch. */
export function unsupported(message: string): never;
/** Like unsupported, but while a module loads, it only replaces what is being defined with a stand-in. */
export function lacks(message: string): never;
/** Returns a stand-in for a global, or its member, that cannot affect Redis or the clock. It returns null for any other, and if there are no stand-ins. */
export function harmless(path: string): any;
/** Returns an address in place of one that an unset variable or a stand-in has spoiled, or "". */
export function assumedURL(input: string): string;
export function unsupportedGlobal(name: string): unknown;

/** The paths of the entry file and of the working directory, and the project's .lua files by path. */
export const filename: string, cwd: string;
export function scripts(): Record<string, string>;

/** The stores of AsyncLocalStorage. Promise callbacks and timers inherit them. */
export function context(): Map<object, unknown> | null;
export function setContext(context: unknown): void;

/** As bundle.Injection, with the class that has it and the class that it asks for. */
export type Injection = { owner(): Function; typeValue?(): unknown; param: number; property?: string; type?: string; token?: string; specifier?: string };

/** See standins.go. */
export function standIns(): {
  /** Makes the runtime ask decide whenever the program tests the value. */
  register(value: object, module: string, whole: boolean, decide: (use: "test" | "default" | "library") => unknown): void;
  needs(name: string, reason: string): never;
  /** Returns "config redis url" for config.redisURL. */
  wordsOf(name: string): string;
  hash(name: string, modulus: number): number;
  /** Returns the text that stands for a value. It cannot be sent to Redis, except in a key. */
  text(name: string, reason: string): string;
  assume(kind: "replaced" | "skipped" | "default", subject: string, detail: string): void;
  /** Reports that the program called something from a missing module. */
  used(module: string): void;
  /** Whether any stand-in exists, whether a module is loading, and whether a decorator is being applied. */
  any(): boolean;
  loading(): boolean;
  decorating(): boolean;
  /** Runs the listeners of a connection's state. */
  announce(emit: () => unknown): void;
  /** Whether an unsupported Redis call comes from such a listener, and may stay unanswered. */
  skips(call: string): boolean;
  /** Whose code is running: a logger's or tracer's, another imported file's, or the entry's. */
  caller(): "telemetry" | "neighbor" | "";
  /** Runs code as if a module were loading. If it fails, the result is a stand-in of that name. Without a name, it must return a promise. */
  attempt(code: () => unknown, name: string, repair: ((replace: Function) => void) | undefined): any;
  registered(): (() => { injections: Injection[]; setUp: any[] })[];
  /** The Redis clients of the project, the likeliest first. */
  clientModules(): string[];
};
