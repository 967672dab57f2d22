import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

test('labs demo tells a stale read in plain words, and the explanation names the planted line', async () => {
  const cwd = folderWith({});
  const { exitCode, stdout, stderr } = await labs(['demo'], { cwd });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatchInlineSnapshot(`
    "In this auction, clerks (clients) send bids to a primary, which copies them to a backup. We plant a bug: the backup answers from its own copy.
      auction.ts
      - return call(primary, 'GetHighest', {});
      + return { amount: copy };
    labs runs the test auction/late-copy, and explains why it fails:

    error: highestBid() returned the wrong result
    The operations before the wrong result:
      #5    0 ms clerk 0  calls bid(10), which returns in #8
      #9  103 ms faults   hold Copy messages
      #10 103 ms clerk 0  calls bid(20), which returns in #12
      #13 106 ms clerk 1  calls highestBid()
      #14 108 ms backup   answers the highestBid of clerk 1
      #15 109 ms clerk 1  gets the wrong result 10 from highestBid()
    auction.ts:40, in GetHighest (a guess): backup answers the highestBid of clerk 1
      39 │ GetHighest() {
      40 │   return { amount: copy };
         │                    ──── 10
      41 │ },
      on backup at 108 ms, after GetHighest {} from clerk 1
      expected  20
      actual    clerk 1 called highestBid(), which returned 10

    The whole run is in labs-demo.html: open it in a browser.
    planted at auction.ts:40: return { amount: copy };
    "
  `);
  expect(readFileSync(join(cwd, 'labs-demo.html'), 'utf8')).toContain('returned the wrong result');
});

test('the exercise fails its test, and passes all tests without the planted line', async () => {
  const cwd = folderWith({});
  await labs(['demo', '--exercise', '.'], { cwd });
  expect((await labs(['test', 'auction/late-copy'], { cwd })).exitCode).toBe(1);
  const path = join(cwd, 'auction.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace('{ amount: copy }', "call(primary, 'GetHighest', {})"));
  expect((await labs(['test'], { cwd })).stdout).toMatch(/^3 passed, 0 failed /m);
});

test('labs demo plants a bug in the reference, finds it, explains it, and writes the page', async () => {
  const cwd = folderWith({});
  const { exitCode, stdout, stderr } = await labs(['demo', 'R01'], { cwd });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toContain('- return server.votedFor === null || server.votedFor === candidateId;');
  expect(stdout).toMatch(/the test 3A\/two-candidates, .*\n(.*\n)* {2}raft\/request-vote\.ts:\d+, in grantVote/);
  expect(readFileSync(join(cwd, 'labs-demo.html'), 'utf8')).toContain(
    '<h1>server 2 voted for two candidates in term 2',
  );
});

test('the README’s first command says that it tests the bundled solution', async () => {
  const { exitCode, stdout } = await labs(['test', '2B/basic-agree', '--seeds', '1']);
  expect([exitCode, stdout.split('\n')[0]]).toEqual([
    0,
    'Testing the bundled solution in reference/labs (TypeScript), for 6.824 (2022)',
  ]);
});

test('--go is refused together with a planted bug', async () => {
  const { exitCode, stderr } = await labs(['demo', 'R01', '--go'], { cwd: folderWith({}) });
  expect(exitCode).toBe(2);
  expect(stderr).toContain("--go has only the default bug, but got 'R01'");
});

test('a bug that nobody has planted is refused', async () => {
  const { exitCode, stderr } = await labs(['demo', 'R1'], { cwd: folderWith({}) });
  expect(exitCode).toBe(2);
  expect(stderr).toContain("there is no planted bug 'R1'");
});
