// Records the lecture questions that run on our Raft. The package has no solutions, and plays these recordings instead.
import { deepStrictEqual } from 'node:assert';
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeWhole } from '../dist/base/write-whole.js';
import { loadSystemBugs } from '../dist/lectures/compare/system-bug.js';
import { recordQuestion, ruleOffOf } from '../dist/lectures/play-question.js';
import { recordingPath } from '../dist/lectures/recordings.js';
import { LECTURES } from '../dist/lectures/registry.js';

const bugs = await loadSystemBugs();
for (const question of LECTURES.flatMap(({ questions }) => questions).filter(({ system }) => system.id === 'raft')) {
  const kept = await recordQuestion(question);
  const broken = await recordQuestion(question, ruleOffOf(question, bugs));
  deepStrictEqual([kept.seen, broken.seen], [question.answer, question.anomaly]);
  mkdirSync(dirname(recordingPath(question)), { recursive: true });
  writeWhole(recordingPath(question), JSON.stringify([kept, broken]));
}
