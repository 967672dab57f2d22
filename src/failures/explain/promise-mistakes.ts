import { uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { Misuse } from '../../harness/nodes/variables/typescript/promise-note.ts';
import { placesIn, type StackMap } from '../../submission/stack-map.ts';
import { isInPackage } from '../../submission/typescript/npm-packages.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Suspect } from '../slice/suspect.ts';
import type { LinesIn } from '../waits/wait.ts';
import { stackOfSites } from '../waits/waiting-functions.ts';
import type { NotedPlace } from './place-of-stack.ts';

const MISUSES_MAX = 2;

const ADVICE: Record<Misuse['kind'], string> = {
  promise: 'is an await missing?',
  'lost-data': 'if that data matters, use plain objects and arrays',
};

/** The lines at which a promise was used as a value, or a copy lost data. `advice` is a line for the failure's hint. */
export function misusesIn(run: RecordedRun, code: ParsedCode, linesIn: LinesIn): (Suspect & { advice: string })[] {
  const all = (run.record.code?.promises?.misuses ?? []).flatMap(({ kind, text, site, stack, event }) => {
    const [seen] = linesIn(stack);
    // Packages probe the values that they are given.
    if (stack !== '' && seen === undefined) return [];
    const [line = seen] = linesIn(stackOfSites(run, site === undefined ? [] : [site]));
    if (line === undefined) return [];
    const advice = shownLine(`${line.file}:${line.line}: ${text}; ${ADVICE[kind]}`, 300);
    const note = kind === 'promise' ? 'a promise, used like a value' : 'loses data';
    return { ...line, text: code.textOf(line), event, isProved: true as const, note, advice };
  });
  return uniqueBy(all, ({ file, line }) => `${file}:${line}`).slice(0, MISUSES_MAX);
}

/**
 * The places of an unhandled rejection: where the error reached an async function, and where that function's promise was dropped.
 * Undefined for any other failure.
 */
export function placesOfRejection(
  run: RecordedRun,
  { stack, thrown }: RunFailure,
  map: StackMap,
): NotedPlace[] | undefined {
  const rejection = run.record.code?.promises?.rejection;
  if (rejection === undefined || thrown === undefined || rejection.sites.length === 0) return undefined;
  const passed = map.mapStack(stackOfSites(run, rejection.sites)).places;
  const noted = passed.map((place) => ({
    ...place,
    note: place === passed.at(-1) ? 'nothing handles the rejection' : 'throws',
  }));
  const own = placesIn(stack)
    .filter(({ file }) => !isInPackage(file))
    .slice(0, 1);
  return rejection.isThrown
    ? [...own, ...noted.slice(-1)]
    : [...noted, ...own.map((place) => ({ ...place, note: 'creates the error' }))];
}
