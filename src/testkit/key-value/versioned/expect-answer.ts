import type { PutAnswer, VersionedValue } from 'porcupine-ts';
import { oneWriterPerVersion, rightErrors } from '../../../contract/kvsrv.ts';
import { wholeValues } from '../../../contract/services.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import { asJson, namedCall } from '../../lab-test/observations/calls.ts';
import type { Observation } from '../../lab-test/observations/observation.ts';
import { resultOf } from '../last-call.ts';
import { besideNearestWrite } from '../nearest-write.ts';
import type { Service } from '../read-without-minorities.ts';
import type { VersionedClerk } from './versioned-clerk.ts';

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
    ...(difference && { remarks: [{ text: difference }] }),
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
