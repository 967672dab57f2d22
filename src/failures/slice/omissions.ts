import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Path } from '../own-code/variable.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { lastName } from '../source/syntax.ts';
import type { Focus } from './focus.ts';
import { blame, type Lead } from './question.ts';
import { isSameField } from './sources.ts';
import { fieldsIn } from './state.ts';
import type { Execution, Trace } from './trace.ts';

// A statement that nobody has written cannot be reached by a slice. These find the place at which it belongs.

/** An assignment belongs beside the one that a focus names, or else beside the step's first change: of a list, if there is any. */
export function notAssigned(trace: Trace, step: RecordedStep, variable: Path, { site, field }: Focus = {}): Lead[] {
  const { changes = [] } = step;
  const ofLists = changes.filter(([path]) => path.length === variable.length + 1 && path.at(-1)?.startsWith('['));
  const sites = site === undefined ? (ofLists.length > 0 ? ofLists : changes).map((change) => change[2]) : [site];
  const answer = trace
    .executionsIn(step)
    .findLast(({ stmt }) => stmt.assignments.some(({ target }) => isSameField(lastName(target), field ?? '.')));
  const place = answer ?? firstOf(trace, step, sites);
  return place && step.told !== 'boot'
    ? [blame(1, place, `${fieldsIn(variable).at(-1)?.slice(1)} is not set here`)]
    : [];
}

/** A service has read a snapshot, or has got one from Raft, and has decoded nothing. */
export function notDecoded(trace: Trace, step: RecordedStep): Lead[] {
  const own = trace.executionsIn(step).filter(({ stmt }) => !isOfRaft(stmt.func));
  const sites = (step.changes ?? []).flatMap(([, , site]) => (isOfRaft(trace.code.statementAt(site)) ? [] : site));
  const place =
    own.findLast(({ stmt }) => trace.program.does(stmt, 'load')) ??
    (step.told === 'boot' ? own.at(-1) : (firstOf(trace, step, sites) ?? own.at(-1)));
  return place ? [blame(1.3, place, 'the snapshot is not decoded after this')] : [];
}

function firstOf(trace: Trace, step: RecordedStep, sites: readonly number[]): Execution | undefined {
  const stmts = new Set(sites.map((site) => trace.stmtAt(site)));
  return trace.executionsIn(step).find(({ stmt }) => stmts.has(stmt));
}
