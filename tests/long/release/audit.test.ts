import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { auditScreen } from '../../audit/audit-screen.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { handout2026, VOTES_FOR_LONGER_LOG } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { planted } from '../failures/explain-bug.ts';

async function expectTrueScreen(folder: string, ...words: string[]): Promise<string> {
  const { screen, checked, wrong } = await auditScreen(folder, ...words);
  expect(wrong, screen).toEqual([]);
  expect(checked, screen).toBeGreaterThan(0);
  return screen;
}

test.each(['R01', 'R07', 'R13', 'R16', 'R27', 'K03', 'K13'])(
  'the screen for %s agrees with ordinary prints',
  async (name) => {
    const { scenario, patches } = LAB_BUGS.find(({ id }) => id === name);
    await expectTrueScreen(planted({ solution: 'typescript', test: scenario, patches }).folder, scenario);
  },
);

test.skipIf(!hasGo())('a crash over a message shows no values of the message to another peer', async () => {
  const folder = changedReference({
    'raft/replication.go': [
      'go rf.appendEntries(peer, rf.appendEntriesArgs(peer, nil), rf.underway[peer])',
      `previous := rf.nextIndex[peer] - 1 + peer/2 - 1
        go rf.appendEntries(peer, &AppendEntriesArgs{Term: rf.currentTerm, PrevLogIndex: previous}, 0)`,
      '\tif !rf.log.matches(args.PrevLogIndex, args.PrevLogTerm) {',
      '\treply.XLen = make([]int, 9)[args.PrevLogIndex]\n\tif !rf.log.matches(args.PrevLogIndex, args.PrevLogTerm) {',
    ],
  });
  expect(await expectTrueScreen(folder, '2A/initial-election')).toContain('args.PrevLogIndex');
});

test.skipIf(!hasGo() || whyNoNativeMachine())('the screen for a native run agrees with ordinary prints', async () => {
  await expectTrueScreen(handout2026(VOTES_FOR_LONGER_LOG), 'TestRejoin3B', '--course', 'handout');
});
