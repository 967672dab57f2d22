/**
 * The format of a step's effects: one text with a line per effect. A line is a letter and its fields, separated by
 * tabs. JSON comes last, because JSON escapes tabs and line ends. A blob may hold anything, so its length comes before
 * it.
 *
 * `Outbox` writes this format inside the node, `readEffects` reads it outside.
 */
export const EFFECT = {
  /** to ⇥ rpcId ⇥ method ⇥ arguments JSON */
  send: 'S',
  /** rpcId ⇥ value JSON */
  reply: 'R',
  /** timer id ⇥ delay in ms, with up to three decimals */
  setTimer: 'T',
  /** timer id */
  clearTimer: 'C',
  /** kept ⇥ length ⇥ rest */
  persistState: 'P',
  /** kept ⇥ length ⇥ snapshot length ⇥ rest snapshot */
  persistBoth: 'Q',
  /** apply id ⇥ index ⇥ command JSON */
  apply: 'A',
  /** apply id ⇥ index ⇥ term ⇥ snapshot length ⇥ snapshot */
  applySnapshot: 'I',
  /** callId ⇥ value JSON */
  returned: 'V',
  /** term ⇥ 1 = leader, 0 = not */
  role: 'G',
  /** topic ⇥ value JSON */
  observe: 'O',
  /** request id ⇥ operation ⇥ arguments JSON */
  request: 'F',
  /** node id */
  news: 'N',
  /** exit code */
  exit: 'X',
} as const;

/**
 * A node's notes, in the same format. They differ between versions of Node (texts, stacks) or between runs (is anybody
 * reading the log?), so they are no part of the trace.
 *
 * The first field of a note is its position: the length of the step's effects so far. A note behind the effect at which
 * a node crashes has never happened.
 */
export const NOTE = {
  /** position ⇥ level ⇥ text JSON */
  log: 'L',
  /** position ⇥ {message, stack} JSON */
  error: 'E',
  /** position ⇥ stack JSON: the place in the program that the effect at this position comes from */
  place: 'W',
  /** position ⇥ a data race as JSON (`data-race.ts`) */
  race: 'D',
  /** 0 ⇥ JSON: the student's statements that have run in the step, and what they have changed (`variables/code-note.ts`) */
  code: 'K',
  /** 0 ⇥ JSON: a service has called its Raft's `Start` (`variables/start-note.ts`) */
  start: 'B',
} as const;

/** Limits of one field, beside those of `../../run-limits.ts`; beyond them the step is a protocol violation. */
export const LIMIT = {
  methodChars: 200,
  timerDelayMs: 2 ** 31,
} as const;

/** Everything a node can answer an event with. Values, arguments and commands are JSON. */
export interface Effects<Result> {
  /** The node sends an RPC. Every node counts its own RPCs: another node may use the same rpcId. */
  send(to: number, rpcId: number, method: string, args: string): Result;
  /** The node replies to an RPC that it was given under this rpcId. */
  reply(rpcId: number, value: string): Result;
  setTimer(timerId: number, delayMs: number): Result;
  clearTimer(timerId: number): Result;
  /** The state becomes its own first `kept` characters and `rest`; without a snapshot, the snapshot stays as it is. */
  persist(kept: number, rest: string, snapshot: string | undefined): Result;
  /** @param applyId 0: the node does not wait until the service has taken the message. */
  apply(applyId: number, index: number, command: string): Result;
  applySnapshot(applyId: number, index: number, term: number, snapshot: string): Result;
  /** A call of the node's own API has returned. */
  returned(callId: number, value: string): Result;
  /** The answer of `getState` has changed in this step. */
  role(term: number, isLeader: boolean): Result;
  /** The lab's glue lets the harness see something. */
  observe(topic: string, value: string): Result;
  /** The node asks a device of its machine for something. */
  request(requestId: number, operation: string, args: string): Result;
  /** Something has happened at another node, which shares this one's process: that node wants an event to tell it. */
  news(nodeId: number): Result;
  /** The process ends by itself. */
  exit(code: number): Result;
  log(level: string, text: string): Result;
  /** Nobody caught an error. */
  error(description: string): Result;
}

/** Output of one step beyond so many characters is left out: a loop that prints would use up the memory. */
export const PRINTED_CHARS_MAX = 20_000_000;

/** The part of a printed text that is kept, if the step has printed so many characters before; undefined for none. */
export function keptOutput(text: string, charsBefore: number): string | undefined {
  const room = PRINTED_CHARS_MAX - charsBefore;
  if (room <= 0) return undefined;
  return text.length < room ? text : `${text.slice(0, room)} … (further output of this step is left out)`;
}
