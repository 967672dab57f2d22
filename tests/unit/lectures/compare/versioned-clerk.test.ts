import { expect, test } from 'vitest';
import type { SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import type { World } from '../../../../src/harness/world.ts';
import { askVersionedClerk } from '../../../../src/lectures/compare/clerk-system.ts';

const at = (version: number) => ({ value: 'other', version, err: 'OK' });

test.each([
  ['a key that does not exist', [{ err: 'ErrNoKey' }, 'OK'], ['get', 'put 0']],
  ['a put that another one has overtaken', [at(3), 'ErrVersion'], ['get', 'put 3']],
  ['a doubtful put, after which the version is new', [at(3), 'ErrMaybe', at(4)], ['get', 'put 3', 'get']],
  ['a doubtful put that has not happened', [at(3), 'ErrMaybe', at(3), 'OK'], ['get', 'put 3', 'get', 'put 3']],
])('a write is done, and takes effect at most once: %s', async (_, answers, expected) => {
  const calls: string[] = [];
  const call = async (_node: SimNode, method: string, [, , version]: readonly unknown[]) =>
    JSON.stringify(answers[calls.push(`${method} ${version ?? ''}`.trim()) - 1]);
  const request = { id: 'r', steps: [{ op: 'write', key: 'x', value: 'mine' }] } as const;
  expect(await askVersionedClerk({ call } as World, {} as SimNode, request)).toMatchObject({ status: 'done' });
  expect(calls).toEqual(expected);
});
