import { expect, test } from 'vitest';
import { electionSafety } from '../../../src/contract/raft.ts';
import { naming } from '../../../src/testkit/lab-test/failure.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { judgeRun } from '../../../src/verdict/run-rulings.ts';
import { ended, PORT } from '../../verdict/builders.ts';

test('a failure tells the other rule that its seed breaks without the unusual faults', async () => {
  const faults = [{ position: 0, atMs: 0, fault: { kind: 'clock', node: 0, rate: 0.4 } }];
  const repeat = ended('failed', { ...naming(electionSafety), message: 'two servers lead' });
  const judged = await judgeRun({ test: PORT, seed: 1 }, ended('failed', {}, { faults }), async () => repeat);
  expect(judged.failure.conditions).toBeDefined();
  expect(judged.failure.rule).toBe(electionSafety.id);
  expect(worded(judged.failure).actual).toContain('without the unusual faults, the test fails too: two servers lead');
});
