import { describe, expect, test } from 'vitest';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';

const ONE_RUN = ['--seeds', '1', '--jobs', '1'];

/** The send cannot block, and `break` leaves only the select. */
const PUT_THAT_HANGS = `answers := make(chan rpc.Err, 1)
never := make(chan bool)
go func() {
  err := ck.Group.Put(rpc.PutArgs{Key: key, Value: value, Version: version}, 0)
  answers <- err
}()
for {
  select {
  case <-answers:
    break
  case <-never:
    return rpc.ErrMaybe
  }
}`;

describe.skipIf(!hasGo() || whyNoNativeMachine())('where goroutines wait', () => {
  test('a clerk waits in its select on both machines, and not at the send of a goroutine that has ended', async () => {
    const put = 'return ck.Group.Put(rpc.PutArgs{Key: key, Value: value, Version: version}, 0)';
    const cwd = handout2026({ 'kvraft1/client.go': [put, PUT_THAT_HANGS] });
    const { stdout: report } = await labs(['test', 'TestBasic4B', '--course', 'handout', ...ONE_RUN], { cwd });
    expect(report).toMatch(/did not finish.*client\.go:\d+, in Put\n.*│ +select \{ +→ waits/s);
    const { stdout: ofPort } = await labs(['explain', '4B/basic@1v9'], { cwd });
    expect(ofPort).toMatch(/^clerk \d’s Put\(.*, still waiting at /m);
    expect(ofPort).toMatch(
      /client\.go:\d+, in Put: the waiting client is here\n(.*(│|\.\.\.).*\n)*.*│ +select \{ +→ waits/,
    );
    expect(report).not.toMatch(/answers <- err +→/);
    expect(ofPort).not.toMatch(/answers <- err +→|failure depends on/);
  });

  test('a call leads to its handler in another process, and Raft comes last', async () => {
    const cwd = handout2026({
      'kvraft1/rsm/rsm.go': ['rsm.settle(msg.CommandIndex,', 'rsm.settle(-msg.CommandIndex,'],
    });
    const { stdout } = await labs(['test', 'TestBasic4B', '--course', 'handout', ...ONE_RUN], { cwd });
    expect(stdout).toMatch(/^client \d’s Put\(.*, still waiting at .*\n.*Put to server \d arrived, but got no reply$/m);
    expect(stdout).toMatch(/rsm\.go:\d+, in Submit: server \d has not replied to Put.*│ +select \{ +→ waits/s);
    expect(stdout).not.toMatch(/(raft|election|replication)\.go/);
  });

  test('a server that applies nothing shows the wait of its applier', async () => {
    const cwd = handout2026({ 'raft1/raft.go': ['rf.canApply.Wait()', 'sync.NewCond(&rf.mu).Wait()'] });
    const { stdout } = await labs(['test', 'TestBasicAgree3B', '--course', 'handout', ...ONE_RUN], { cwd });
    expect(stdout).toMatch(/^error: .*\n\n.*wait on a sync\.Cond:\n +\S*raft\.go:\d+, in applier\b.*\n/m);
    expect(stdout).toMatch(/^ +step +server \d .* applies nothing$/m);
    expect(stdout).toMatch(/│ +sync\.NewCond.* → waits/);
    expect(stdout).not.toContain('waits in time.Sleep');
  });
});
