import { kindOf } from '../../harness/faults/registry.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import { type FaultLine, faultLines } from '../record/fault-lines.ts';

/** Number of lost messages, and of holds, that are named one by one. More of them are only counted. */
const MAX_LOSSES = 6;

/** The disturbances of the servers and the network in a run, one line each, in the order of time. */
export function describeFaults(run: RunResult): string[] {
  const { losses, nodes } = run;
  const name = (id: number) => nodes[id] ?? `node ${id}`;
  const lines = linesOf(run);
  const shown = losses.length > MAX_LOSSES ? [] : losses;
  for (const { atMs, direction, method, from, to } of shown) {
    const what = direction === 'request' ? `the ${method} of` : `the reply to ${method} of`;
    lines.push({ atMs, text: `lose ${what} ${name(from)} to ${name(to)}` });
  }
  const { holds = [] } = run;
  for (const { atMs, hold } of holds.length > MAX_LOSSES ? [] : holds) {
    lines.push({ atMs, text: `pause a goroutine of ${name(hold.node)} before ${hold.at} for ${formatMs(hold.ms)}` });
  }
  const numbered = lines
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, text }, i) => `${i + 1}. ${text} at ${formatMs(atMs)}`);
  if (losses.length > shown.length) {
    numbered.push(`${numbered.length + 1}. the network loses ${losses.length} messages at random`);
  }
  if (holds.length > MAX_LOSSES) numbered.push(`${numbered.length + 1}. goroutines are paused ${holds.length} times`);
  return numbered;
}

/** The number of faults that a run lists. Faults that do the same to several nodes at the same time count as one. */
export function countFaults(run: Pick<RunResult, 'faults' | 'nodes'>): number {
  return linesOf(run).length;
}

function linesOf({ faults, nodes }: Pick<RunResult, 'faults' | 'nodes'>): FaultLine[] {
  const name = (id: number) => nodes[id] ?? `node ${id}`;
  const told = faults.map(({ atMs, fault }) => {
    const kind = kindOf(fault);
    return { atMs, text: kind.describe(fault, name), groups: kind.groups(fault) };
  });
  return faultLines(told, name);
}

export function formatMs(ms: number): string {
  return `${ms.toLocaleString('en-US', { maximumFractionDigits: 1 })} ms`;
}
