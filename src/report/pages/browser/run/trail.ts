import { groupBy } from '../../../../base/group-by.ts';
import type { CodeOfRun } from '../../../../failures/own-code/code-of-run.ts';
import { describeDifference } from '../../../../failures/own-code/variable.ts';
import { OUTCOME } from '../../../../harness/nodes/variables/line-log.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { counted } from './format.ts';

/** The events of a run that changed a variable, or that ran a line. */
export interface Trail {
  title: string;
  /** `file:line`; absent for a variable. */
  place?: string;
  events: ReadonlySet<number>;
  /** The part that a step has in the trail, in a few words. */
  noteOn(step: RecordedStep): string;
  /** The value of the variable after an event; absent for a line. */
  valueAt?: (node: number, event: number) => string;
}

export function trailOfVariable(code: CodeOfRun, path: readonly string[]): Trail {
  const changes = code.variables.of(path);
  const [byEvent, byNode] = [groupBy(changes, ({ step }) => step.event), groupBy(changes, ({ step }) => step.node)];
  return {
    title: `${showPath(path)} changes in ${counted(byEvent.size, 'event')}`,
    events: new Set(byEvent.keys()),
    noteOn: ({ event }) =>
      (byEvent.get(event) ?? [])
        .slice(0, 2)
        .map((change) => describeDifference(change, change.path.slice(path.length).join('')).trim())
        .join(', '),
    valueAt: (node, event) => byNode.get(node)?.findLast(({ step }) => step.event <= event)?.now ?? '',
  };
}

export function trailOfLine(code: CodeOfRun, file: string, line: number): Trail {
  const events = new Set(code.stepsAt(file, line).map(({ event }) => event));
  return {
    title: `${file}:${line} runs in ${counted(events.size, 'event')}`,
    place: `${file}:${line}`,
    events,
    noteOn: (step) => {
      const own = code.ranIn(step).filter(({ statement }) => statement.file === file && statement.line === line);
      const outcomes = new Set(own.map(({ outcome }) => outcome));
      return [...(outcomes.has(OUTCOME.yes) ? ['yes'] : []), ...(outcomes.has(OUTCOME.no) ? ['no'] : [])].join(', ');
    },
  };
}
