import { placesOf } from '../../../harness/nodes/effects/read-effects.ts';
import type { TraceEntry } from '../../../harness/trace/trace.ts';
import { determinism } from '../../contract/all-labs.ts';
import { naming } from '../failure.ts';
import { ruled } from '../ruled.ts';
import type { RunOptions } from '../run-test.ts';
import type { RunFailure, TestRun } from '../test-run.ts';

const SHOWN_CHARS = 200;

/** The first event of the second run that differs, and what the first run had in its place. */
interface Divergence {
  entry: TraceEntry;
  before: string;
}

/**
 * Runs twice, in fresh realms, and compares event by event.
 *
 * @returns the first run; or a failure that names the first event that differs, and where in the code it does.
 */
export async function runTwice(run: (options: Partial<RunOptions>) => Promise<TestRun>): Promise<TestRun> {
  const events: string[] = [];
  const first = await run({ onTrace: (entry) => void events.push(asText(entry)) });
  let divergence: Divergence | undefined;
  const second = await run({
    notesPlaces: true,
    onTrace: (entry) => {
      const before = events[entry.event - 1];
      if (divergence !== undefined || before === asText(entry)) return;
      divergence = { entry, before: before ?? 'the run was over' };
      // This ends the run.
      throw new Error(`event ${entry.event} differs`);
    },
  });
  if (divergence === undefined && second.digest === first.digest) return first;
  return ruled(second, 'runs-diverge', { is: 'failed', failure: failureOf(divergence, second, events.length) });
}

/** The failure of two runs that differ, of which only the digests are known. */
export function otherDigest(first: TestRun, second: TestRun): RunFailure {
  return { ...failureOf(undefined, second, first.events), message: 'two runs with the same seed differ' };
}

function asText({ atMs, node, told: { kind, id, detail, method, json }, effects }: TraceEntry): string {
  return `${atMs} ${node} ${kind} ${id} ${detail} ${method} ${json}\n${effects}`;
}

function failureOf(divergence: Divergence | undefined, second: TestRun, events: number): RunFailure {
  const [expected, actual] =
    divergence === undefined
      ? [`${events} events`, `${second.events} events`]
      : differenceOf(divergence.before, asText(divergence.entry));
  return {
    kind: 'determinism',
    ...naming(determinism),
    message:
      divergence === undefined
        ? 'two runs with the same seed differ in length'
        : `two runs with the same seed diverge at event ${divergence.entry.event}, in ${second.nodes[divergence.entry.node]}`,
    expected: `the same as the first time: ${expected}`,
    actual: `the second time: ${actual}`,
    hint: 'look for what depends on the machine and not on the events: how deep the stack is when a recursion overflows, how much memory there is',
    atMs: divergence?.entry.atMs ?? second.virtualMs,
    event: divergence?.entry.event ?? second.events,
    stack: divergence === undefined ? '' : placeOf(divergence),
    evidence: [],
  };
}

/** The first line in which the two differ. */
function differenceOf(before: string, after: string): [string, string] {
  const [linesBefore, linesAfter] = [before.split('\n'), after.split('\n')];
  const line = Math.max(
    0,
    linesAfter.findIndex((text, i) => text !== linesBefore[i]),
  );
  const show = (text: string | undefined) =>
    JSON.stringify(text === undefined ? 'nothing' : text.slice(0, SHOWN_CHARS));
  return [show(linesBefore[line]), show(linesAfter[line])];
}

/** The place in the code that the first different effect comes from. */
function placeOf({ entry, before }: Divergence): string {
  const heading = asText(entry).length - entry.effects.length;
  const after = asText(entry);
  let position = 0;
  while (position < after.length && after[position] === before[position]) position++;
  const places = placesOf(entry.notes).filter((place) => place.position <= Math.max(0, position - heading));
  return places.at(-1)?.stack ?? '';
}
