import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { loadReference } from '../../src/round/selfcheck/load-reference.ts';
import { writePatched } from '../../src/runner/submission/source-patch.ts';
import { changeFiles } from '../change-files.mjs';
import { copyGoReference } from '../copy-go-reference.mjs';
import { sized } from '../sized.mjs';

const { UNTIL_2024 } = await loadReference('planted-bugs', 'student', 'index.ts');

/** Writes the Go reference as a solution, and as a pair with a planted bug. Returns the folder of both. */
export function writeReferenceSubjects(scratch) {
  const folder = join(scratch, 'subjects');
  const { test, patches } = UNTIL_2024.find(({ id }) => id === 'vote-never-forgotten');
  const parts = sized(['raft/election', 'raft/log'], [test]);
  changeFiles(folder, { 'pair/bench.json': JSON.stringify({ parts }) });
  for (const name of ['solution', 'pair/before', 'pair/after']) {
    renameSync(copyGoReference('go', scratch), join(folder, name));
  }
  changeFiles(join(folder, 'solution'), {
    'bench.json': JSON.stringify({ parts: sized(parts, ['raft/log/basic-agree']), files: ['src/raft/election.go'] }),
    // One of our own tests gets the name of the course's test that does the same.
    'src/raft/raft_test.go': ['TestAllServersApplyTheSameCommands', 'TestBasicAgree2B'],
  });
  writePatched(join(folder, 'pair', 'before'), patches);
  return folder;
}
