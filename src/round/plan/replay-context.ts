import { overridesForAnyConfig, type ReplayContext, replayOptions } from '../../runner/execution/replay-line.ts';
import { policyOf } from '../../testkit/lab-test/policy.ts';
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
    ...codeNamedBy(options),
    ...(isForOthers && { course: config.course.id, host: undefined }),
    go: goVersion,
    overrides: keys.filter((key) => isForOthers || config[key] !== undefined),
  };
}

/** The options that a further command in this folder needs for the same code, the same tests and the same checks. */
export function sameCodeOptions(options: CodeOptions): string[] {
  const { machine, realClock, suite } = options;
  const overrides = overridesForAnyConfig(true).filter((key) => key !== 'suite' && options[key] !== undefined);
  return [
    ...(machine === undefined ? [] : ['--machine', machine]),
    ...(realClock ? ['--real-clock'] : []),
    ...(suite === undefined ? [] : ['--suite', suite]),
    ...replayOptions(policyOf({ ...options, suite: undefined }), { ...codeNamedBy(options), overrides }),
  ];
}

function codeNamedBy(options: CodeOptions): Omit<ReplayContext, 'overrides'> {
  const { submission, config, course, handout, studentFiles } = options;
  const host = options.host === 'process' ? options.host : undefined;
  return { submission, config, course, handout, studentFiles, host, with: options.with };
}
