import { known } from '../../../base/assert.ts';
import { shownText } from '../../../base/shown-text.ts';
import { describeBlame } from '../../../runner/execution/holds/describe-blame.ts';
import { logWriter } from '../../../runner/execution/log-file.ts';
import type { ResultMessage, RunMessage } from '../../../runner/execution/messages.ts';
import type { OriginalsPlayer, PlayableOriginals, PlayerOptions } from '../../../runner/execution/originals-player.ts';
import { ruled } from '../../../runner/verdict/ruling.ts';
import { EMPTY_RUN } from '../../../runner/verdict/run-result.ts';
import { SIMULATED_CALLS } from '../../../testkit/lab-test/lacking-calls.ts';
import { otherDigest } from '../../../testkit/lab-test/observed-run/determinism.ts';
import { LOG_DATE } from '../../../testkit/lab-test/observed-run/log-entry.ts';
import type { Aspect } from '../../../testkit/lab-test/observed-run/observed-run.ts';
import type { Original } from '../../../testkit/lab-test/original.ts';
import type { TestRun } from '../../../testkit/lab-test/test-run.ts';
import { withRemark } from '../../../testkit/lab-test/worded.ts';
import type { Originals } from '../build/go-test/originals.ts';
import { heldFiles } from '../handout/held-files.ts';
import { blameNatively, type NativeReplay } from '../native/blame-natively.ts';
import { drawnHolds } from '../native/hold-plan.ts';
import { recordOfPrints } from '../noted-run/noted-prints.ts';
import type { Print } from '../wasm/machine/test-reports.ts';
import type { OriginalRun } from './judge-original.ts';
import type { BinaryRun } from './messages.ts';
import { OriginalRunner } from './original-runner.ts';
import { runInPackage } from './package-runs.ts';

const RECORDS: Partial<Record<Aspect, BinaryRun['records']>> = { events: 'events', record: 'events', steps: 'steps' };

interface GoOriginals extends PlayableOriginals {
  built: Originals;
}

/** Built tests, in the form in which a bundle has them. */
export function playable(built: Originals): GoOriginals {
  return {
    built,
    get digest() {
      return built.digest;
    },
    newPlayer: (options) => new GoPlayer(options),
  };
}

class GoPlayer implements OriginalsPlayer {
  readonly #options: PlayerOptions;
  readonly #runner: OriginalRunner;

  constructor(options: PlayerOptions) {
    this.#options = options;
    this.#runner = new OriginalRunner(options);
  }

  async play(
    { name, timeoutS, hasRealClock, hasKnownDeadlines }: Original,
    { seed, aspect, variation, isSilent, together, seeksPause, bounds }: RunMessage,
    entry: string,
  ): Promise<ResultMessage> {
    const { submission, consoleFd } = this.#options;
    const { originals, env, unlistedTests = [] } = submission.bundleOf(entry);
    const { built } = known(originals, `tests of ${entry}`) as GoOriginals;
    const holds =
      variation?.strategy &&
      drawnHolds(
        { folder: built.folder, name, seed },
        await built.readModule((root) => heldFiles(root, built.ownFiles)),
        variation.strategy.salt,
      );
    const request = {
      holds,
      name,
      seed,
      env,
      hasRealClock,
      records: aspect && RECORDS[aspect],
      bounds,
      seeksRaces: aspect === 'steps' && variation?.races !== undefined,
      timeoutMs: timeoutS && 1_000 * timeoutS,
    };
    const once = () =>
      together ? runInPackage(this.#runner, built, { ...request, together }) : this.#runner.run(built, request);
    const startMs = performance.now();
    const ended = await once();
    if (consoleFd !== undefined && !isSilent) show(ended.prints, consoleFd);
    const isCompared = aspect === 'determinism' && ended.realClock === undefined;
    const run = isCompared ? compared(asTestRun(ended), asTestRun(await once())) : asTestRun(ended);
    if (seeksPause && holds && run.failure) {
      const replay: NativeReplay = async (changes, seedOffset) =>
        (await this.#runner.run(built, { ...request, ...changes, records: undefined, seed: seed + seedOffset })).end;
      const blame = await blameNatively({ plan: holds, end: ended.end, hasKnownDeadlines }, replay);
      run.failure = withRemark(run.failure, describeBlame(blame));
    }
    const record = aspect === 'log' ? recordOfPrints(ended.prints, ended.virtualMs) : ended.end.record;
    // A held goroutine may go on during the step of any reply.
    if (holds) for (const step of record?.steps ?? []) if (step.told === 'reply') step.mayBeLate = true;
    return {
      type: 'result',
      run: unlistedTests.length === 0 ? run : { ...run, unlistedTests },
      observations: record ? { record } : {},
      work: run.events,
      ...(!ended.end.ignoresFiles && !built.hasSameFiles() && { hasOtherFiles: true }),
      durationMs: performance.now() - startMs,
    };
  }

  close(): void {
    this.#runner.close();
  }
}

function asTestRun(original: OriginalRun): TestRun {
  const { status, failure, rulings, virtualMs, events, digest, realClock } = original;
  const { report } = original.end;
  const run: Omit<TestRun, 'status'> = {
    ...EMPTY_RUN,
    virtualMs,
    digest,
    ...(realClock === undefined ? { failure, events } : { failure: failure && { ...failure, event: 0 }, realClock }),
    ...(rulings && { rulings }),
    ...(report.lack !== undefined && failure?.property !== SIMULATED_CALLS && { lack: report.lack }),
  };
  // `go test` passes with a skipped test, and only the staff's code can skip one. Scripts know the skip by its `figures`.
  if (status === 'skipped') return { status: 'passed', ...run, skip: 'test', figures: 'the test has skipped itself' };
  return { status, ...run, ...(report.skippers && report.result !== 'skip' && { skip: 'subtest' }) };
}

function compared(first: TestRun, second: TestRun): TestRun {
  if (second.realClock !== undefined) return second;
  return first.digest === second.digest
    ? first
    : ruled(second, 'runs-diverge', { is: 'failed', failure: otherDigest(first, second) });
}

function show(prints: readonly Print[], fd: number): void {
  const lines: { atMs: number; text: string }[] = [];
  for (const { atMs, text } of prints) {
    for (const [piece] of text.matchAll(/[^\n]*\n|[^\n]+/g)) {
      const last = lines.at(-1);
      if (last === undefined || last.text.endsWith('\n')) lines.push({ atMs, text: piece });
      else last.text += piece;
    }
  }
  const write = logWriter(fd);
  for (const { atMs, text } of lines) {
    const shown = shownText(text.trimEnd().replace(LOG_DATE, ''), text.length);
    write({ kind: 'print', moment: Number.MAX_SAFE_INTEGER, atMs, who: '', text: shown });
  }
}
