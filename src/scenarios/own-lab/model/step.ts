// What goes into a step of a lab's model, and what comes out of it.

/** A call of a node's method. Its list of arguments is JSON. */
export interface Input {
  method: string;
  args: string;
}

/** The state after an operation and the operation's result, as JSON. Any result will do if there is none. */
export interface Outcome {
  state: string;
  result: string | undefined;
}
