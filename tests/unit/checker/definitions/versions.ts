import type { History, Operation, Value } from '../../../../src/checker/history.ts';
import { hasReturned } from './executions.ts';

/** One access of a history. */
export interface Step {
  readonly by: Operation;
  readonly at: number;
  readonly op: string;
  readonly key: string;
  readonly value: Value | readonly Value[] | undefined;
}

function stepsOf(history: History): Step[] {
  const steps: Step[] = [];
  for (const by of history)
    for (const [at, { op, key, value }] of by.accesses.entries()) steps.push({ by, at, op, key, value });
  return steps;
}

export function writesOf(history: History): Step[] {
  return stepsOf(history).filter(({ op }) => op !== 'read');
}

/** The reads whose values a client saw. */
export function readsOf(history: History): Step[] {
  return stepsOf(history.filter(hasReturned)).filter(({ op, value }) => op === 'read' && value !== undefined);
}

export function isOverwritten({ by, at, key }: Step): boolean {
  return by.accesses.slice(at + 1).some((later) => later.op !== 'read' && later.key === key);
}

/** The writes that a value in a read may come from. Nothing comes from the future of the reader itself. */
export function sourcesOf(read: Step, value: unknown, writes: readonly Step[]): Step[] {
  return writes.filter(
    (write) => write.key === read.key && write.value === value && !(write.by === read.by && write.at > read.at),
  );
}

export function isPrefix(list: readonly unknown[], whole: readonly unknown[]): boolean {
  return list.every((value, at) => value === whole[at]);
}
