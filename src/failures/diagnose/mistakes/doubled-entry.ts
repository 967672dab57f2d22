import { known } from '../../../base/assert.ts';
import type { TextId } from '../../../labs/lab-test/observed-run/run-record.ts';
import { showCommand } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';

interface Application {
  event: number;
  node: number;
  index: number;
}

/**
 * Finds a command that is in the log twice and was applied twice. That is right as long as the service does nothing the second time:
 * the place to look at when something took effect twice.
 *
 * @param told what was returned, and what was expected. A command whose texts are quoted there comes first.
 */
export function findDoubledEntry(run: RecordedRun, told: readonly string[]): KeyEvent[] {
  const first = new Map<TextId, Application>();
  const doubled = new Map<TextId, Application>();
  for (const { event, node, applies = [] } of run.record.steps) {
    for (const { index, command } of applies) {
      const earlier = first.get(command);
      if (earlier === undefined) first.set(command, { event, node, index });
      else if (earlier.index !== index && !doubled.has(command)) doubled.set(command, { event, node, index });
    }
  }
  const quoted = told.map((text) => [...text.matchAll(/"(?:[^"\\]|\\.)+"/g)].map(([quote]) => quote));
  const named = (command: TextId, place: number) =>
    quoted[place]!.filter((text) => run.record.texts[command]?.includes(text)).length;
  const byName = (a: TextId, b: TextId) =>
    quoted.reduce((order, _, place) => order || named(b, place) - named(a, place), 0);
  const [found] = [...doubled].sort(([a], [b]) => byName(a, b));
  if (found === undefined) return [];
  const [command, again] = found;
  const what = showCommand(run.value(command));
  const once = known(first.get(command), `first time that ${what} was applied`);
  return [
    { ...keyEvent(run, once, `applies ${what} at index ${once.index}`), role: 'before', index: once.index },
    {
      ...keyEvent(run, again, `receives ${what} again, at index ${again.index}`),
      role: 'mistake',
      index: again.index,
    },
  ];
}

function keyEvent(run: RecordedRun, { event, node }: Application, what: string): Omit<KeyEvent, 'role'> {
  return { event, node, text: `${run.name(node)} ${what}`, isSupposed: true };
}
