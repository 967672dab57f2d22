// `tests/long/release/other-names` disguises the planted bugs and the correct designs.

import { expect, test } from 'vitest';
import { definedTest } from '../../../../src/labs/registry.ts';
import { DISGUISES, disguised } from './disguise.ts';
import { bundleFor, judged } from './play-bundle.ts';

const UNSAVED_REPLACEMENT = {
  file: 'raft/append-entries.ts',
  find: '  if (reconcile(log, args.prevLogIndex, args.entries)) server.persist();',
  replace: `  const before = log.lastIndex;
  reconcile(log, args.prevLogIndex, args.entries);
  if (log.lastIndex !== before) server.persist();`,
};

test.each(DISGUISES)('a follower that does not save a replaced entry loses a point $title', async (disguise) => {
  const labTest = definedTest('raft/persistence/term-survives-crash');
  const bundle = disguised(await bundleFor(labTest, { patches: [UNSAVED_REPLACEMENT] }), disguise);
  expect((await judged(bundle, labTest)).findings).toMatchObject([{ property: 'persist before reply' }]);
  expect((await judged(bundle, definedTest('raft/persistence/swarm'))).status).toBe('failed');
});
