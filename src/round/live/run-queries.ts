import { isDeepStrictEqual } from 'node:util';
import { LabsError } from '../../base/errors.ts';
import { findReference, referencePath } from '../../base/reference-path.ts';
import { type Divergence, divergenceOf } from '../../failures/diff/divergence.ts';
import { explainRun, type FullExplanation, type Sources } from '../../failures/explain/explain-run.ts';
import { hintsFor } from '../../failures/explain/hint-for.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import { parsePrint } from '../../failures/prints/probe-plan.ts';
import type { Replay } from '../../failures/prints/replay.ts';
import { withPrints } from '../../failures/prints/with-prints.ts';
import { withValues } from '../../failures/prints/with-values.ts';
import { type ShownCode, shownCode } from '../../failures/root-cause/shown-code.ts';
import { countFaults, formatMs } from '../../failures/shrink/describe-faults.ts';
import { SHRINK_LIMITS } from '../../failures/shrink/limits.ts';
import { shrink } from '../../failures/shrink/shrink.ts';
import { UNOMITTABLE } from '../../harness/faults/injector.ts';
import { kindOf } from '../../harness/faults/registry.ts';
import type { Variation } from '../../harness/variation.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { asidesOf } from '../../report/asides.ts';
import { quotedOnPage, renderRunPage } from '../../report/pages/render-run-page.ts';
import type { QuotedOnPage } from '../../report/pages/run-page-data.ts';
import type { PrintedView, RunRequest, RunView, Tab } from '../../report/pages/student-data.ts';
import { keyOf, LruCache } from '../../report/server/lru-cache.ts';
import { nothingToShow } from '../../report/server/site.ts';
import { replayLine } from '../../runner/execution/replay-line.ts';
import { requirePort } from '../../runner/execution/require-port.ts';
import { tokenOf } from '../../runner/execution/token.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import { type PlannedRun, type RunResult, shownRunOf } from '../../runner/verdict/run-result.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { shownFailure } from '../../testkit/lab-test/test-run.ts';
import { hintText, verified, worded } from '../../testkit/lab-test/worded.ts';
import { type Caveat, caveatOf } from './caveat.ts';
import { type LabBuild, labBuild } from './lab-build.ts';
import { editorLink, linked } from './problem.ts';
import type { Project } from './project.ts';
import { isCurrent, plannedRunOf, type Row } from './result-grid.ts';
import type { Tester } from './tester.ts';

/** Number of records that are kept. Each may have some megabytes, and a forgotten one can be made again. */
const RECORDS_MAX = 4;
/** Number of runs whose pages can be had. */
const RECIPES_MAX = 100;

interface Recorded {
  path: string;
  plannedRun: PlannedRun;
  build: LabBuild;
  isReference: boolean;
  run: RunResult;
  record: RunRecord | undefined;
  caveat: Caveat | undefined;
  /** Its explanation, once somebody has asked for it. */
  full?: FullExplanation | undefined;
  /** The quoted lines with their local variables, once somebody has asked for those. */
  locals?: ShownCode | undefined;
}

/** Runs some code with a planned run that differs from the one in question. */
type Trial = (change: Partial<PlannedRun>) => Promise<RunResult>;

/**
 * Answers the questions about single runs. They come before the runs of the board. Each method throws a LabsError when
 * the test does not exist or its code does not build.
 */
export class RunQueries {
  readonly #tester: Tester;
  readonly #records = new LruCache<Recorded>(RECORDS_MAX);
  /** Path → the way to make its record again. */
  readonly #recipes = new LruCache<(signal: AbortSignal) => Promise<Recorded | undefined>>(RECIPES_MAX);

  constructor(tester: Tester) {
    this.#tester = tester;
  }

