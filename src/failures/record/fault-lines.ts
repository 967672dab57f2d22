import { groupsOf } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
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

const FAULTS_SHOWN = 3;
const FAULT_CHARS = 160;

/** Some faults of one moment, in one line. */
export function faultsText(run: RecordedRun, faults: readonly RecordedFault[]): string {
  const all = faultLines(folded(faults), (id) => run.name(id));
  const injected = faults.filter(({ isRepair }) => !isRepair);
  // A new fault matters more than the end of an old one.
  const isLong = all.length > FAULTS_SHOWN || all.map(({ text }) => text).join('').length > FAULT_CHARS;
  const lines = isLong && injected.length > 0 ? faultLines(folded(injected), (id) => run.name(id)) : all;
  const shown = lines.slice(0, FAULTS_SHOWN).map(({ text }) => text);
  return [...shown, ...(lines.length > FAULTS_SHOWN ? [`${lines.length - FAULTS_SHOWN} more`] : [])].join('; ');
}

/** A test may give each link a latency of its own. Changes that differ only in their links and numbers are told once. */
function folded(faults: readonly RecordedFault[]): RecordedFault[] {
  const sortOf = (fault: RecordedFault) =>
    fault.kind === 'link-quality' ? fault.text.replace(/, .*/, '').replaceAll(/\d[\d.,]*( to [\d.,]+)?/g, '') : fault;
  return groupsOf(faults, sortOf).map(([first, ...others]) =>
    others.length === 0 ? first : { ...first, text: `${first.text} (and ${others.length} more like it)` },
  );
}
