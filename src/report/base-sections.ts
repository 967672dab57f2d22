import { firstNames } from '../base/first-names.ts';
import { groupsOf } from '../base/group-by.ts';
import { ERROR_MAX, shownLine, shownText, TEXT_MAX } from '../base/shown-text.ts';
import type { ComparedTest } from './base-schema.ts';
import { type Cause, causesOf } from './causes.ts';
import { chanceOfExcess, SIGNIFICANCE } from './chance-of-excess.ts';
import type { ReportDocument } from './document.ts';
import { placeText } from './place-text.ts';
import { outcomesOf } from './test-outcome.ts';

/** A heading and its lines, as plain text. */
export interface Section {
  title: string;
  lines: string[];
}

/** In the order of a report. */
export const AGE_TITLES: Readonly<Record<ComparedTest['age'], string>> = {
  new: 'Newly failing',
  rare: 'Perhaps newly failing (no run on the base has failed)',
  unknown: 'Failing, and could not be run on the base',
  old: 'Already failing on the base',
};

const RULES_MAX = 100;

/** What `labs ci --base` has found: the failures, the new ones first, and then the weakened rules. */
export function baseSections(document: ReportDocument): Section[] {
  if (document.base === undefined) return [];
  const { tests, weakened } = document.base;
  const setups = groupsOf(tests, ({ setup }) => setup.join('\n'));
  return [
    ...Object.entries(AGE_TITLES).map(([age, title]) => ({
      title,
      lines: failureLines(
        tests.filter((test) => test.age === age),
        document,
      ),
    })),
    ...setups.map((own) => ({
      title: `Before you replay ${setups.length === 1 ? 'a failure' : own.map(({ id }) => id).join(', ')}, run this at the top of your clone`,
      lines: own[0].setup.map((command) => shownText(command, ERROR_MAX)),
    })),
    {
      title: 'Rules that this change would weaken once it is merged',
      lines: firstNames(weakened, RULES_MAX).map((rule) => shownLine(rule, TEXT_MAX)),
    },
  ].filter(({ lines }) => lines.length > 0);
}

/** `fails 3 of 5 runs, and 0 of 15 on the base` */
export function countsText({ change, base, isNewlyRequired }: ComparedTest): string {
  const ofBase = base.runs === 0 ? '' : `, and ${base.failed} of ${base.runs} on the base`;
  const runs = change.runs === 1 ? 'run' : 'runs';
  return `fails ${change.failed} of ${change.runs} ${runs}${ofBase}${isNewlyRequired ? '; newly required' : ''}`;
}

/** How close the counts of a `rare` failure come to a proof. It is rounded up, so that it never seems to reach the limit. */
export function chanceText({ change, base }: Pick<ComparedTest, 'change' | 'base'>): string {
  const percent = Math.ceil(1_000 * chanceOfExcess(change, base) - 1e-9) / 10;
  return `if the base failed as often, such counts would have a chance of ${percent} %; a failure is called new at ${100 * SIGNIFICANCE} % or less`;
}

/** The compared tests that fail through a cause, the newly failing ones first. */
export function comparedIn(cause: Cause, { base }: ReportDocument): ComparedTest[] {
  const ids = cause.severity === 'error' ? cause.outcomes.map(({ id }) => id) : [];
  const tests = base?.tests.filter(({ id }) => ids.includes(id)) ?? [];
  return Object.keys(AGE_TITLES).flatMap((age) => tests.filter((test) => test.age === age));
}

/** The counts, the place and the replay line of each test. The tests with the same build error share one entry. */
function failureLines(tests: readonly ComparedTest[], document: ReportDocument): string[] {
  if (tests.length === 0) return [];
  const causes = causesOf(document);
  const failing = outcomesOf(document).flatMap(({ id, shown: { failure } }) => {
    const test = tests.find((each) => each.id === id);
    return test && failure ? { test, failure } : [];
  });
  const groups = groupsOf(failing, ({ test, failure }) => (failure.kind === 'build' ? failure.actual : test.id));
  return groups.flatMap((own) => {
    const [{ test, failure }] = own;
    const cause = causes.find((each) => comparedIn(each, document).includes(test));
    const place = failure.rootCause?.place ?? cause?.failure.rootCause?.place;
    const ids = own.map((each) => each.test.id);
    return [
      `${firstNames(ids, 1).join(' ')} ${failure.kind === 'build' ? 'cannot be built' : countsText(test)}`,
      `  ${shownLine(`${placeText(place)}${failure.message}`, 400)}`,
      ...(place === undefined ? failure.stack.slice(0, 1).map((frame) => `  ${shownLine(frame, 400)}`) : []),
      ...(test.age === 'rare' ? [`  ${chanceText(test)}`] : []),
      ...(test.reason === undefined
        ? []
        : [`  ${test.age === 'rare' ? 'too few runs' : 'not compared'}: ${shownLine(test.reason, 500)}`]),
      ...(failure.replay === '' ? [] : [`  ${failure.replay}`]),
    ];
  });
}
