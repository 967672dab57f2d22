// Packs the archive for graded courses: npm run pack:graded -- [FOLDER]
// It lacks our compiled solutions, and has recordings of the lecture questions that run on them.
import { deepStrictEqual } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { labsVersion } from '../dist/base/labs-version.js';
import { packTool } from '../dist/cli/pack-tool.js';
import { loadSystemBugs } from '../dist/compare/system-bug.js';
import { recordQuestion, ruleOffOf } from '../dist/lectures/play-question.js';
import { recordingPath } from '../dist/lectures/recordings.js';
import { LECTURES } from '../dist/lectures/registry.js';

const bugs = await loadSystemBugs();
const recordings = new Map();
for (const question of LECTURES.flatMap(({ questions }) => questions).filter(({ system }) => system.id === 'raft')) {
  const kept = await recordQuestion(question);
  const broken = await recordQuestion(question, ruleOffOf(question, bugs));
  deepStrictEqual([kept.seen, broken.seen], [question.answer, question.anomaly]);
  recordings.set(recordingPath(question), JSON.stringify([kept, broken]));
}

const [folder = '.'] = process.argv.slice(2);
const path = join(folder, `labs-6824-${labsVersion()}-graded.tgz`);
mkdirSync(folder, { recursive: true });
writeFileSync(path, packTool({ isForGradedCourse: true, added: recordings }));
console.log(path);