  async view(request: RunRequest, signal: AbortSignal): Promise<RunView> {
    const recorded = await this.#record(request, signal);
    const { path, plannedRun, run, record, caveat } = recorded;
    const { peers } = run;
    const failure = run.failure && worded(verified(run.failure, record));
    const name = (node: number) => run.nodes[node] ?? `node ${node}`;
    return {
      page: record && path,
      replay:
        hasToken(request) && run.realClock === undefined
          ? replayLine(plannedRun, this.#tester.project.context.replay)
          : undefined,
      state: caveat?.isVoid ? 'undecided' : VERDICTS[run.status],
      failure:
        failure === null
          ? undefined
          : {
              message: failure.message,
              actual: failure.actual,
              hint: caveat?.isVoid ? '' : this.#hintOf(recorded),
              stack: linked(failure.stack, this.#tester.project),
            },
      peers,
      faults: run.faults
        .map(({ position, atMs, fault }, place) => ({
          position,
          atMs,
          text: kindOf(fault).describe(fault, name),
          isRepair: record?.faults[place]?.isRepair ?? false,
        }))
        .filter(({ position }) => position !== UNOMITTABLE),
      hasFixedFaults: run.faults.some(({ position }) => position === UNOMITTABLE),
      caveat: caveat?.text ?? (asidesOf(run).join('; ') || undefined),
    };
  }

  /** The page of a run that {@link view} or {@link print} has named. */
  async page(path: string, signal: AbortSignal): Promise<string | undefined> {
    const recorded = this.#records.get(path) ?? (await this.#recipes.get(path)?.(signal));
    if (recorded?.record === undefined) return undefined;
    const { plannedRun, run, record } = recorded;
    const { project } = this.#tester;
    const sources = sourcesOf(recorded, project);
    return renderRunPage({
      token: tokenOf(plannedRun),
      title: plannedRun.test.title,
      failure: shownFailure(run),
      record,
      ...sources,
      // The pane around the page has the hint.
      ...(project.config.hints === 'off' && { hints: 'off' }),
      full: run.failure ? this.#explanationOf(recorded) : undefined,
      shown: recorded.locals,
      editorFolder: editorLink(project.editor, sources.submission.folder),
    });
  }

  async compare(
    [left, right]: readonly [RunRequest, RunRequest],
    signal: AbortSignal,
  ): Promise<Divergence | undefined> {
    const runOf = async (request: RunRequest) => {
      const { record } = await this.#record(request, signal);
      if (record === undefined)
        throw nothingToShow('cannot compare the two test runs: the process of one ended before sending its trace');
      return new RecordedRun(record);
    };
    return divergenceOf(await runOf(left), await runOf(right));
  }

  /** Looks for the smallest run that fails in the same way. */
  async shrink(request: RunRequest, signal: AbortSignal): Promise<Omit<Tab, 'label'>> {
    const { plannedRun, build, run: first } = await this.#record(request, signal);
    requirePort(plannedRun.test, 'shrinking');
    const from = { seed: plannedRun.seed, variation: plannedRun.variation ?? {} };
    const [run, runCorrect] = [this.#trial(build, plannedRun, signal), await this.#referenceTrial(plannedRun, signal)];
    const shrunk = await this.#tester.lend(2, () => shrink({ from, run, runCorrect, signal, ...SHRINK_LIMITS }));
    if (shrunk === undefined)
      throw nothingToShow('this test run passes, so there is no failure to shrink to a smaller run');
    return {
      request: { ...request, seed: shrunk.seed, variation: shrunk.variation },
      shrunk: {
        text: `The smallest run has ${sizeText(shrunk.run, shrunk.seed)}. The whole run has ${sizeText(first, from.seed)}.`,
        command: hasToken(request) ? replayLine(plannedRun, this.#tester.project.context.replay, 'shrink') : undefined,
      },
    };
  }

  /** Replays a run with prints. */
  async print(request: RunRequest, texts: readonly string[], signal: AbortSignal): Promise<PrintedView> {
    const prints = texts.map(parsePrint);
    const first = await this.#record(request, signal);
    const path = `run/${keyOf(first.path, texts)}`;
    this.#recipes.set(path, (later) => this.print(request, texts, later).then(() => this.#records.get(path)));
    const { run, record, ...view } = await withPrints(prints, this.#replayOf(first, signal));
    this.#records.set(path, {
      ...first,
      path,
      run,
      record,
      full: undefined,
      locals: view.isAligned ? first.locals : undefined,
    });
    return { ...view, page: path };
  }

  /** The lines that a run's page quotes, with their local variables. */
  async locals(request: RunRequest, signal: AbortSignal): Promise<QuotedOnPage | undefined> {
    const recorded = await this.#record(request, signal);
    const { run, record, build } = recorded;
    if (record === undefined || request.code !== undefined) return undefined;
    if (recorded.locals !== undefined) return quotedOnPage(recorded.locals);
    const { folder } = this.#tester.project;
    const failure = shownFailure(run);
    const full = this.#explanationOf(recorded);
    if (full === undefined || failure === null) return undefined;
    const files = new SourceFiles(folder, build.texts);
    recorded.locals = await withValues(full, this.#replayOf(recorded, signal), (valuesAt) =>
      shownCode(failure, files, full, { valuesAt }),
    );
    return recorded.locals && quotedOnPage(recorded.locals);
  }

  /** The page, its hint and its local variables all come from this one explanation. */
  #explanationOf(recorded: Recorded): FullExplanation | undefined {
    const { run, record } = recorded;
    const { project } = this.#tester;
    const { hints } = project.config;
    recorded.full ??= record && explainRun(record, shownFailure(run), sourcesOf(recorded, project), { hints });
    return recorded.full;
  }

  #replayOf({ plannedRun, build, run, record }: Recorded, signal: AbortSignal): Replay {
    if (record === undefined)
      throw nothingToShow('this run has no events to print in: its process ended before sending them');
    const { project } = this.#tester;
    const play: Replay['play'] = (probed) =>
      this.#tester.lend(1, async () => {
        signal.throwIfAborted();
        const submission = await project.load(plannedRun.test, probed);
        // The cache has the runs of the code without probes.
        return this.#tester.withRunner({ ...build, submission, cache: undefined }, signal, (runner) =>
          runner.run(shownRunOf({ plannedRun, run }), 'steps'),
        );
      });
    return { run, record, submission: { folder: project.folder, inputs: build.submission.inputs }, play };
  }

  #rowOf(test: string): Row {
    const row = this.#tester.grid.find(test);
    if (row === undefined) throw new LabsError('unknown-test', `there is no test '${test}' on this page`);
    return row;
  }

  async #record(request: RunRequest, signal: AbortSignal, earlier?: LabBuild): Promise<Recorded> {
    const { test, seed, variation = {}, code } = request;
    const row = this.#rowOf(test);
    if (code === 'reference') requirePort(row.test, 'a run of the reference');
    if (Object.keys(variation).length > 0) requirePort(row.test, 'a changed run');
    const build = earlier ?? (await this.#buildOf(row, code, signal));
    const path = `run/${keyOf(build.id, test, seed, variation)}`;
    this.#recipes.set(path, (later) => this.#record(request, later, build));
    const kept = this.#records.get(path);
    if (kept !== undefined) return kept;
    const slot = row.slots.find((each) => each.seed === seed);
    const isChanged = Object.keys(variation).length > 0;
    const whole = isChanged ? ({ ...slot?.variation, ...variation } as Variation) : slot?.variation;
    const plannedRun = plannedRunOf({
      row,
      seed,
      ...(whole && { variation: whole }),
      seeksRaces: slot?.seeksRaces === true,
    });
    // On the real clock, a recording would be another run.
    if (slot?.run?.realClock !== undefined && isCurrent(slot) && build === row.lab.build)
      return { path, plannedRun, build, isReference: false, run: slot.run, record: undefined, caveat: undefined };
    return this.#tester.lend(1, async () => {
      const { run, observations } = await this.#tester.withRunner(build, signal, (runner) =>
        runner.grade(plannedRun, 'steps'),
      );
      if (slot !== undefined && !isChanged && build === row.lab.build) this.#tester.grid.note(slot, build, run);
      const runReference = async () => (await this.#referenceTrial(plannedRun, signal))?.({});
      // The smaller run that a report shows is no experiment of the student's.
      const isReported = isDeepStrictEqual(whole, slot?.explained?.plannedRun.variation);
      const isWhatIf = !isReported && Object.keys(variation).some((name) => name !== 'checks');
      const caveat = whole && isWhatIf ? await caveatOf(run, whole, runReference) : undefined;
      return this.#records.set(path, {
        path,
        plannedRun,
        build,
        isReference: code === 'reference',
        run,
        record: observations.record,
        caveat,
      });
    });
  }

  /** The hint that `labs test` gives. It follows from the explanation of the run, and from the verdicts of the other tests. */
  #hintOf(recorded: Recorded): string {
    const { plannedRun, run } = recorded;
    const { failure } = run;
    if (failure === null) return '';
    const { grid, project } = this.#tester;
    const hint = this.#explanationOf(recorded)?.hint.text ?? failure.hint;
    const results = grid.rows.flatMap(({ slots }) =>
      slots.flatMap((slot) =>
        slot.run !== undefined && isCurrent(slot) ? [{ plannedRun: plannedRunOf(slot), run: slot.run }] : [],
      ),
    );
    return hintText(hintsFor({ plannedRun, run: { ...run, failure: { ...failure, hint } } }, results, project.config));
  }

  async #buildOf(row: Row, code: RunRequest['code'], signal: AbortSignal): Promise<LabBuild> {
    if (code === 'reference') return referenceBuild(row.test);
    const build = await this.#tester.buildOf(row, signal);
    return code === 'earlier' ? (row.lab.earlier ?? build) : build;
  }

  #trial(build: LabBuild, plannedRun: PlannedRun, signal: AbortSignal): Trial {
    return async (change) =>
      (await this.#tester.withRunner(build, signal, (runner) => runner.judge({ ...plannedRun, ...change }))).run;
  }

  async #referenceTrial(plannedRun: PlannedRun, signal: AbortSignal): Promise<Trial | undefined> {
    return findReference('labs') === undefined ||
      plannedRun.test.kind === 'original' ||
      plannedRun.test.entry.lacksReference
      ? undefined
      : this.#trial(await referenceBuild(plannedRun.test), plannedRun, signal);
  }
}

function sourcesOf({ plannedRun, build, isReference }: Recorded, project: Project): Sources {
  const { folder } = isReference ? build.submission : project;
  return { submission: { folder, texts: build.texts }, map: build.submission.sourceMap(plannedRun.test.entry.name) };
}

/** Can a replay line name this run? */
function hasToken({ code, variation = {} }: RunRequest): boolean {
  return code === undefined && Object.keys(variation).every((name) => name === 'omittedFaults' || name === 'checks');
}

function sizeText(run: RunResult, seed: number): string {
  const counts = { server: run.peers, operation: run.commits, fault: countFaults(run) };
  const words = Object.entries(counts).map(([name, count]) => `${count} ${name}${count === 1 ? '' : 's'}`);
  return `seed ${seed}, ${words.join(', ')} and ${formatMs(run.virtualMs)}`;
}

async function referenceBuild({ entry }: LabTest): Promise<LabBuild> {
  return labBuild(await findSubmission(referencePath('labs')).load([entry]));
}
