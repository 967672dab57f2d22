import { type AnyFault, kindOf } from '../../../harness/faults/registry.ts';
import type { World } from '../../../harness/world.ts';
import type { RunOptions } from '../run-test.ts';
import { LOG_DATE, type LogEntry, printedText } from './log-entry.ts';
import { rounded } from './run-recorder.ts';

/** The options with which a run hands over its prints and faults as they happen. */
export function logging(write: (entry: LogEntry) => void): Pick<RunOptions, 'onWorld' | 'onLog'> {
  let world: World;
  const add = (kind: LogEntry['kind'], who: string, text: string) => {
    const moment = world.budget.events + (kind === 'fault' ? 0.5 : 0);
    write({ kind, moment, atMs: rounded(world.nowMs), who, text });
  };
  const describe = (fault: AnyFault) => kindOf(fault).describe(fault, (id) => world.node(id).spec.name);
  return {
    onWorld: (made) => {
      world = made;
      world.observers.add({ onFault: (fault) => add('fault', '', describe(fault as AnyFault)) });
    },
    onLog: ({ node, level, text }) => add('print', node, printedText({ level, text: text.replace(LOG_DATE, '') })),
  };
}
