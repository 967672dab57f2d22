import { Conditions } from '../../../base/conditions.ts';
import { endsTest, joinRuns } from '../../../testkit/lab-test/short-runs.ts';
import type { TestRun } from '../../../testkit/lab-test/test-run.ts';
import { isAtLimitOfMachine } from '../../verdict/repeats.ts';
import type { ResultMessage } from '../messages.ts';
import type { Exchange } from '../worker-process.ts';
import type { Share } from './play-share.ts';

type Outcome = Exchange<ResultMessage>;

/** Plays a share in one worker. */
export type PlayShare = (share: Share) => Promise<Outcome>;

export const MAIN_SHARE: Share = { place: 0, surveys: {}, isInTurn: true };

/**
 * The short runs of one test and seed, which several workers play. The worker that leads takes them in their order, and the others
 * play later ones in advance. The result is that of a single worker, since only the runs that it would have made count.
 */
export class SharedTest {
  readonly #limitMs: number;
  readonly #onShares: () => void;
  readonly #begun = new Set([MAIN_SHARE.place]);
  readonly #ended = new Map<number, Outcome>();
  readonly #changes = new Conditions();
  readonly #surveys: Record<number, unknown> = {};
  #lastPlace = 0;
  /** The survey on which all unknown shares depend. */
  #openSurvey: number | undefined;
  /** No share after this one is needed. */
  #endPlace = Number.POSITIVE_INFINITY;
  /** The first share whose result is still missing. */
  #turn = 0;
  #wantsHelp = true;
  /** Of the shares that count. */
  readonly #spent = { work: 0, durationMs: 0 };

  /**
   * @param main the result of the main run.
   * @param limitMs the time that all runs together may take.
   * @param onShares hears whenever there may be new shares for free workers.
   */
  constructor(main: ResultMessage, limitMs: number, onShares: () => void) {
    this.#limitMs = limitMs;
    this.#onShares = onShares;
    this.#note(MAIN_SHARE.place, { message: main });
  }

  /** The number of shares that other workers can take. */
  get waiting(): number {
    return this.#wantsHelp ? this.#waitingPlaces().length : 0;
  }

  /** Plays shares until the test has its outcome. That is undefined if the runs together have exceeded the limit. */
  async lead(play: PlayShare): Promise<Outcome | undefined> {
    const run = await joinRuns(this.#runs(play)).finally(() => {
      this.#wantsHelp = false;
    });
    const last = this.#ended.get(this.#turn);
    if (last !== undefined && 'death' in last) return last;
    const endsInMain = this.#turn === MAIN_SHARE.place && run.failure !== null;
    // A run that meets a limit by itself would meet it in the whole test, too.
    const isFinal = this.#spent.durationMs < this.#limitMs || endsInMain || isAtLimitOfMachine(run);
    return isFinal ? { message: { type: 'result', run, observations: {}, ...this.#spent } } : undefined;
  }

  /** Plays one share in another worker, if any is waiting. If that worker cannot play, the leader goes on alone. */
  async help(play: PlayShare): Promise<void> {
    const place = this.#nextPlace();
    if (place === undefined) return;
    await this.#play(place, play).catch(() => {
      this.#wantsHelp = false;
      this.#begun.delete(place);
      this.#changes.signal();
    });
  }

  /** The runs in their order, until a worker dies or the time is used up. */
  async *#runs(play: PlayShare): AsyncIterable<TestRun> {
    for (; this.#turn <= this.#lastPlace; this.#turn++) {
      const outcome = await this.#outcomeInTurn(play);
      if ('death' in outcome) return;
      this.#spent.work += outcome.message.work;
      this.#spent.durationMs += outcome.message.durationMs;
      yield outcome.message.run;
      if (this.#spent.durationMs >= this.#limitMs) break;
    }
  }

  /** While another worker plays the share in turn, the leader plays later ones. */
  async #outcomeInTurn(play: PlayShare): Promise<Outcome> {
    for (;;) {
      const outcome = this.#ended.get(this.#turn);
      if (outcome !== undefined) return outcome;
      const place = this.#begun.has(this.#turn) ? this.#nextPlace() : this.#turn;
      if (place !== undefined) await this.#play(place, play);
      else await this.#changes.until(() => this.#ended.has(this.#turn) || this.#nextPlace() !== undefined);
    }
  }

  async #play(place: number, play: PlayShare): Promise<void> {
    this.#begun.add(place);
    this.#note(place, await play({ place, surveys: { ...this.#surveys }, isInTurn: place === this.#turn }));
    this.#changes.signal();
    this.#onShares();
  }

  #note(place: number, outcome: Outcome): void {
    this.#ended.set(place, outcome);
    if ('death' in outcome || endsTest(outcome.message.run, place)) this.#endPlace = Math.min(this.#endPlace, place);
    if ('death' in outcome || outcome.message.outlook === undefined) return;
    const { found, lastPlace, endsInSurvey } = outcome.message.outlook;
    if (found !== undefined) this.#surveys[place] = found;
    if (lastPlace <= this.#lastPlace) return;
    this.#lastPlace = lastPlace;
    this.#openSurvey = endsInSurvey ? lastPlace : undefined;
  }

  /** A survey comes first, because it brings further shares. */
  #nextPlace(): number | undefined {
    const places = this.#waitingPlaces();
    return places.find((each) => each === this.#openSurvey) ?? places[0];
  }

  #waitingPlaces(): number[] {
    const length = Math.min(this.#lastPlace, this.#endPlace) + 1;
    return Array.from({ length }, (_, place) => place).filter((place) => !this.#begun.has(place));
  }
}
