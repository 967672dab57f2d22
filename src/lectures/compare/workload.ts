import type { RandomStream } from '../../base/random.ts';
import type { Request, Step } from '../../sdk/baseline.ts';
import type { SeveralSteps, StepKind } from './system.ts';

/** A client that is about to make a request. */
export interface Turn {
  /** The id of the request, which also serves as a value that nobody else writes. */
  id: string;
  client: number;
  random: RandomStream;
  /** The workload may add what the client does right afterwards, as the list after a new photo. Each step is a request. */
  followUps: ((id: string) => Step)[];
}

export interface Workload {
  id: string;
  title: string;
  /** Kinds of steps that occur in the requests. */
  steps: readonly StepKind[];
  /** The support for requests with several steps that a system needs. */
  severalSteps?: SeveralSteps;
  /**
   * Number of requests in a comparison, unless the user says another. It leaves every system below its limit, also one
   * that holds locks while messages cross a continent.
   */
  usualRequests: number;
  /** Requests to make before the workload begins. */
  setUp?: readonly Request[];
  /** The steps of a client's next request. */
  next(turn: Turn): Step[];
}

export function isReadOnly({ steps }: Request): boolean {
  return steps.every(({ op }) => op === 'read' || op === 'watch');
}

/** Makes a value as long as a real one: the id of its request, and then dots. */
export function padded(id: string, bytes: number): string {
  return id.padEnd(bytes, '.');
}

/** The value as histories and people want it. */
export function withoutPadding(value: string): string {
  return value.replace(/\.+$/, '');
}
