/** An async function that has stopped at an `await`, or a call of the test or an RPC whose answer is a pending promise. */
export interface Await {
  /** It is unique until the node restarts. */
  id: number;
  /** The site of the `await`. For an answer, the sites through which its promise has come, the innermost first. */
  sites: number[];
  /** The `await` whose operand has called this function. */
  caller?: number | undefined;
  /** Present for an answer. */
  task?: 'call' | 'handler' | undefined;
}

/** A promise that was used as a value, or data that JSON or `structuredClone` has lost. Either may be harmless. */
export interface Misuse {
  kind: 'promise' | 'lost-data';
  /** A clause, such as `entries[0].#term is lost in JSON`. */
  text: string;
  /** The place to mend. Absent: the stack has it. */
  site?: number | undefined;
  /** The place at which it was seen; empty if that is in our code. */
  stack: string;
}

/** What a step has done with promises. */
export interface PromiseNote {
  begun: Await[];
  /** The ids of earlier waits. */
  ended: number[];
  misuses: Misuse[];
  rejection?: Rejection | undefined;
}

/** A rejection that nothing has handled. */
interface Rejection {
  /** The sites through which it has passed. */
  sites: number[];
  /** True if the error's own stack shows where it began. */
  isThrown: boolean;
  /** The length of the step's log of statements when the error first left an async function. Other calls may run after that. */
  entries?: number | undefined;
}
