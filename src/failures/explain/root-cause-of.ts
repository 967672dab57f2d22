import { shownPath } from '../../base/shown-path.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { OUTCOME, type Outcome } from '../../harness/nodes/variables/line-log.ts';
import type { QuotedLine, RootCause } from '../../labs/lab-test/root-cause.ts';
import type { RunFailure } from '../../labs/lab-test/test-run.ts';
import { worded } from '../../labs/lab-test/worded.ts';
import { placesIn } from '../../submission/places-in.ts';
import type { SourcePlace } from '../../submission/stack-map.ts';
import { brokenRule } from '../diagnose/hints/hint-from-story.ts';
import { excerptOf } from '../own-code/excerpt.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import type { Explanation } from './explain-run.ts';
import { interestIn } from './interest-in.ts';

const LINES_MAX = 3;
const LINE_CHARS_MAX = 200;
const OUTCOMES: Partial<Record<Outcome, string>> = { [OUTCOME.yes]: 'yes', [OUTCOME.no]: 'no' };

type NotedPlace = SourcePlace & { note?: string | undefined };

/**
 * The cause of a failure: the places that it names itself, or else the first statements of its explanation.
 *
 * @param explanation absent for a run that has not been repeated.
 */
export function rootCauseOf(failure: RunFailure, files: SourceFiles, explanation?: Explanation): RootCause {
  const own = ownPlaces(failure);
  const places: NotedPlace[] = own.length > 0 || explanation === undefined ? own : explainedPlaces(explanation, files);
  const distinct = new Map(places.toReversed().map((place) => [`${place.file}:${place.line}`, place]));
  const lines = places
    .filter((place) => distinct.get(`${place.file}:${place.line}`) === place)
    .flatMap((place) => quoted(place, files) ?? [])
    .slice(0, LINES_MAX);
  const broken = own.length === 0 && explanation !== undefined ? brokenRule(explanation.story, failure) : undefined;
  const { steps = [] } = explanation?.story.run.record ?? {};
  const hasOutput = steps.some(({ prints }) => prints !== undefined);
  return {
    keys: keysOf(failure, broken?.name, lines[0]),
    ...(broken && { mistake: { step: broken.step, rule: broken.rule } }),
    lines,
    ...(hasOutput && { hasOutput }),
  };
}

/** One mistake breaks its rule in many runs, at whatever line. A line may break several rules, and crash as well. */
function keysOf({ race, unsentField }: RunFailure, rule: string | undefined, first: QuotedLine | undefined): string[] {
  if (race !== undefined) return [race.cause, ...(race.object ? [`data race on ${race.object}`] : [])];
  if (unsentField !== undefined) return [`unsent field ${unsentField}`];
  return [...(rule ? [`rule ${rule}`] : []), ...(first ? [`line ${first.file}:${first.line}`] : [])];
}

/** The frames of a stack; of several stacks, the innermost frame of each. */
function ownPlaces(failure: RunFailure): SourcePlace[] {
  const stacks: SourcePlace[][] = [[]];
  for (const frame of worded(failure).stack.split('\n')) {
    const [place] = placesIn(frame);
    if (place === undefined) stacks.push([]);
    else stacks.at(-1)?.push(place);
  }
  const [first = [], ...others] = stacks.filter(({ length }) => length > 0);
  return others.length === 0 ? first : [first, ...others].flatMap((stack) => stack.slice(0, 1));
}

/** The statements of the wrong step. An omission has none, so those of the waits stand for it. */
function explainedPlaces({ story, code, waits }: Explanation, files: SourceFiles): NotedPlace[] {
  if (code === undefined) return [];
  const waiting = waits
    .flatMap(({ reasons }) => reasons)
    .flatMap(({ statement, note }) =>
      statement ? { file: files.pathOf(statement.file), line: statement.line, note } : [],
    );
  const [event] = story.decisiveEvents;
  const whole = story.run.step(event);
  const keyEvent = story.keyEvents.find((each) => each.event === event);
  const isWrong = (keyEvent?.role === 'mistake' || keyEvent?.isCause) && !keyEvent.isOmission;
  if (whole === undefined || (!isWrong && waiting.length > 0)) return waiting;
  return excerptOf(code, interestIn(story, code, whole, keyEvent).interest, LINES_MAX).map(
    ({ statement, line, outcome }) => ({ file: files.pathOf(statement.file), line, note: OUTCOMES[outcome] }),
  );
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
