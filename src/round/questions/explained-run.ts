import { printNotes } from '../../base/print-notes.ts';
import { remembered } from '../../base/remembered.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import { isOfSpeed, isTraceable, recordFor, replayOf } from '../../failures/explain/record-for.ts';
import { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { findOwnCode } from '../../failures/own-code/find-own-code.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import type { Replay } from '../../failures/prints/replay.ts';
import type { Explainer } from '../../failures/root-cause/explainer.ts';
import { type Story, storyTopic } from '../../report/explanation/format-explanation.ts';
import type { StoryOptions } from '../../report/explanation/story-of.ts';
import { TestRunner } from '../../runner/execution/test-runner.ts';
import type { Bounds } from '../../runner/execution/work.ts';
import type { Observed } from '../../runner/execution/worker-client.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';
import { hasRunLines } from '../../testkit/lab-test/excerpt.ts';
import { stuckIn } from '../../testkit/lab-test/test-run.ts';
import { loadProbed } from '../load-code.ts';
import type { Workspace } from '../plan/workspace.ts';
import type { ExplainOptions } from './explain-options.ts';
import type { JudgedRun } from './judge-again.ts';

export interface Setting {
  explainer: Explainer;
  options: ExplainOptions;
  workspace: Workspace;
  /** Those of the run's record. */
  bounds: Bounds;
  /** Hears that a replay with probes begins, and returns the listener for its end. */
  onReplay(): Promise<{ stop(): void } | undefined>;
}

export interface RunNames {
  /** The token or the file that names the run. */
  token: string;
  /** The command that explains this failure again. */
  command: string;
}

/** A run that `labs explain` is asked about. It is recorded and analysed only when a question needs that. */
export class ExplainedRun {
  readonly subject: JudgedRun;
  readonly setting: Setting;

  readonly recorded = remembered<void, Promise<Observed>>(async () => {
    const { plannedRun, run, record } = this.subject;
    const isUntraceable = plannedRun.test.original?.machine === 'native' && !isTraceable(this.subject);
    if (isUntraceable || (record && !isTraceable(this.subject)))
      return { run, observations: { ...(record && { record }) } };
    const unrecorded = { run, observations: {} };
    if (run.digest === '' && run.status !== 'livelock') return unrecorded;
    const { explainer, bounds } = this.setting;
    const recorded = await this.#withRunner(explainer.options.submission, (runner) =>
      recordFor(this.subject, runner, { depth: 'steps', bounds }),
    );
    if (recorded === undefined)
      printNotes('note', [
        'the run changed when it was repeated, so its events are not shown; `labs test --check-determinism` looks for the cause',
      ]);
    return recorded ?? unrecorded;
  });

  readonly full = remembered<void, Promise<FullExplanation | undefined>>(async () => {
    const { record } = (await this.recorded()).observations;
    const { explainRun } = await import('../../failures/explain/explain-run.ts');
    const { submission } = this.setting.explainer.options;
    // A record that ends at any time may not show the failure.
    const failure = this.setting.bounds.limitMs === undefined ? this.subject.failure : null;
    const sources = { submission, map: this.sources.map };
    return record && explainRun(record, failure, sources, { hints: this.setting.workspace.config.hints });
  });

  /** The statements and variables of the record, without any analysis. Only Go needs the parser for them. */
  readonly code = remembered<void, Promise<CodeOfRun | undefined>>(async () => {
    const { record } = (await this.recorded()).observations;
    if (record?.code === undefined) return undefined;
    const { map, files } = this.sources;
    if (this.setting.workspace.submission.goVersion === undefined)
      return new CodeOfRun(findOwnCode(record.code, { map, files }), record);
    const { ParsedCode, parseOwnCode } = await import('../../failures/own-code/parsed-code.ts');
    return new ParsedCode(parseOwnCode(record.code, map, files), record);
  });

  constructor(subject: JudgedRun, setting: Setting) {
    this.subject = subject;
    this.setting = setting;
  }

  get sources(): { map: StackMap; files: SourceFiles } {
    const { submission } = this.setting.explainer.options;
    const map = submission.sourceMap(this.subject.plannedRun.test.entry.name);
    return { map, files: SourceFiles.of(submission) };
  }

  /** The story for one screen. An earlier command may have made it, with local variables or without them. */
  async keptStory(): Promise<Story> {
    const { run, failure } = this.subject;
    const { kept } = this.setting.explainer;
    if (run.realClock !== undefined) return this.#storyOf(await this.full());
    // Such a failure names its own place, and its run takes long.
    if (stuckIn(failure)?.loop === 'endless') return this.#storyOf(undefined);
    const story = kept.get<Story>(this.subject, storyTopic()) ?? (await this.#storyOf(await this.full()));
    if (!story.isRecorded) return story;
    kept.set(this.subject, storyTopic(), story);
    // Slow code computes the right values, so they are not worth a build.
    if (failure && isOfSpeed(failure)) return story;
    const { excerpts = [], guesses = [] } = story.code ?? {};
    if (guesses.length === 0 && !hasRunLines(excerpts)) return story;
    const topic = `${storyTopic()} with values`;
    const valued = kept.get<Story>(this.subject, topic) ?? (await this.#storyWithValues({}));
    // A replay that has added nothing may have met trouble that passes.
    if (valued !== undefined) kept.set(this.subject, topic, valued);
    return valued ?? story;
  }

  async story(options: Omit<StoryOptions, 'folder'>): Promise<Story> {
    return (await this.#storyWithValues(options)) ?? this.#storyOf(await this.full(), options);
  }

  /** The way to make the run again with probes; undefined if it has no record. */
  async replay(): Promise<Replay | undefined> {
    if (this.subject.run.realClock !== undefined) return undefined;
    const { options, workspace, explainer, bounds } = this.setting;
    const { plannedRun } = this.subject;
    const { run, observations } = await this.recorded();
    const isUntraced = isTraceable(this.subject) && observations.record?.code === undefined;
    const aspect = plannedRun.test.original ? (isUntraced ? 'events' : 'steps') : 'log';
    const play: Replay['play'] = async (probed, more) => {
      const waiting = await this.setting.onReplay();
      try {
        const loaded = await loadProbed(plannedRun, probed, {
          code: explainer.options.submission,
          options,
          workspace,
          isUntraced,
        });
        // A probe may change the run. Its caller compares the digests, and says so.
        return await this.#withRunner(loaded, (runner) =>
          runner.run(replayOf(this.subject), aspect, { ...bounds, ...more }),
        );
      } finally {
        waiting?.stop();
      }
    };
    const first = {
      run: (bounds.events ?? bounds.limitMs) === undefined ? this.subject.run : run,
      submission: explainer.options.submission,
    };
    return observations.record && { ...first, record: observations.record, play };
  }

  async #storyOf(full: FullExplanation | undefined, options: Omit<StoryOptions, 'folder'> = {}): Promise<Story> {
    const { storyOf } = await import('../../report/explanation/story-of.ts');
    const { folder, texts } = this.setting.explainer.options.submission;
    return storyOf(this.subject.failure, full, { ...options, folder, texts });
  }

  async #storyWithValues(options: Omit<StoryOptions, 'folder'>): Promise<Story | undefined> {
    const [full, replay] = [await this.full(), await this.replay()];
    if (full === undefined || replay === undefined) return undefined;
    const [{ storyOf }, { withValues }] = [
      await import('../../report/explanation/story-of.ts'),
      await import('../../failures/prints/with-values.ts'),
    ];
    const { folder, texts } = replay.submission;
    return withValues(full, replay, (valuesAt) =>
      storyOf(this.subject.failure, full, { ...options, folder, texts, valuesAt }),
    );
  }

  /**
   * Code that never returns ends its worker, and the record with it. Such a run has its nodes in another process, so that the
   * events before the last one are known.
   */
  async #withRunner<Result>(
    submission: LoadedSubmission,
    task: (runner: TestRunner) => Promise<Result>,
  ): Promise<Result> {
    const { plannedRun, run } = this.subject;
    const { limits, workers, cache, submission: plain } = this.setting.explainer.options;
    const hasDied = run.digest === '' && !plannedRun.test.original;
    const { isolation } = hasDied
      ? (await import('../../runner/execution/isolation.ts')).findIsolation({ limits, isStrict: false })
      : {};
    const reuse = { workers, cache: submission === plain ? cache : undefined };
    const runner = new TestRunner({ submission, limits, consoleFd: undefined, isolation, ...reuse });
    return task(runner).finally(() => runner.close());
  }
}
