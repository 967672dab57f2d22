import { groupBy, uniqueBy } from '../../base/group-by.ts';
import type { Schedule } from '../../execution/schedule/schedule.ts';
import { makeDocument, type RunContext } from '../../report/document.ts';
import { verdictLines } from '../../report/verdict-lines.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { withAnswers } from '../../verdict/judge-results.ts';

/** For a pipe, which gets the report only at the end: tells each part's verdict once all the course's tests have had one run. */
export function earlyVerdicts(context: RunContext, tell: (line: string) => void): (schedule: Schedule) => void {
  const told = new Set<string>();
  return ({ results, unsettled, due }) => {
    if (due.length === 0) return;
    const originals = [...results].filter(([{ test }]) => test.original && !told.has(partOf(test.id)));
    const firstRuns = uniqueBy(originals, ([{ test }]) => test);
    for (const [id, runs] of groupBy(firstRuns, ([{ test }]) => partOf(test.id))) {
      if (runs.some(([plannedRun]) => unsettled.has(plannedRun))) continue;
      told.add(id);
      const firsts = new Set(runs.map(([plannedRun]) => plannedRun));
      const ended = withAnswers([...results.values()]).filter(({ plannedRun }) => firsts.has(plannedRun));
      if (ended.every(({ run }) => run.events === 0)) continue;
      for (const part of makeDocument(ended, context).parts) {
        const [verdict] = verdictLines([part], []);
        if (verdict !== undefined) tell(`so far in ${part.id}, ${verdict.text}`);
      }
    }
  };
}
