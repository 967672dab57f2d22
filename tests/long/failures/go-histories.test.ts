import { join } from 'node:path';
import { expect, test } from 'vitest';
import { wordedTable } from '../../../src/failures/record/table.ts';
import { writePatched } from '../../../src/runner/submission/source-patch.ts';
import { labs } from '../../cli/in-process.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { explanationIn, planted } from './explain-bug.ts';

test.skipIf(!hasGo())('an append that a store in Go executes twice has both its entries', async () => {
  const patches = [{ file: 'src/kvraft/store.go', find: 'op.Seq <= s.LastWrite', replace: 'op.Seq < s.LastWrite' }];
  const bug = { solution: 'go', test: 'kvraft/service/retry-at-new-leader', patches } as const;
  const { failure, explanation, table } = await explanationIn(planted(bug).folder, bug);
  expect(failure.message).toBe('an append took effect twice');
  const { title, rows } = wordedTable(explanation.run, table);
  expect(title).toMatch(/in which Append\(".*"\) is executed twice$/);
  const texts = rows.map(({ text }) => text).join('\n');
  expect(texts.match(/^applies Append.* at index \d+, with ClientId -?\d+ and Seq \d+/gm)).toHaveLength(2);
});

test.skipIf(!hasGo())('the course’s own test is told what its clients saw', async () => {
  const cwd = handout2026({ 'kvsrv1/store.go': ['Value: found.Value,', 'Value: found.Value + "?",'] });
  const { stdout } = await labs(['explain', '4B/TestBasic4B@1v9', '--course', '2026'], { cwd });
  expect(stdout).toMatch(/The history of key ".*", in which a get returned a value that no put has written:/);
});

const MERGES = 'func merge(s Store, key string, value Versioned) { maps.Copy(s, Store{key: value}) }';

test.skipIf(!hasGo()).each(['TestUnreliable4B', 'unreliable'])(
  'a change by maps.Copy has its line in %s',
  async (name) => {
    const cwd = handout2026();
    writePatched(join(cwd, 'src', 'kvsrv1'), [
      { file: 'store.go', find: 'package kvsrv\n', replace: 'package kvsrv\nimport "maps"' },
      { file: 'store.go', find: '// Put replaces the value', replace: `${MERGES} //` },
      {
        file: 'store.go',
        find: 's[args.Key] = Versioned{args.Value, args.Version + 1}',
        replace: 'merge(s, args.Key, Versioned{args.Value, args.Version + 1 + args.Version/3})',
      },
    ]);
    const { stdout } = await labs(['explain', `4B/${name}@1`, '--course', '2026'], { cwd });
    expect(stdout).toMatch(/ → \{Value: .*\} \[store\.go:21\]$/m);
  },
);
