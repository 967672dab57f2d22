import type { ReplayContext } from '../execution/replay-line.ts';
import { overridesForAnyConfig, replayOptions } from '../execution/replay-line.ts';
import { policyOf } from '../testkit/lab-test/policy.ts';
import type { CodeOptions } from './options.ts';
import type { Workspace } from './workspace.ts';

/**
 * The context of the replay lines of a command.
 *
 * @param isForOthers true for a report that may be read beside another config.
 */
export function replayContext(
  options: CodeOptions,
  { config, submission: { goVersion } }: Workspace,
  isForOthers = false,
): ReplayContext {
  const keys = overridesForAnyConfig(goVersion !== undefined);
  return {
    submission: options.submission,
    config: options.config,
    course: isForOthers ? config.course.id : options.course,
    handout: options.handout,
    studentFiles: options.studentFiles,
    host: options.host === 'process' && !isForOthers ? options.host : undefined,
    with: options.with,
    go: goVersion,
    overrides: keys.filter((key) => isForOthers || config[key] !== undefined),
  };
}

/** The options that a further command in this folder needs for the same code, the same tests and the same checks. */
export function sameCodeOptions({
  submission,
  config,
  course,
  handout,
  studentFiles,
  with: substitutes,
  machine,
  realClock,
  host,
  ...presets
}: CodeOptions): string[] {
  const overrides = overridesForAnyConfig(true).filter((key) => key !== 'suite' && presets[key] !== undefined);
  return [
    ...(machine === undefined ? [] : ['--machine', machine]),
    ...(realClock ? ['--real-clock'] : []),
    ...(presets.suite === undefined ? [] : ['--suite', presets.suite]),
    ...replayOptions(policyOf({ ...presets, suite: undefined }), {
      submission,
      config,
      course,
      handout,
      studentFiles,
      host: host === 'process' ? host : undefined,
      with: substitutes,
      overrides,
    }),
  ];
}
