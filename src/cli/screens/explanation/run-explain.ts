import type { Ora } from 'ora';
import { exitCodeOf } from '../../../base/errors.ts';
import { checkOutput } from '../../../base/output-file.ts';
import { boundsFor, isTraceable, replayOf } from '../../../failures/explain/record-for.ts';
import { KeptExplanations } from '../../../failures/root-cause/kept-explanations.ts';
import { SUSPECTS_MAX } from '../../../failures/slice/suspect.ts';
import { chooseRun } from '../../../round/choose-run.ts';
import { explainerFor } from '../../../round/explainer-for.ts';
import { findRun } from '../../../round/find-run.ts';
import { loadCode } from '../../../round/load-code.ts';
import { allowsCache } from '../../../round/plan/allows-cache.ts';
import { logViewOf } from '../../../round/plan/log-view-of.ts';
import { parseCount } from '../../../round/plan/parse-count.ts';
import { replayContext } from '../../../round/plan/replay-context.ts';
import { reuseFor } from '../../../round/plan/settings.ts';
import { checkQuestions, type Moment, parseMoment } from '../../../round/questions/check-questions.ts';
import { type ExplainOptions, hasQuestion } from '../../../round/questions/explain-options.ts';
import { ExplainedRun, type Setting } from '../../../round/questions/explained-run.ts';
import { type JudgedRun, judgeAgain } from '../../../round/questions/judge-again.ts';
import { withReuse } from '../../../round/reuse.ts';
import { replayLine } from '../../../runner/execution/replay-line.ts';
import { ResultCache } from '../../../runner/execution/result-cache.ts';
import type { TestRunnerOptions } from '../../../runner/execution/test-runner.ts';
import type { Bounds } from '../../../runner/execution/work.ts';
import { snapshotOf } from '../../../runner/submission/load-version.ts';
import type { LoadedSubmission } from '../../../runner/submission/loaded-submission.ts';
import { terminalSpinner } from '../../spinner.ts';
import { printStory } from './print-story.ts';

/** `labs explain` tells the events that led to a failure, or the outline of a run that passed. Returns the exit code. */
export async function runExplain(word: string | undefined, given: ExplainOptions): Promise<number> {
  if (given.html !== undefined) checkOutput(given.html);
  checkQuestions(given);
  const lines = given.lines === undefined ? undefined : parseCount('--lines', given.lines, SUSPECTS_MAX);
  const chosen = chooseRun(word, given);
  const { tokenOrFile: token, workspace } = chosen;
  const plannedRun = findRun(workspace.config.course, token, given.machine);
  return withReuse({ jobs: 1, reuse: reuseFor(chosen.options) }, async ({ workers, usesCache, askWorker }) => {
    const options = { ...chosen.options, askWorker, snapshot: snapshotOf(workspace.submission) };
    const loaded = await loadCode([plannedRun], { ...options, looks: true }, workspace);
    const submission = loaded.withOwnVariables();
    const { limits } = workspace.config;
    const cache = usesCache ? new ResultCache(submission, limits) : undefined;
    const runs = { submission, limits, consoleFd: undefined, workers, cache };
    const subject = await judgeAgain(plannedRun, chosen, runs);
    await noteOtherRun(subject, runs, loaded, (plain) => judgeAgain(plannedRun, chosen, plain));
    // Only its number in the last report names one warning of a run.
    const isWarning = subject.run.findings?.some(({ key }) => key === chosen.finding);
    const named = isWarning ? { ...plannedRun, file: word ?? '1' } : plannedRun;
    const command = replayLine(named, replayContext(options, workspace), 'explain');
    const explainer = explainerFor(
      runs,
      new KeptExplanations(submission, allowsCache(options), workspace.config.hints),
    );
    try {
      const explained = await openRecord(subject, { explainer, options, workspace, onReplay });
      if (isOneScreen(options)) {
        const story = await explained.keptStory();
        for (const line of printStory(story, explained, { token, command })) console.log(line);
      } else await (await import('./look-closer.ts')).lookCloser(explained, { token, command }, lines);
    } finally {
      explainer.close();
    }
    return exitCodeOf([subject.run.status]);
  });
}

async function onReplay(): Promise<Ora | undefined> {
  return (await terminalSpinner())?.start('replaying the run to read its values');
}

function isOneScreen(options: ExplainOptions): boolean {
  return !hasQuestion(options) && !options.all && !options.verbose && (options.lines ?? options.html) === undefined;
}

