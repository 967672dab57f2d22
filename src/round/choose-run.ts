import { statSync } from 'node:fs';
import { LabsError } from '../base/errors.ts';
import type { Course } from '../labs/courses/course.ts';
import { findTest, namesOneTest } from '../runner/config/names.ts';
import { tokenOf } from '../runner/execution/token.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import { type Presets, presetThatCounts } from '../testkit/lab-test/policy.ts';
import { type LastRun, readLastRun } from './last-run.ts';
import { noteYear } from './plan/note-year.ts';
import type { CodeOptions } from './plan/options.ts';
import { openWorkspace, type Workspace } from './plan/workspace.ts';

/** The run that the argument of `labs explain`, `replay` or `shrink` stands for. */
export interface ChosenRun<Options> {
  tokenOrFile: string;
  /** The given options, with those of the command that has reported the run. */
  options: Options;
  workspace: Workspace;
  /** Of a warning: the key of its finding. */
  finding?: string | undefined;
}

/**
 * @param word a token, a file, the number of a cause in the last report, or the name of a test; absent: the first cause.
 * @param needsFailure true to make a failure of a warning, where an option can.
 * @throws LabsError if the last report has no such cause.
 */
export function chooseRun<Options extends CodeOptions>(
  word: string | undefined,
  options: Options,
  needsFailure = false,
): ChosenRun<Options> {
  const workspace = openWorkspace(options);
  const { config, submission } = workspace;
  // A bare number is that of a cause.
  noteYear(word?.includes('/') ? [word] : [], config);
  if (
    word !== undefined &&
    (word.includes('@') || word.endsWith('.json') || statSync(word, { throwIfNoEntry: false })?.isFile())
  )
    return { tokenOrFile: word, options, workspace };
  const last = readLastRun(submission.folder);
  const asReported = (token: string, counted: Presets = {}) => {
    const merged = { ...last?.options, ...counted, ...options };
    const isSame = Object.keys(merged).length === Object.keys(options).length;
    return {
      tokenOrFile: token,
      options: merged,
      workspace: isSame ? workspace : openWorkspace(merged, config.warnings),
    };
  };
  if (word === undefined || /^\d+$/.test(word)) {
    const { token, finding, reason, suite } = causeOf(last, config.course, word);
    const preset = reason && needsFailure ? presetThatCounts(reason) : undefined;
    return { ...asReported(token, suite ? { suite, strict: false } : preset && { [preset]: true }), finding };
  }
  if (!namesOneTest(config.course, word)) return { tokenOrFile: word, options, workspace };
  const test = findTest(config.course, word);
  const failed = last?.tests[test.id];
  return failed ? asReported(failed.token) : { tokenOrFile: tokenOf({ test, seed: config.seed }), options, workspace };
}

function causeOf(last: LastRun | undefined, { tests: [test] }: Course, number = '1'): LastRun['causes'][number] {
  const noRun = (message: string, hint: string) => new LabsError('bad-token', message, { hint });
  const cause = last?.causes[Number(number) - 1];
  if (cause?.realClock !== undefined) {
    const { test, reason } = cause.realClock;
    throw noRun(
      `the real clock decided that run of ${test}, so it cannot be repeated: ${reason}`,
      `\`labs test ${test} -v\` makes a new run, and shows its output`,
    );
  }
  if (cause !== undefined) return cause;
  const other = `name a test or a replay token${test ? `, such as ${test.id} or ${tokenOf({ test, seed: 17 })}` : ''}`;
  if (last === undefined)
    throw noRun(
      '`labs test` has no report for this folder yet',
      `run it first, and mend any build errors; or ${other}`,
    );
  const { length } = last.causes;
  const command = `the last \`labs ${last.command}\``;
  if (length === 0 && last.notBegun !== undefined)
    throw noRun(
      `${command} has no failure to show: it ran no test of ${partOf(last.notBegun)}, which is not begun`,
      `write some code first, or name a test to run it anyway, such as ${last.notBegun}`,
    );
  if (length === 0) throw noRun(`${command} had no error and no warning`, other);
  const hint = length === 1 ? 'it has only number 1' : `expected a number from 1 to ${length}`;
  throw noRun(`${command} has no error or warning with the number ${number}`, hint);
}
