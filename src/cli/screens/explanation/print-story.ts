import chalk from 'chalk';
import { labsCommand } from '../../../base/labs-command.ts';
import { hintsFor } from '../../../failures/explain/hint-for.ts';
import { asidesOf } from '../../../report/asides.ts';
import { formatExplanation, type Story, type Verdict } from '../../../report/explanation/format-explanation.ts';
import { screenAbove } from '../../../report/explanation/screen-above.ts';
import { findingWords } from '../../../report/findings.ts';
import { replayContext } from '../../../round/plan/replay-context.ts';
import type { ExplainedRun, RunNames } from '../../../round/questions/explained-run.ts';
import { replayLine } from '../../../runner/execution/replay-line.ts';
import { VERDICTS } from '../../../runner/verdict/points.ts';
import type { RunResult } from '../../../runner/verdict/run-result.ts';
import { conditionsOf, describeConditions } from '../../../testkit/lab-test/conditions.ts';
import { endOf, type RunFailure } from '../../../testkit/lab-test/test-run.ts';
import { endBusy } from '../../spinner.ts';

/** Prints a story with the run's verdict. Returns the lines with the next commands, for which it has left room. */
export function printStory(
  story: Story,
  { subject, setting }: ExplainedRun,
  { token, command }: RunNames,
  isWhole: boolean = false,
): string[] {
  endBusy();
  const { plannedRun, run, failure } = subject;
  const { options, workspace } = setting;
  const { title, entry, original } = plannedRun.test;
  const typed = command.replace(/^labs/, () => labsCommand(process.cwd()));
  const repeats = run.realClock === undefined;
  const foot = [
    ...asidesOf(run).map((aside) => `note: ${aside}`),
    ...(repeats && original ? [`replay: ${replayLine(plannedRun, replayContext(options, workspace))}`] : []),
    ...(repeats && story.isRecorded && options.html === undefined
      ? nextCommand(typed, story, { isWhole, isNative: entry.machine === 'native' })
      : []),
  ];
  const verdict: Verdict = { failure, passes: passingLine(token, title, run, failure) };
  if (failure !== null) {
    const hinted = { ...run, failure: { ...failure, ...story.advice } };
    const conditions = failure.conditions ?? describeConditions(conditionsOf({ ...run, failure }, entry));
    verdict.failure = { ...failure, conditions };
    verdict.label = verdict.passes ? 'warning' : VERDICTS[run.status] === 'undecided' ? 'note' : 'error';
    verdict.isPlanted = options.head !== undefined;
    verdict.hints = hintsFor({ plannedRun, run: hinted }, [], workspace.config);
  }
  const screen = screenAbove(foot, isWhole, options.head);
  console.log(formatExplanation(verdict, story, screen).join('\n'));
  return foot;
}

function passingLine(token: string, title: string, run: RunResult, shown: RunFailure | null): string | undefined {
  if (shown === null) return `${chalk.green.bold(`${token} passes`)}: ${title}`;
  const finding = run.findings?.find((each) => each === endOf(run));
  return finding && chalk.yellow(`${token} passes with a warning: ${findingWords(finding)}`);
}

/** The command for a closer look, and the other options. @param command the one that explains this run. */
export function nextCommand(
  command: string,
  { hasCode, stall, closerLook }: Story,
  { isWhole, isNative }: { isWhole: boolean; isNative: boolean },
): string[] {
  const others = [
    ...(isWhole ? [] : ['--all']),
    ...(hasCode ? ['--var NAME'] : []),
    '--rpc WORDS',
    hasCode && stall ? '--lines 5' : '-v',
    ...(hasCode ? ['--print FILE:LINE', '--html FILE'] : []),
    ...(isNative && !hasCode ? ['--print FILE:LINE'] : []),
  ];
  return [`next: ${command} ${closerLook}`, chalk.dim(`  or: ${others.join(', ')}`)];
}
