import type { PutAnswer, VersionedValue } from 'porcupine-ts';
import { oneWriterPerVersion, rightErrors } from '../../../contract/kvsrv.ts';
import { wholeValues } from '../../../contract/services.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';

/** @throws PropertyViolated when a put that nobody competes with gets another answer. */
export async function expectAnswer(put: Promise<PutAnswer>, expected: PutAnswer, why: string): Promise<void> {
  const answer = await put;
  if (answer === expected) return;
  throw new PropertyViolated(answer === 'OK' ? oneWriterPerVersion : rightErrors, {
    message: 'a put returned the wrong result',
    expected: `${expected}: ${why}`,
    actual: answer,
  });
}

/**
 * @param judge finds out more about what is wrong, and throws then.
 * @throws PropertyViolated when a get returns something else.
 */
export async function expectFound(
  get: Promise<VersionedValue>,
  expected: VersionedValue,
  judge?: () => void,
): Promise<void> {
  const found = await get;
  if (found.value === expected.value && found.version === expected.version) return;
  judge?.();
  throw new PropertyViolated(wholeValues, {
    message: 'a get returned something other than what was put',
    expected: show(expected),
    actual: show(found),
  });
}

function show({ value, version }: VersionedValue): string {
  return version === 0 ? 'no such key' : `${JSON.stringify(value)} in version ${version}`;
}
