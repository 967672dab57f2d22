import { expect, test } from 'vitest';
import { electionSafety } from '../../../src/contract/raft.ts';
import { naming } from '../../../src/testkit/lab-test/failure.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { briefly } from '../../../src/verdict/course-status.ts';
import { judgeRun } from '../../../src/verdict/run-rulings.ts';
import { ended, failure, PORT } from '../../verdict/builders.ts';

test('a later failure has the message of the rule that counts', async () => {
  const faults = [{ position: 0, atMs: 0, fault: { kind: 'clock', node: 0, rate: 0.4 } }];
  const repeat = ended('failed', { ...naming(electionSafety), message: 'two servers lead' });
  const judged = await judgeRun({ test: PORT, seed: 1 }, ended('failed', {}, { faults }), async () => repeat);
  expect(judged.failure.conditions).toBeDefined();
  expect(briefly(judged.failure)).toEqual({ rule: electionSafety.id, message: 'two servers lead' });
  // Run folders store the sentence, and no further field.
  expect(worded(judged.failure).actual).toContain('without the unusual faults, the test fails too: two servers lead');
  expect(worded(judged.failure)).not.toHaveProperty('messageWithoutFaults');
});

test('a text that the submission has produced does not replace the message', () => {
  const actual = 'got\nwithout the unusual faults, the test fails too: anything';
  expect(briefly(failure({ message: 'no leader', actual })).message).toBe('no leader');
});
