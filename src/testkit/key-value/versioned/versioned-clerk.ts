import type { PutAnswer, VersionedKvInput, VersionedKvOutput, VersionedValue } from 'porcupine-ts';
import type { KvHistory } from '../../../checker/kv-history.ts';
import type { GetResult } from '../../../sdk/kvsrv.ts';
import { oneWriterPerVersion, rightErrors } from '../../contract/kvsrv.ts';
import { wholeValues } from '../../contract/services.ts';
import { background } from '../../lab-test/background.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import { asJson, namedCall } from '../../lab-test/observations/calls.ts';
import type { Observation } from '../../lab-test/observations/observation.ts';
import { remark } from '../../lab-test/remarks.ts';
import type { Cluster } from '../../servers/cluster.ts';
import { resultOf } from '../last-call.ts';
import { besideNearestWrite } from '../nearest-write.ts';
import type { Service } from '../read-without-minorities.ts';
import { RecordedClerk } from '../recorded-clerk.ts';

export type VersionedHistory = KvHistory<VersionedKvInput, VersionedKvOutput>;

/** A clerk whose puts name a version. Drivers may do something else before they await an operation. */
export class VersionedClerk extends RecordedClerk<VersionedKvInput, VersionedKvOutput> {
  /** The key's value; version 0 says that there is no such key. */
  get(key: string): Promise<VersionedValue> {
    return background(this.perform({ op: 'get', key }, 'versioned value', valueIn));
  }

  put(key: string, value: string, version: number): Promise<PutAnswer> {
    return background(this.perform<PutAnswer>({ op: 'put', key, value, version }, 'put answer', JSON.parse));
  }

  /** Reads a key, and tries once to replace the version that it found. */
  async overwrite(key: string, value: string): Promise<PutAnswer> {
    return this.put(key, value, (await this.get(key)).version);
  }
}

function valueIn(json: string): VersionedValue {
  const { value, version, err } = JSON.parse(json) as GetResult;
  return err === 'ErrNoKey' ? { value: '', version: 0 } : { value, version };
}

export type Put = Parameters<VersionedClerk['put']>;

export function wrongAnswer(
  { node }: VersionedClerk,
  put: Put,
  answer: PutAnswer,
  ...allowed: PutAnswer[]
): Observation {
  return { kind: 'wrong-result', ...namedCall(node, 'put', put), result: asJson(answer), allowed: allowed.map(asJson) };
}

/** Fails because a put that nobody competes with has got another answer. */
export function failPut(clerk: VersionedClerk, put: Put, answer: PutAnswer, expected: PutAnswer): never {
  const rule = answer === 'OK' ? oneWriterPerVersion : rightErrors;
  throw new PropertyViolated(rule, wrongAnswer(clerk, put, answer, expected));
}

/** @throws PropertyViolated when a put that nobody competes with gets another answer. */
export async function expectAnswer(
  service: Pick<Service, 'soon'>,
  clerk: VersionedClerk,
  put: Put,
  expected: PutAnswer,
): Promise<void> {
  const answer = await service.soon(clerk.put(...put));
  if (answer !== expected) failPut(clerk, put, answer, expected);
}

/** Fails because a get has returned something else than was put. */
export function failGet({ node }: VersionedClerk, key: string, found: VersionedValue, expected: VersionedValue): never {
  const difference = found.value === expected.value ? undefined : besideNearestWrite(found.value, [expected.value]);
  throw new PropertyViolated(wholeValues, {
    kind: 'wrong-result',
    ...namedCall(node, 'get', [key]),
    result: resultOf(found),
    allowed: [resultOf(expected)],
    ...(difference && { remarks: [remark({ kind: 'differing-value', ...difference })] }),
  });
}

/**
 * @param judge finds out more about what is wrong, and throws then.
 * @throws PropertyViolated when a get of the key returns something else.
 */
export async function expectFound(
  service: Pick<Service, 'soon'>,
  clerk: VersionedClerk,
  { key, ...expected }: VersionedValue & { key: string },
  judge?: () => void,
): Promise<void> {
  const found = await service.soon(clerk.get(key));
  if (found.value === expected.value && found.version === expected.version) return;
  judge?.();
  failGet(clerk, key, found, expected);
}

/** The answers that a client got to its puts, counted. */
export type AnswerCounts = Record<PutAnswer, number>;

export function noAnswers(): AnswerCounts {
  return { OK: 0, ErrNoKey: 0, ErrVersion: 0, ErrMaybe: 0 };
}

/**
 * One put of a client that competes with others: it replaces what it has seen last, and looks again after a refusal
 * (Go: `OneClientPut`).
 *
 * @param version the version that the client has seen last.
 * @param counts counts the answer, too.
 * @returns the version that it knows now.
 */
export async function putNext(
  clerk: VersionedClerk,
  { key, value, version }: { key: string; value: string; version: number },
  counts?: AnswerCounts,
): Promise<number> {
  const answer = await clerk.put(key, value, version);
  if (counts !== undefined) counts[answer]++;
  return answer === 'OK' ? version + 1 : (await clerk.get(key)).version;
}

/** Between two operations of a client. */
const PAUSE_MS = [0, 200] as const;

/** Every client puts one value after the other, each over the version that it has seen last, until the work is over. */
export async function workUntil(
  { world }: Cluster,
  clerks: readonly VersionedClerk[],
  { keys, isOver }: { keys: readonly string[]; isOver(): boolean },
): Promise<void> {
  const clients = clerks.map(async (clerk) => {
    const random = world.stream(clerk.node.spec.name);
    const versions = new Map<string, number>();
    for (let n = 0; !isOver(); n++) {
      const key = random.pick(keys);
      const version = versions.get(key) ?? 0;
      versions.set(key, await putNext(clerk, { key, value: `${clerk.node.spec.name} ${n}`, version }));
      await world.sleep(random.between(...PAUSE_MS));
    }
  });
  await Promise.all(clients);
}
