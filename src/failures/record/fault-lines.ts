import type { RecordedFault } from '../../testkit/lab-test/observed-run/run-record.ts';

export interface FaultLine {
  atMs: number;
  text: string;
}

/**
 * Tells faults in a line each. Faults that do the same to one node each at the same time share a line: `crash server 2, server 5`.
 */
export function faultLines(
  faults: readonly Pick<RecordedFault, 'atMs' | 'text' | 'groups'>[],
  name: (node: number) => string,
): FaultLine[] {
  const lines: (FaultLine & { verb: string })[] = [];
  for (const { atMs, text, groups } of faults) {
    const [only = '', ...others] = groups.flat().map(name);
    const verb = others.length === 0 && text.endsWith(` ${only}`) ? text.slice(0, -only.length) : '';
    const last = lines.at(-1);
    if (verb !== '' && last?.verb === verb && last.atMs === atMs) last.text += `, ${only}`;
    else lines.push({ atMs, text, verb });
  }
  return lines;
}
