import { Conditions } from '../../base/conditions.ts';
import { endsTest, joinRuns } from '../../testkit/lab-test/short-runs.ts';
import type { TestRun } from '../../testkit/lab-test/test-run.ts';
import { isAtLimitOfMachine } from '../../verdict/repeats.ts';
import type { ResultMessage } from '../messages.ts';
import type { Share } from './play-share.ts';

/** Plays a share in one worker. The result is undefined if that worker has died. */
export type PlayShare = (share: Share) => Promise<ResultMessage | undefined>;

export const MAIN_SHARE: Share = { place: 0, surveys: {}, isInTurn: true };

/**
 * The short runs of one test and seed, which several workers play. The worker that leads takes them in their order, and the others
 * play later ones in advance. The result is that of a single worker, since only the runs that it would have made count.
 */
export class SharedTest {
  readonly #limitMs: number;
  readonly #onShares: () => void;
  readonly #begun = new Set([MAIN_SHARE.place]);
  readonly #ended = new Map<number, ResultMessage | undefined>();
  readonly #changes = new Conditions();
  readonly #surveys: Record<number, unknown> = {};
  #lastPlace = 0;
  /** The survey on which all unknown shares depend. */
  #openSurvey: number | undefined;
  /** No share after this one is needed. */
  #endPlace = Number.POSITIVE_INFINITY;
  /** The first share whose result is still missing. */
  #turn = 0;

  /**
   * @param main the result of the main run.
   * @param limitMs the CPU time that all runs together may take.
   * @param onShares hears whenever there may be new shares for free workers.
   */
  constructor(main: ResultMessage, limitMs: number, onShares: () => void) {
    this.#limitMs = limitMs;
    this.#onShares = onShares;
    this.#note(MAIN_SHARE.place, main);
  }

  /** The number of shares that nobody has begun. */
  get waiting(): number {
    return this.#waitingPlaces().length;
  }

  /**
   * Plays shares until the test has its result. That is undefined if a limit of the machine may have a say. Such limits apply
   * to all runs together, so one worker then has to play the whole test, as in grading.
   */
  async lead(play: PlayShare): Promise<ResultMessage | undefined> {
    const counted = { work: 0, durationMs: 0, isComplete: true };
    try {
      const run = await joinRuns(this.#runs(play, counted));
      const { isComplete, ...spent } = counted;
      return isComplete ? { type: 'result', run, observations: {}, ...spent } : undefined;
    } finally {
      this.#endPlace = MAIN_SHARE.place;
    }
  }

  /** Plays one share, if any is waiting. A survey comes first, because it brings further shares. */
  async help(play: PlayShare): Promise<void> {
    const places = this.#waitingPlaces();
    const place = places.find((each) => each === this.#openSurvey) ?? places[0];
    if (place !== undefined) await this.#play(place, play);
  }

  async *#runs(
    play: PlayShare,
    counted: { work: number; durationMs: number; isComplete: boolean },
  ): AsyncIterable<TestRun> {
    for (; this.#turn <= this.#lastPlace; this.#turn++) {
      const result = await this.#resultInTurn(play);
      counted.work += result?.work ?? 0;
      counted.durationMs += result?.durationMs ?? 0;
      const isFinal = this.#turn === MAIN_SHARE.place || (isSound(result) && counted.durationMs < this.#limitMs);
      counted.isComplete = isFinal;
      if (result === undefined || !isFinal) return;
      yield result.run;
    }
  }

  /** While another worker plays the share in turn, the leader plays later ones. */
  async #resultInTurn(play: PlayShare): Promise<ResultMessage | undefined> {
    const place = this.#turn;
    if (!this.#begun.has(place)) await this.#play(place, play);
    while (!this.#ended.has(place)) {
      await this.help(play);
      await this.#changes.until(() => this.#ended.has(place) || this.waiting > 0);
    }
    return this.#ended.get(place);
  }

  async #play(place: number, play: PlayShare): Promise<void> {
    this.#begun.add(place);
    let result: ResultMessage | undefined;
    try {
      result = await play({ place, surveys: { ...this.#surveys }, isInTurn: place === this.#turn });
    } finally {
      this.#note(place, result);
      this.#changes.signal();
      this.#onShares();
    }
  }

  #note(place: number, result: ResultMessage | undefined): void {
    this.#ended.set(place, result);
    if (!isSound(result) || endsTest(result.run, place)) this.#endPlace = Math.min(this.#endPlace, place);
    if (result?.outlook === undefined) return;
    const { found, lastPlace, endsInSurvey } = result.outlook;
    if (found !== undefined) this.#surveys[place] = found;
    if (lastPlace <= this.#lastPlace) return;
    this.#lastPlace = lastPlace;
    this.#openSurvey = endsInSurvey ? lastPlace : undefined;
  }

  #waitingPlaces(): number[] {
    const length = Math.min(this.#lastPlace, this.#endPlace) + 1;
    return Array.from({ length }, (_, place) => place).filter((place) => !this.#begun.has(place));
  }
}

/** Tells whether a share would have had the same result in any worker. */
function isSound(result: ResultMessage | undefined): result is ResultMessage {
  return result !== undefined && result.run.status !== 'harness-error' && !isAtLimitOfMachine(result.run);
}
