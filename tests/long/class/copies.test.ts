import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { oldNodeWarning } from '../../../src/cli/node-support.ts';
import { startLabs } from '../../cli/labs.ts';
import { CONFIG, Desk, HAS_SANDBOX } from '../../desk.ts';
import { gradesIn } from '../../example-class.ts';

const SECOND_RAFT = packagePath('reference', 'second-raft');

/** One file without the comments, and with other local names. */
function disguised(path: string): string {
  const options = { bundle: true, minify: true, format: 'esm', packages: 'external', write: false } as const;
  return buildSync({ ...options, entryPoints: [path], tsconfigRaw: '{}' }).outputFiles[0].text;
}

test.skipIf(!HAS_SANDBOX)('a disguised copy is listed, and exports name it until it has been reviewed', async () => {
  const desk = new Desk({
    'grading.config.json': JSON.stringify({ ...CONFIG, grade: { parts: ['2A'] } }),
    'class/copy/raft.js': disguised(join(SECOND_RAFT, 'raft.ts')),
    'reviewed.csv': 'id,test,points,reason\noriginal,,0,It was copied without permission.\n',
  });
  cpSync(SECOND_RAFT, join(desk.folder, 'class', 'original'), { recursive: true });
  for (const id of ['stub', 'other-stub'])
    cpSync(packagePath('templates', 'workspace', 'raft.ts'), join(desk.folder, 'class', id, 'raft.ts'));

  const grader = startLabs(['grade', 'class', '--out', 'run', '--jobs', '1'], { cwd: desk.folder });
  const [, stderr] = await Promise.all([text(grader.stdout), text(grader.stderr), once(grader, 'close')]);
  const isOld = oldNodeWarning(process.versions.node, new Date()) !== undefined;
  expect(stderr.match(/no security updates/g) ?? []).toHaveLength(isOld ? 1 : 0);
  expect(desk.scores()).toEqual({ copy: 4, original: 4, stub: 0, 'other-stub': 0 });
  expect(gradesIn(desk.folder, 'run').summary.suspects).toEqual([
    {
      id: 'copy',
      reason: expect.stringMatching(/exactly like: original$/),
      copy: expect.objectContaining({ others: [{ id: 'original' }] }),
    },
    {
      id: 'original',
      reason: expect.stringMatching(/exactly like: copy$/),
      copy: expect.objectContaining({ others: [{ id: 'copy' }] }),
    },
  ]);

  const namedBy = async (command: string) => (await desk.labs(command)).stderr.match(/(?<=^ {2})\S+(?=: behaves)/gm);
  expect(await namedBy('export csv run')).toEqual(['copy', 'original']);
  await desk.labs('grade --out run --adjustments reviewed.csv');
  expect(await namedBy('export moodle run --by id')).toEqual(['copy']);
});
