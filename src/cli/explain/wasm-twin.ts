/**
 * Only WebAssembly records statements and variables, and finds data races without `--race`. So a native run borrows them from its
 * twin: a run of the same test on that machine, which ends in the same way.
 */

import { LabsError } from '../../base/errors.ts';
import { replayLine } from '../../execution/replay-line.ts';
import { ResultCache } from '../../execution/result-cache.ts';
import { tokenOf } from '../../execution/token.ts';
import type { RunToExplain } from '../../failures/explain/record-for.ts';
import { onMachine } from '../../labs/courses/original-course.ts';
import { replayContext, sameCodeOptions } from '../../plan/replay-context.ts';
import { loadAsAsked, loadOptionsFor } from '../../round/load-code.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import { signatureOf } from '../../testkit/lab-test/signature.ts';
import { TEST_PASSES } from '../../testkit/lab-test/test-run.ts';
import { terminalSpinner } from '../spinner.ts';
import { ExplainedRun, type RunNames, type Setting } from './explained-run.ts';
import { explainerFor } from './explainer-for.ts';
import type { Story } from './format-explanation.ts';
import { judgeAgain } from './judge-again.ts';
import { isSameLine } from './quoted-lines.ts';

/** The search ends after this many seeds, or once their runs have had this many events. */
const SEARCH_MAX = { seeds: 5, events: 200_000 } as const;

interface Native {
  subject: RunToExplain;
  setting: Setting;
}

export function mayHaveTwin({ plannedRun: { test, variation } }: RunToExplain): boolean {
  return test.original?.machine === 'native' && !test.original.needsPlugins && variation?.strategy === undefined;
}

/** Is a twin worth its build although nobody has asked for it? A race, a limit and the stacks of a hang speak for themselves. */
export function wantsTwin(subject: RunToExplain): boolean {
  const { failure, run } = subject;
  return mayHaveTwin(subject) && failure?.property === TEST_PASSES && failure.kind !== 'liveness' && run.events > 0;
}

/** A twin's place holds for a native run only if both break the same rule. The report and `labs explain` both ask this. */
export function takesTwinsPlace(cause: RootCause | undefined): boolean {
  return cause?.mistake !== undefined && cause.place === undefined;
}

/**
 * Calls a function with a run's twin. Returns undefined if none is found.
 *
 * @param cause that of the native run. The twin fails at the same line of the tester, and breaks the same rule.
 */
export async function withTwin<Result>(
  { subject, setting }: Native,
  cause: RootCause | undefined,
  use: (twin: ExplainedRun, names: RunNames) => Promise<Result>,
): Promise<Result | undefined> {
  const { options, workspace } = setting;
  const first = { ...subject.plannedRun, test: onMachine(subject.plannedRun.test, 'wasm'), seeksRaces: false };
  const spinner = (await terminalSpinner())?.start('looking for a similar run in WebAssembly, for its source lines');
  let explainer: Setting['explainer'] | undefined;
  try {
    const form = loadOptionsFor([first], { ...options, looks: true }, workspace.config);
    const submission = await loadAsAsked(workspace.submission, [first.test.entry], options, form).catch(unlessOurs);
    if (submission === undefined) return undefined;
    const { limits, workers, cache } = setting.explainer.options;
    const runs = {
      submission,
      limits,
      workers,
      consoleFd: undefined,
      cache: cache && new ResultCache(submission, limits),
    };
    explainer = explainerFor(runs, options);
    for (let tried = 0, events = 0; tried < SEARCH_MAX.seeds && events < SEARCH_MAX.events; tried++) {
      const plannedRun = { ...first, seed: first.seed + tried };
      const { run } = await explainer.runner.judge(plannedRun);
      // A run without events has reached a limit of the machine.
      events += run.events || SEARCH_MAX.events;
      if (outcomeOf(run) !== outcomeOf(subject.run)) continue;
      const twin = new ExplainedRun(await judgeAgain(plannedRun, { workspace }, runs), { ...setting, explainer });
      if (cause?.mistake && cause.mistake.rule !== (await twin.plainStory()).rootCause?.mistake?.rule) continue;
      spinner?.stop();
      const command = replayLine(plannedRun, replayContext(options, workspace), 'explain');
      return await use(twin, { token: tokenOf(plannedRun), command });
    }
    return undefined;
  } finally {
    spinner?.stop();
    explainer?.close();
  }
}

/** The story of a run, with the quoted lines and the data race of its twin if it is native. */
export async function storyWithLines(
  explained: ExplainedRun,
  tell: (run: ExplainedRun) => Promise<Story>,
): Promise<Story> {
  const story = await tell(explained);
  if (!wantsTwin(explained.subject)) return story;
  const borrowing = await withTwin(explained, story.rootCause, async (twin, { token, command }): Promise<Story> => {
    const told = await tell(twin);
    const { files, stall, closerLook } = told;
    const quoted = borrowedQuotes(story, told);
    const hasLines = quoted.guesses.length > 0 || quoted.proved !== undefined || stall !== undefined;
    // The stacks of another run's race would read as the rest of a panic's stack.
    const races = explained.subject.failure?.thrown || racesIn(explained.subject) ? undefined : racesIn(twin.subject);
    if (!hasLines && races === undefined) return story;
    const borrowed = hasLines
      ? `the ${stall ? 'other waits' : takesTwinsPlace(story.rootCause) ? 'source lines' : 'guesses'}${races ? ' and the data race' : ''} are`
      : 'the data race is';
    const note = `${borrowed} from ${describeTwin(explained.subject, token)}`;
    // The native run's own stack at its last step says more than any event of another run.
    const next = story.hasLastStack && !story.rootCause?.mistake ? {} : { closerLook, closerCommand: command };
    return { ...story, ...(hasLines && { quoted, files, twinsStall: stall, ...next }), races, note };
  });
  return borrowing ?? { ...story, note: `${describeAbsence(explained.subject)}; ${searchHint(explained)}` };
}

/** A place that only the twin proves is a guess about the native run. */
function borrowedQuotes({ rootCause, quoted: own }: Story, twin: Story): Story['quoted'] {
  const { proved, guesses } = twin.quoted;
  if (takesTwinsPlace(rootCause) || isSameLine(rootCause?.place, twin.rootCause?.place)) return twin.quoted;
  return { place: own.place, guesses: proved ? [proved, ...guesses] : guesses };
}

export function describeTwin({ failure }: RunToExplain, token: string): string {
  return `another run, ${token}, which ${failure ? 'fails in the same way' : 'passes'} in WebAssembly`;
}

export function describeAbsence({ failure }: RunToExplain): string {
  const ending = failure ? 'fails in the same way' : 'passes';
  return `only WebAssembly records statements and variables, and labs found no run there that ${ending}`;
}

export function searchHint({ subject, setting }: Native): string {
  const options = sameCodeOptions({ ...setting.options, machine: 'wasm' }).join(' ');
  return `to try more seeds: labs test ${subject.plannedRun.test.id} ${options} --seeds 50`;
}

function racesIn({ failure }: RunToExplain): Story['races'] {
  const races = failure?.remarks?.filter(({ isWait }) => !isWait);
  return races?.length ? races : undefined;
}

function outcomeOf({ status, failure }: RunToExplain['run']): string {
  return `${status} ${failure && signatureOf(failure)}`;
}

/** Code may build natively, and not for WebAssembly. */
function unlessOurs(error: unknown): undefined {
  if (!(error instanceof LabsError)) throw error;
}
