import type { ErrorPlace } from '../../base/errors.ts';
import { shownPath } from '../../base/shown-path.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import type { SourcePlace } from '../../submission/stack-map.ts';
import type { QuotedLine, RootCause } from '../../testkit/lab-test/root-cause.ts';
import { type RunFailure, TEST_PASSES } from '../../testkit/lab-test/test-run.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import type { FullExplanation } from './explain-run.ts';
import { brokenRule } from './hint-from-explanation.ts';
import { stacksOf } from './suspects-of.ts';

const LINES_MAX = 3;
const LINE_CHARS_MAX = 200;

type NotedPlace = SourcePlace & { note?: string | undefined };

/**
 * The cause of a failure: the first lines of its explanation, or else the places that it names itself.
 *
 * @param full absent for a run that has not been repeated.
 */
export function rootCauseOf(failure: RunFailure, files: SourceFiles, full?: FullExplanation): RootCause {
  const suspects = full?.suspects.map(({ file, line, note }) => ({ file: files.pathOf(file), line, note })) ?? [];
  const own = ownPlaces(failure);
  const places: NotedPlace[] = suspects.length > 0 && failure.race === undefined ? suspects : own;
  const distinct = new Map(places.toReversed().map((place) => [`${place.file}:${place.line}`, place]));
  const lines = places
    .filter((place) => distinct.get(`${place.file}:${place.line}`) === place)
    .flatMap((place) => quoted(place, files) ?? [])
    .slice(0, LINES_MAX);
  const broken = full && brokenRule(full.explanation, full.failure ?? failure);
  const { steps = [] } = full?.explanation.run.record ?? {};
  const hasOutput = steps.some(
    ({ prints, told }) => told !== 'output' && prints?.some(({ level }) => level !== 'panic'),
  );
  // Different mistakes fail at the same line of a tester.
  const isOfTester = failure.property === TEST_PASSES && broken !== undefined;
  return {
    keys: keysOf(failure, broken?.name, [lines[0], isOfTester ? undefined : own[0] && quoted(own[0], files)]),
    ...(broken && { mistake: { step: broken.step, rule: broken.rule } }),
    lines,
    ...(hasOutput && { hasOutput }),
  };
}

/** The cause of a build that has failed: the lines of its first errors, with the compiler's words. */
export function buildCauseOf(places: readonly ErrorPlace[], files: SourceFiles): RootCause {
  const lines = places.flatMap(({ text, ...place }) => quoted({ ...place, note: text }, files) ?? []);
  return { keys: lines.slice(0, 1).map(({ file, line }) => `line ${file}:${line}`), lines: lines.slice(0, LINES_MAX) };
}

/** One mistake breaks its rule in many runs, at whatever line. A line may break several rules, and crash as well. */
function keysOf(
  { race, unsentField }: RunFailure,
  rule: string | undefined,
  firsts: readonly (QuotedLine | undefined)[],
): string[] {
  if (race !== undefined) return [race.cause, ...(race.object ? [`data race on ${race.object}`] : [])];
  if (unsentField !== undefined) return [`unsent field ${unsentField}`];
  const lines = firsts.flatMap((first) => (first ? `line ${first.file}:${first.line}` : []));
  return [...(rule ? [`rule ${rule}`] : []), ...new Set(lines)];
}

/** The frames of a stack; of several stacks, the innermost frame of each. */
function ownPlaces(failure: RunFailure): SourcePlace[] {
  const [first = [], ...others] = stacksOf(failure);
  return others.length === 0 ? first : [first, ...others].flatMap((stack) => stack.slice(0, 1));
}

function quoted({ file, line, column, note }: NotedPlace, files: SourceFiles): QuotedLine | undefined {
  const source = files.at(file);
  const text = source?.text.split(/\r?\n/)[line - 1];
  if (source === undefined || text === undefined) return undefined;
  return {
    file: shownLine(shownPath(files.pathOf(source.name)), 4_096),
    line,
    column: column ?? text.length - text.trimStart().length + 1,
    text: shownText(text.trim(), LINE_CHARS_MAX),
    ...(note && { note: shownLine(note) }),
  };
}
