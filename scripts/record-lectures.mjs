// Records the lecture questions that run on our Raft. The package has no solutions, and plays these recordings instead.
import { deepStrictEqual } from 'node:assert';
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeWhole } from '../src/base/write-whole.ts';
import { loadSystemBugs } from '../src/lectures/compare/system-bug.ts';
import { recordQuestion, ruleOffOf } from '../src/lectures/play-question.ts';
import { recordingPath } from '../src/lectures/recordings.ts';
import { LECTURES } from '../src/lectures/registry.ts';

const bugs = await loadSystemBugs();
for (const question of LECTURES.flatMap(({ questions }) => questions).filter(({ system }) => system.id === 'raft')) {
  const kept = await recordQuestion(question);
  const broken = await recordQuestion(question, ruleOffOf(question, bugs));
  deepStrictEqual([kept.seen, broken.seen], [question.answer, question.anomaly]);
  mkdirSync(dirname(recordingPath(question)), { recursive: true });
  writeWhole(recordingPath(question), JSON.stringify([kept, broken]));
}
