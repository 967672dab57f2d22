import type { Shortcut, Variation } from '../../harness/variation.ts';
import { sumPoints, verdictOn } from '../../runner/verdict/points.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { RunSurvey } from '../../testkit/lab-test/shortcuts.ts';

/** A student who leaves out some of the work, and otherwise has the solution. */
interface Student {
  title: string;
  /** Undefined if the solution does no such work. */
  shortcutFrom(survey: RunSurvey, tests: readonly LabTest[]): Shortcut | undefined;
}

const hasStates = (tests: readonly LabTest[]): boolean =>
  tests.some(({ scenario }) =>
    Object.values(scenario?.lab?.nodes ?? {}).some(({ methods }) => methods?.includes('state')),
  );
const hasClerks = (tests: readonly LabTest[]): boolean => tests.some(({ scenario }) => scenario?.lab?.clerk);
const hasAny = (record: object = {}): boolean => Object.keys(record).length > 0;
const hasFields = ({ fieldKinds = {} }: RunSurvey): boolean =>
  Object.entries(fieldKinds).some(
    ([source, fields]) => source.endsWith('.state') && Object.keys(fields).some((name) => /^\w+$/.test(name)),
  );

const STUDENTS: Readonly<Record<string, Student>> = {
  'constant-state': {
    title: 'state() never changes',
    shortcutFrom: (_, tests) => (hasStates(tests) ? { kind: 'constant-state' } : undefined),
  },
  'other-names': {
    title: 'state() has other fields',
    shortcutFrom: (survey) => (hasFields(survey) ? { kind: 'other-names' } : undefined),
  },
  'gives-up': {
    title: 'clerks give up or refuse',
    shortcutFrom: ({ refusals }) => (refusals && hasAny(refusals) ? { kind: 'results', results: refusals } : undefined),
  },
  'same-results': {
    title: 'calls return a constant',
    shortcutFrom: ({ results }) => (hasAny(results) ? { kind: 'results', results } : undefined),
  },
  'never-talks': {
    title: 'servers call no other server',
    shortcutFrom: ({ talks }) => (talks ? { kind: 'no-talk' } : undefined),
  },
  'fans-out': {
    title: 'clerks call all servers, which call none',
    shortcutFrom: ({ talks }, tests) => (talks && hasClerks(tests) ? { kind: 'fan-out' } : undefined),
  },
  'never-saves': {
    title: 'servers restart with nothing',
    shortcutFrom: ({ saves }) => (saves ? { kind: 'no-saves' } : undefined),
  },
};

/** The argument of `labs selfcheck` that names all these students. */
export const SHORTCUTS = 'shortcuts';
export const SHORTCUT_IDS: readonly string[] = Object.keys(STUDENTS);

/** No other run has this seed: a student who copies a result cannot know the values that a test draws in grading. */
export const SURVEY_SEED = 0;

/** What one such student would earn. */
export interface ShortcutReport {
  id: string;
  title: string;
  earned: number;
  points: number;
  /** The tests with points that it passes, and those without a verdict. */
  passes: string[];
  undecided: string[];
  /** The parts in which it has full marks. */
  wholeParts: string[];
}

/** Makes the runs of some tests with the solution. @param name as the progress shows it. */
export type PlaySolution = (name: string, variation: Variation) => Promise<FinishedRun[]>;

/** Plays the students who do not do the lab. @param tests those that `play` runs. */
export async function* checkShortcuts(
  tests: readonly LabTest[],
  play: PlaySolution,
  ids: readonly string[] = SHORTCUT_IDS,
): AsyncGenerator<ShortcutReport> {
  const survey = merged((await play('solution', { surveys: true })).flatMap(({ run }) => run.survey ?? []));
  for (const [id, { title, shortcutFrom }] of Object.entries(STUDENTS)) {
    const shortcut = ids.includes(id) ? shortcutFrom(survey, tests) : undefined;
    if (shortcut === undefined) continue;
    const runs = Map.groupBy(await play(id, { shortcut }), ({ plannedRun }) => plannedRun.test.id);
    const verdictOf = ({ id }: LabTest) => verdictOn(runs.get(id)?.map(({ run }) => run.status) ?? []);
    const passed = tests.filter((test) => verdictOf(test) === 'passed');
    const parts = [...Map.groupBy(tests, (test) => partOf(test.id))];
    yield {
      id,
      title,
      earned: sumPoints(passed.map(({ points }) => points)),
      points: sumPoints(tests.map(({ points }) => points)),
      passes: passed.map((test) => test.id),
      undecided: tests.filter((test) => verdictOf(test) === 'undecided').map((test) => test.id),
      wholeParts: parts.flatMap(([part, own]) => (own.every((test) => passed.includes(test)) ? part : [])),
    };
  }
}

/** The lines that say which tests such a student passes. */
export function describeShortcut({ passes, undecided, wholeParts }: ShortcutReport): string[] {
  const single = passes.filter((id) => !wholeParts.includes(partOf(id)));
  const passed = [...wholeParts.map((part) => `all of ${part}`), ...single];
  return [
    ...(passed.length > 0 ? [`passes ${passed.join(', ')}`] : []),
    ...(undecided.length > 0 ? [`has no verdict in ${undecided.join(', ')}`] : []),
  ];
}

/** The earliest result of a method counts. */
function merged(surveys: readonly RunSurvey[]): RunSurvey {
  const latestFirst = surveys.toReversed();
  const all = Object.assign({}, ...latestFirst.map(({ results }) => results)) as RunSurvey['results'];
  const ofClerks = Object.entries(all).filter(([method]) => method.startsWith('clerk.'));
  const fields = surveys.flatMap(({ fieldKinds = {} }) => Object.entries(fieldKinds));
  return {
    saves: surveys.some(({ saves }) => saves),
    talks: surveys.some(({ talks }) => talks),
    results: ofClerks.length > 0 ? Object.fromEntries(ofClerks) : all,
    refusals: Object.assign({}, ...latestFirst.map(({ refusals }) => refusals)),
    fieldKinds: Object.fromEntries(fields.toSorted(([, a], [, b]) => Object.keys(a).length - Object.keys(b).length)),
  };
}
