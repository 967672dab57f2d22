import type { Activity } from '../../harness/activity.ts';
import type { Remark } from './remarks.ts';
import { remark } from './remarks.ts';

/** A line of the submission at which the samples of a run were taken. */
export interface BusyLine {
  /** The line as it is shown, and the commonest stack of the bundle that ends there. */
  frame: string;
  stack: string;
  /** Of the samples in the submission's code, 0 to 1. */
  share: number;
}

/** The things that a run was doing when it reached a limit of CPU time. A sandbox tells no lines. */
export interface Busy {
  activity?: Activity | undefined;
  lines?: readonly BusyLine[];
  /** True if it was inside one call of our code or of a library. The first line, if any, has made that call. */
  isInCall?: boolean | undefined;
}

const LINES_MAX = 5;
const SHARE_MIN = 0.05;

/** @param isOneStep true if one step never ended, and false if the run had many. */
export function describeBusy({ activity, lines = [] }: Busy, isOneStep: boolean): Remark[] {
  const busiest = lines.slice(0, LINES_MAX).filter(({ share }, rank) => rank === 0 || share >= SHARE_MIN);
  return [
    ...(activity === undefined || isOneStep ? [] : [remark({ kind: 'traffic', activity })]),
    ...(activity?.waiting ?? []).map((call) => remark({ kind: 'open-call', call })),
    // The failure's stack has the first one.
    ...(busiest.length > 1 ? [remark({ kind: 'busiest-lines', lines: busiest })] : []),
  ];
}
