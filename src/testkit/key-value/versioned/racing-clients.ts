import type { Rule } from '../../../base/contract.ts';
import { oneWriterPerVersion, rightErrors } from '../../contract/kvsrv.ts';
import { durableWrites } from '../../contract/services.ts';
import { background } from '../../lab-test/background.ts';
import { asJson, namedCall } from '../../lab-test/observations/calls.ts';
import type { Observation } from '../../lab-test/observations/observation.ts';
import { within } from '../../lab-test/within.ts';
import type { Service } from '../read-without-minorities.ts';
import { type AnswerCounts, noAnswers, type Put, type VersionedClerk, wrongAnswer } from './versioned-clerk.ts';

export interface Race {
  clients: number;
  /** The keys among which a client chooses for each write. */
  keys: readonly string[];
  forMs: number;
  /** The most puts that all clients together begin in a second, except at the end and in a hurry. Absent: any number. */
  putsPerSecond?: number;
  /** Counts the answers, perhaps on top of those of earlier races. */
  counts?: AnswerCounts;
}

/** The last pause ends at most this long before the race does, so that operations are in progress then. */
const UNDER_WAY_MS = 12;

/**
 * Clients with new clerks that write for some time (Go: `SpawnClientsAndWait` with `OneClientPut`). Each puts and gets
 * until a put of its own may have succeeded, also when the time is over.
 *
 * The course's clients never pause. These pause until the same moments, so that their operations still overlap.
 */
export class RacingClients {
  readonly counts: AnswerCounts;
  /** Resolves when all clients have finished. */
  readonly done: Promise<unknown>;
  readonly #service: Service<VersionedClerk>;
  readonly #keys: readonly string[];
  readonly #endMs: number;
  readonly #lastPauseEndMs: number;
  readonly #periodMs: number;
  #isHurried = false;
  readonly #pausing = new Set<(value: unknown) => void>();

  constructor(service: Service<VersionedClerk>, { clients, keys, forMs, putsPerSecond, counts = noAnswers() }: Race) {
    const { world, random } = service;
    const count = world.variation.clients ?? clients;
    this.counts = counts;
    this.#service = service;
    this.#keys = keys;
    this.#endMs = world.nowMs + forMs;
    this.#lastPauseEndMs = this.#endMs - random.between(0, UNDER_WAY_MS);
    this.#periodMs = putsPerSecond === undefined ? 0 : (count * 1_000) / putsPerSecond;
    this.done = background(Promise.all(Array.from({ length: count }, () => this.#work(service.clerk()))));
  }

  /** Lets the clients work without pauses while something happens. */
  async hurryDuring<T>(promise: Promise<T>): Promise<T> {
    this.#isHurried = true;
    for (const wake of this.#pausing) wake(undefined);
    try {
      return await promise;
    } finally {
      this.#isHurried = false;
    }
  }

  async #work(clerk: VersionedClerk): Promise<void> {
    const service = this.#service;
    const { world } = service;
    const { name } = clerk.node.spec;
    const random = world.stream(name);
    const versions = new Map<string, number>();
    let puts = 0;
    while (world.nowMs < this.#endMs) {
      const key = random.pick(this.#keys);
      for (let isRefused = true; isRefused;) {
        const startMs = world.nowMs;
        const put: Put = [key, `${name} ${puts++}`, versions.get(key) ?? 0];
        const answer = await service.soon(clerk.put(...put));
        if (answer === 'ErrNoKey')
          this.#fail(rightErrors, wrongAnswer(clerk, put, answer, 'OK', 'ErrVersion', 'ErrMaybe'));
        this.counts[answer]++;
        const { version } = await service.soon(clerk.get(key));
        if (version === 0) {
          const get = { ...namedCall(clerk.node, 'get', [key]), result: asJson({ err: 'ErrNoKey' }) };
          this.#fail(durableWrites, { kind: 'wrong-result', ...get, allowed: [asJson({ err: 'OK' })] });
        }
        versions.set(key, version);
        isRefused = answer === 'ErrVersion';
        await this.#pause(startMs);
      }
    }
  }

  async #pause(startMs: number): Promise<void> {
    const { world } = this.#service;
    const leftMs = this.#lastPauseEndMs - world.nowMs;
    // An answer that took no time would keep the clock from advancing.
    if (world.nowMs === startMs) await world.sleep(1);
    else if (leftMs > 0 && !this.#isHurried && world.nowMs - startMs < this.#periodMs) {
      let wake: (value: unknown) => void = () => {};
      const woken = new Promise((resolve) => {
        wake = resolve;
      });
      this.#pausing.add(wake);
      await within(world, leftMs % this.#periodMs, woken);
      this.#pausing.delete(wake);
    }
  }

  #fail(rule: Rule, seen: Observation): never {
    this.#service.expectLinearizable();
    return this.#service.fail(rule, seen);
  }
}

/**
 * Compares a key's version with the answers to its puts (Go: `CheckPutConcurrent`).
 *
 * @param isExact true if nothing was lost, so that no put that returned ErrMaybe may have taken effect.
 */
export async function expectPutsCounted(
  service: Service<VersionedClerk>,
  clerk: VersionedClerk,
  { key, counts, isExact }: { key: string; counts: AnswerCounts; isExact: boolean },
): Promise<void> {
  const { version } = await service.soon(clerk.get(key));
  const most = counts.OK + counts.ErrMaybe;
  if (version > 0 && (isExact ? version === counts.OK : version <= most)) return;
  service.expectLinearizable();
  service.fail(oneWriterPerVersion, miscounted(clerk, { key, version, counts, isExact }));
}

export function miscounted(
  { node }: VersionedClerk,
  { counts, ...found }: { key: string; version: number; counts: AnswerCounts; isExact: boolean },
): Observation {
  return { kind: 'miscounted-version', node: node.spec.name, ...found, succeeded: counts.OK, inDoubt: counts.ErrMaybe };
}
