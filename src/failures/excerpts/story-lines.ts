import { uniqueBy } from '../../base/group-by.ts';
import type { Row } from '../record/row.ts';
import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import type { Func, Stmt } from '../source/syntax.ts';
import type { Story } from '../story/story.ts';
import { messageBefore } from './message-before.ts';
import { type Passage, type PassagesByRole, subjectOf } from './passage.ts';

const QUOTED_MAX = 3;
const HELPER_STMTS_MAX = 6;

/** The lines behind the rows of a story, each with its caller. They come below its table, and before any guess. */
export function withStory(general: PassagesByRole, story: Story, trace: Trace): PassagesByRole {
  const found = story.quoted.flatMap((each) => {
    const execution = executionFor(trace, each);
    return execution ? { each, execution } : [];
  });
  const quoted = uniqueBy(found, ({ execution }) => execution.stmt).slice(0, QUOTED_MAX);
  const row = quoted.flatMap(({ each, execution }): Passage[] => {
    const lead = each.site === undefined ? `The last decision in #${each.event}` : `The change in #${each.event}`;
    const caller = trace.callerOf(execution)?.execution;
    const own: Passage = { lead, subjects: [subjectOf(execution)], context: messageBefore(trace.run, execution) };
    if (caller?.step !== execution.step || caller.stmt.func === execution.stmt.func) return [own];
    return [own, { lead: 'It was called from', isAside: true, subjects: [subjectOf(caller)] }];
  });
  return { finding: general.finding ?? [], row: row.length > 0 ? row : (general.step ?? []) };
}

function executionFor(trace: Trace, { event, site }: Row): Execution | undefined {
  const step = trace.run.step(event);
  if (step === undefined) return undefined;
  if (site === undefined) return trace.executionsIn(step).findLast(({ stmt }) => stmt.condition !== undefined);
  const stmt = trace.stmtAt(site);
  const write = stmt && trace.lastBefore(endOf(step), [stmt], { since: { step, position: 0 } });
  const caller = write && onlyStores(write.stmt.func) ? trace.callerOf(write)?.execution : undefined;
  return caller?.step === step ? caller : write;
}

/** A short function that writes what it is given, whichever way its conditions go. Its caller has decided on the change. */
export function onlyStores({ params, stmts }: Func): boolean {
  const writesEitherWay = ({ children }: Stmt) =>
    [false, true].every((isElse) => children.some((each) => each.isElse === isElse && each.assignments.length > 0));
  const isPlain = (stmt: Stmt) => stmt.kind === 'plain' || (stmt.kind === 'if' && writesEitherWay(stmt));
  return params.length > 0 && stmts.length <= HELPER_STMTS_MAX && stmts.every(isPlain);
}
