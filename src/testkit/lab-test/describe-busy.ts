import { showNumber } from '../../base/show-number.ts';
import type { Activity, LastReply, WaitingCall } from '../../harness/activity.ts';
import type { Remark } from './failure.ts';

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
  const shares = busiest.map(({ frame, share }) => `  ${percent(share).padStart(5)} ${frame}`);
  const texts = [
    ...(activity === undefined || isOneStep ? [] : describeTraffic(activity)),
    ...(activity?.waiting.map(describeWaiting) ?? []),
    // The failure's stack has the first one.
    ...(busiest.length > 1
      ? [['the busiest lines of your code, by their share of its time:', ...shares].join('\n')]
      : []),
  ];
  return texts.map((text) => ({ text }));
}

function describeTraffic({ atMs, rpcs, commonest }: Activity): string[] {
  const reached = `the run got as far as ${time(atMs)} of virtual time`;
  if (commonest === undefined) return [`${reached}, without an RPC`];
  const { method, reply } = commonest;
  const last = reply === undefined ? '' : `; the last reply to one, by ${reply.server}: ${reply.value}`;
  return [`${reached}, with ${showNumber(rpcs)} RPCs, ${percent(commonest.rpcs / rpcs)} of them ${method}${last}`];
}

export function describeWaiting({ node, method, args, sinceMs, reply }: WaitingCall): string {
  return `${node} has been in ${method}(${args}) since ${time(sinceMs)}${reply === undefined ? '' : lastReply(reply)}`;
}

function lastReply({ server, method, value }: LastReply): string {
  return `; the last reply to it, by ${server} to ${method}: ${value}`;
}

function time(ms: number): string {
  return `${showNumber(ms, 0)} ms`;
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}
