import { expect, test } from 'vitest';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { mistakeWith } from '../../scenario/search/broken-rules.ts';
import { buggyReference, inFile } from '../../scenario/search/buggy.ts';
import { screenOf } from '../../scenario/search/explained.ts';
import { explanationIn, planted } from './explain-bug.ts';

test('a server is not blamed for an old value that its clerk has made up', async () => {
  const find = "ask('Append', key, value)";
  const patches = [{ file: 'kvappend.ts', find, replace: `${find}.then(() => value)` }];
  const bug = { solution: 'typescript', test: 'kvappend/basic', patches } as const;
  const { run, keyEvents } = (await explanationIn(planted(bug).folder, bug)).explanation;
  const texts = keyEvents.map((each) => `${each.role}: ${sentenceOf(run, each)}`).join('\n');
  expect(texts).toMatch(/: clerk \d .*returns/);
  expect(texts).not.toMatch(/^mistake: server/m);
});

test('a worker that has crashed is not said to be busy', async () => {
  const crashes = inFile('mapreduce/run-reduce.ts')(
    "let output = '';",
    "let output = ''; if (values.size > 0) throw new Error('no');",
  );
  const screen = await screenOf('mapreduce/wc', [crashes]);
  expect(screen).toContain('crashed');
  expect(screen).not.toContain('busy');
});

test('a put that lacks an await is not said to return null, and its promise is named', async () => {
  const cwd = buggyReference(
    inFile('kvsrv/clerk.ts')(
      "const { reply, isRetry } = await ask<PutReply>('Put', { key, value, version });",
      "const reply = server.call('Put', { key, value, version });\nconst isRetry = reply === undefined;",
    ),
  );
  await labs(['test', 'TestReliablePut', '--course', '2026'], { cwd });
  const { stdout } = await labs(['explain'], { cwd });
  expect(stdout).toMatch(/returns nothing from put.*returned nothing \(undefined or null\)/s);
  expect(stdout).toContain('reply = a promise');
});

test('after a build error, labs explain does not claim that labs test has never run', async () => {
  const cwd = folderWith({ 'raft.ts': 'export function makeRaft( {' });
  await labs(['test', '2A', '--course', '2022'], { cwd });
  const { stderr } = await labs(['explain'], { cwd });
  expect(stderr).toMatch(/^error: `labs test` has no report for this folder yet\nhint: .*mend any build errors/m);
});

test('a lock that ignores a refusal on a reliable network hears nothing of ErrMaybe', async () => {
  const patch = { file: 'lock/lock.ts', find: "version)) === 'OK'", replace: 'version))' };
  expect(await mistakeWith('kvsrv/many-clients-reliable', [patch])).toMatchObject({
    rule: 'lock.mutual-exclusion/refused',
  });
});
