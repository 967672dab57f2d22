import { LabsError } from '../../base/errors.ts';
import { languageOf } from '../../languages/readers.ts';
import type { Bounds } from '../../runner/execution/work.ts';
import type { Observed } from '../../runner/execution/worker-client.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { ProbedFile } from '../../runner/submission/probed-file.ts';
import { placesIn } from '../../runner/submission/stack-map.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { endOf, thrownIn } from '../../testkit/lab-test/test-run.ts';
import { SourceFiles, type SourceVersion } from '../own-code/source-files.ts';
import { type AddedPrint, type Probe, ProbePlan } from './probe-plan.ts';
import { withReadings } from './with-readings.ts';

/** A recorded run, and the way to make it again with probes. */
export interface Replay {
  run: RunResult;
  record: RunRecord;
  submission: SourceVersion & Pick<LoadedSubmission, 'inputs'>;
  /** Name → text, for the files of the run's statements; absent if it has none. */
  sources?: Readonly<Record<string, string>> | undefined;
  /**
   * Builds the code with probes, and records the steps of the same planned run. Both happen where they did for the first
   * run, in a sandbox or not.
   *
   * @throws LabsError if the code does not build.
   */
  play(probed: readonly ProbedFile[], bounds?: Pick<Bounds, 'onlyReadings' | 'limitMs'>): Promise<Observed>;
}

/** Name → text, for the student's source files. A test may be hidden, so its file is not among them. */
export function sourcesOf({ sources, submission: { folder, texts, inputs } }: Replay): Map<string, string> {
  if (sources !== undefined) return new Map(Object.entries(sources));
  const files = new SourceFiles(folder, texts);
  const own = inputs.flatMap((path) => (isSource(path) && files.at(path)) || []);
  return new Map(own.map(({ name, text }) => [name, text]));
}

function isSource(path: string): boolean {
  const { sourceFile, testFile } = languageOf(path);
  return sourceFile.test(path) && !testFile?.test(path);
}

/** Replays a run with prints that labs has chosen. Undefined if they read nothing, do not compile, or change the run. */
export async function playProbes(
  prints: readonly AddedPrint[],
  replay: Replay,
): Promise<{ probes: readonly Probe[]; record: RunRecord } | undefined> {
  const sources = sourcesOf(replay);
  const { probes, files } = new ProbePlan(
    prints.filter(({ file }) => sources.has(file)),
    sources,
  );
  // Code that was ended for its CPU time would use it up again.
  if (probes.every(({ kind }) => kind === 'begin') || replay.run.status === 'livelock') return undefined;
  const { window } = replay.record.original ?? {};
  const again = await replay
    .play(files, replay.record.code?.turns && { onlyReadings: true, limitMs: window?.limitMs })
    .catch((error: unknown) => {
      // Probes are chosen without types, so one may not compile.
      if (!(error instanceof LabsError)) throw error;
    });
  const record = again?.observations.record;
  if (!again || !record) return undefined;
  if (window ? again.run.digest !== window.digest : !isSameRun(replay.run, again.run)) return undefined;
  const { readings } = record.original ?? {};
  return { probes, record: readings ? withReadings(replay.record, readings) : record };
}

/** The ways in which an expression with a probe appears in an error. */
const QUOTES_PROBE = /\(…\)|\(intermediate value\)/;

/** A digest has the event of a crash, but not its reason. If V8 has quoted a probe in that, only the line can be compared. */
export function isSameRun(first: RunResult, second: RunResult): boolean {
  const [before, after] = [first, second].map((run) => (endOf(run)?.kind === 'crash' ? endOf(run) : undefined));
  const [place, other] = [before, after].map((crash) => placesIn(crash?.stack ?? '')[0]);
  const isSameLine = place !== undefined && place.file === other?.file && place.line === other.line;
  const isSameEnd =
    before?.message === after?.message || (isSameLine && QUOTES_PROBE.test(thrownIn(after ?? null) ?? ''));
  return first.digest !== '' && first.digest === second.digest && isSameEnd;
}

/** Do two records number their events alike? In that of a handout's own test, a print can be an event. */
export function hasSameSteps({ steps }: RunRecord, other: RunRecord): boolean {
  return (
    steps.length === other.steps.length &&
    other.steps.every(({ event, node }, place) => event === steps[place]?.event && node === steps[place].node)
  );
}
