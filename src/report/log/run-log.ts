import { shownLine } from '../../base/shown-text.ts';
import type { ExplainedEvents } from '../../failures/explain/explained-events.ts';
import { type LogEntry, printedText } from '../../testkit/lab-test/observed-run/log-entry.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

/** Follows a step that may be correct, but to which the failure has been traced. */
export const GUESSED_CAUSE = 'a guess at the cause';

const MARK_CHARS_MAX = 400;

/** The log of a recorded run: prints, faults and marked steps, in the order of time. */
export function runLog(explanation: ExplainedEvents, { steps }: RunRecord = explanation.run.record): LogEntry[] {
  const { run } = explanation;
  const prints = steps.flatMap(({ event, atMs, node, told, prints = [] }) =>
    prints.map(
      (print): LogEntry => ({
        kind: 'print',
        moment: event,
        atMs: print.atMs ?? atMs,
        who: told === 'output' && run.isClient(node) ? '' : run.name(node),
        text: printedText(print),
      }),
    ),
  );
  const faults = explanation.faults.flatMap(({ moment, atMs, faults: together }) =>
    together.map(({ text }): LogEntry => ({ kind: 'fault', moment, atMs, who: '', text })),
  );
  return [...prints, ...faults, ...markedSteps(explanation)].sort(byTime);
}

/** The entries that an explanation adds to what a run has logged by itself. */
export function addedEntries(explanation: ExplainedEvents): LogEntry[] {
  return explanation.run.record.original ? runLog(explanation) : markedSteps(explanation);
}

export function byTime(a: LogEntry, b: LogEntry): number {
  return a.atMs - b.atMs || a.moment - b.moment;
}

/** The steps that prove a failure, in the order of time. */
export function markedSteps({ run, keyEvents, decisiveEvents }: ExplainedEvents): LogEntry[] {
  return keyEvents.flatMap(({ event, role, text }): LogEntry[] => {
    const step = run.step(event);
    if (step === undefined) return [];
    const who = run.name(step.node);
    const kind = role === 'before' && decisiveEvents.includes(event) ? 'origin' : role;
    return [
      {
        kind,
        moment: event,
        atMs: step.atMs,
        who,
        text: `${shownLine(text, MARK_CHARS_MAX)}${kind === 'origin' ? ` (${GUESSED_CAUSE})` : ''}`,
      },
    ];
  });
}