/**
 * Says so if the user's environment variables have changed a run, because a plain `labs test` reports the run without them.
 *
 * @param runs the options with which the subject was judged.
 * @param plain the same code without the variables.
 */
async function noteOtherRun(
  { plannedRun, run }: JudgedRun,
  runs: TestRunnerOptions,
  plain: LoadedSubmission,
  judge: (options: TestRunnerOptions) => Promise<JudgedRun>,
): Promise<void> {
  const names = Object.keys(runs.submission.bundleOf(plannedRun.test.entry.name).env ?? {});
  if (names.length === 0 || run.realClock !== undefined) return;
  const usual = await judge({ ...runs, submission: plain, cache: runs.cache && new ResultCache(plain, runs.limits) });
  if (usual.run.digest === run.digest && usual.run.status === run.status) return;
  console.error(
    `note: your code reads the environment, so this run differs from the one in a plain \`labs test\`. To see that one, unset ${names.join(', ')}`,
  );
}

/** A record that an earlier question has made, and its last moment. */
interface Extent {
  bounds: Bounds;
  end: Moment;
}

/** A record goes on for so long after the moment of a question, so that the calls of that moment can end. */
const MARGIN = { ms: 200, events: 200 } as const;
/** The time that is recorded after `--from`, if nothing says where to end. */
const OPEN_PERIOD_MS = 1_000;

/** Ending such a run early would save nothing. */
const SHORT_RUN_EVENTS = 2_000;

/** Chooses the record for a command. A question takes one that exists, or else has the run played only as far as it asks. */
async function openRecord(subject: JudgedRun, setting: Omit<Setting, 'bounds'>): Promise<ExplainedRun> {
  const { options, explainer } = setting;
  const { fromMs, toMs } = logViewOf(options);
  const within = (bounds: Bounds) => new ExplainedRun(subject, { ...setting, bounds });
  const wantsStory = options.all || options.lines !== undefined || (options.verbose && toMs === undefined);
  if (options.html !== undefined || (wantsStory && !hasQuestion(options)))
    return within(boundsFor(subject, { lastEvent: undefined, mayEndEarly: !options.all && !options.verbose }));
  const usual = within(boundsFor(subject));
  const { event, atMs = toMs ?? fromMs } = parseMoment(options.at);
  // In WebAssembly, a test of the course is always recorded whole.
  if ((event ?? atMs) === undefined || (subject.plannedRun.test.original && !isTraceable(subject))) return usual;
  const isOpen = toMs === undefined && options.at === undefined;
  const limitMs = atMs === undefined || event !== undefined ? undefined : atMs + (isOpen ? OPEN_PERIOD_MS : MARGIN.ms);
  const shortest = boundsUpTo(subject, { atMs: limitMs, event: event && event + MARGIN.events });
  const reaches = (end: Moment) => (event ?? 0) <= (end.event ?? event ?? 0) && (atMs ?? 0) <= (end.atMs ?? atMs ?? 0);
  const exists = ({ setting: { bounds } }: ExplainedRun) =>
    explainer.runner.client.hasRecord(replayOf(subject), bounds);
  const isShort = subject.run.events <= SHORT_RUN_EVENTS;
  const prefersUsual = isShort || shortest.limitMs === undefined || isOpen || (exists(usual) && !options.print);
  if (prefersUsual && reaches(await endOf(usual))) return usual;
  for (let number = 0; ; number++) {
    const topic = `record ${number}`;
    const earlier = explainer.kept.get<Extent>(subject, topic);
    const explained = within(earlier?.bounds ?? shortest);
    if (earlier === undefined) explainer.kept.set(subject, topic, { bounds: shortest, end: await endOf(explained) });
    if (earlier === undefined || (reaches(earlier.end) && exists(explained) && !options.print)) return explained;
  }
}

function boundsUpTo(subject: JudgedRun, { event, atMs }: Moment): Bounds {
  const { events, virtualMs } = subject.run;
  if (atMs !== undefined && atMs < virtualMs) return { limitMs: Math.ceil(atMs) };
  return boundsFor(subject, {
    lastEvent: event !== undefined && event < events ? event : undefined,
    mayEndEarly: false,
  });
}

async function endOf(explained: ExplainedRun): Promise<Moment> {
  const { record } = (await explained.recorded()).observations;
  return record?.runEndMs === undefined
    ? {}
    : { event: record.steps.at(-1)?.event ?? 0, atMs: Math.ceil(record.endMs) };
}
