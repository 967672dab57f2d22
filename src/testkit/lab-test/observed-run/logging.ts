import type { AnyFault } from '../../../harness/faults/registry.ts';
import type { World } from '../../../harness/world.ts';
import type { RunOptions } from '../run-test.ts';
import { LOG_DATE, type LogEntry, printedText } from './log-entry.ts';
import { describeFault } from './recorded-fault.ts';
import { rounded } from './run-recorder.ts';

/** The options with which a run hands over its prints and faults as they happen. */
export function logging(write: (entry: LogEntry) => void): Pick<RunOptions, 'onWorld' | 'onLog'> {
  let world: World;
  const add = (kind: LogEntry['kind'], who: string, text: string) => {
    const moment = world.budget.events + (kind === 'fault' ? 0.5 : 0);
    write({ kind, moment, atMs: rounded(world.nowMs), who, text });
  };
  return {
    onWorld: (made) => {
      world = made;
      world.observers.add({ onFault: (fault) => add('fault', '', describeFault(fault as AnyFault, world)) });
    },
    onLog: ({ node, level, text }) => add('print', node, printedText({ level, text: text.replace(LOG_DATE, '') })),
  };
}
