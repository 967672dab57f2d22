import type { Row } from '../record/row.ts';
import { type Execution, endOf, type Trace } from '../slice/trace.ts';
import type { Story } from '../story/story.ts';
import { messageBefore } from './message-before.ts';
import { type Passage, type PassagesByRole, subjectOf } from './passage.ts';

/** The lines behind the rows of a story, each with its caller. They come below its table, and before any guess. */
export function withStory(general: PassagesByRole, story: Story, trace: Trace): PassagesByRole {
  const row = story.quoted.flatMap((each): Passage[] => {
    const execution = executionFor(trace, each);
    if (execution === undefined) return [];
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
  return stmt && trace.lastBefore(endOf(step), [stmt], { since: { step, position: 0 } });
}
