import { shellWord } from '../../base/shell-word.ts';
import type { Policy } from '../../harness/variation.ts';
import { OWN_COURSE } from '../../labs/courses/registry.ts';
import type { Presets } from '../../testkit/lab-test/policy.ts';
import type { PlannedRun } from '../verdict/run-result.ts';
import { tokenOf } from './token.ts';

/** The things that a replay line names beside its run, under the names of their options. */
export interface ReplayContext {
  submission?: string | undefined;
  config?: string | undefined;
  course?: string | undefined;
  handout?: string | undefined;
  studentFiles?: readonly string[] | undefined;
  host?: 'process' | undefined;
  with?: readonly string[] | undefined;
  /** The version of Go. */
  go?: string | undefined;
  /** The keys that a config may set where the line is typed. The line names them even if they have their usual values. */
  overrides: readonly (keyof Presets)[];
}

/** The overrides of a line that is read elsewhere, beside a config of which nothing is known. */
export function overridesForAnyConfig(isGo: boolean): ReplayContext['overrides'] {
  return isGo ? ['suite', 'strict', 'race', 'waive'] : ['suite', 'strict', 'waive'];
}

/** The command that repeats a run: the same test and seed, under the same policy. */
export function replayLine(
  plannedRun: PlannedRun,
  context: ReplayContext,
  command: 'replay' | 'explain' | 'shrink' = 'replay',
): string {
  const options = replayOptions({ ...plannedRun.test.variation, ...plannedRun.variation }, context);
  const version = plannedRun.test.original ?? plannedRun.test.scenario?.script;
  const tester = version === undefined ? [] : ['--tester', version.digest];
  return ['labs', command, shellWord(plannedRun.file ?? tokenOf(plannedRun)), ...tester, ...options].join(' ');
}

/** The options with which a command runs the same code under a policy. */
export function replayOptions({ checks, races, waived }: Policy, context: ReplayContext): string[] {
  const { submission, config, course, host, with: substitutes = [], go, overrides } = context;
  const option = (name: string, value: string | undefined) => (value === undefined ? [] : [name, shellWord(value)]);
  const flag = (key: 'strict' | 'race', isOn: boolean) =>
    isOn ? [`--${key}`] : overrides.includes(key) ? [`--no-${key}`] : [];
  // A strict run is the same in every suite.
  const suite = checks === 'course' ? checks : checks === undefined && overrides.includes('suite') ? 'all' : undefined;
  return [
    ...option('--submission', submission),
    ...option('--config', config),
    ...option('--course', course === OWN_COURSE ? undefined : course),
    ...option('--handout', context.handout),
    ...(context.studentFiles ?? []).flatMap((glob) => option('--student-files', glob)),
    ...option('--suite', suite),
    ...flag('strict', checks === 'strict'),
    ...flag('race', races === 'failure'),
    ...option('--waive', overrides.includes('waive') ? waived?.join(',') : undefined),
    ...option('--host', host),
    ...substitutes.flatMap((substitute) => option('--with', substitute)),
    ...option('--go', go),
  ];
}
