import { expect, onTestFinished, test, vi } from 'vitest';
import { PaxosGroup } from '../../../../reference/systems/paxos/group.ts';

function follower(applied) {
  const persister = { readState: () => '', readSnapshot: () => '' };
  const service = { apply: (command) => applied.push(command), encode: () => '', restore() {} };
  return new PaxosGroup({ persister, role() {} }, [0, 1, 2], 0, service);
}

// `2.1` is the first command of the leader of round 2, and `-` is a slot that a new leader has filled with a no-op.
test.each([
  ['commands in their order are applied', '1.1 1.2 - 2.1', '1.1 1.2 2.1'],
  ['commands after a lost one are skipped', '1.1 - 1.3 1.4 2.1', '1.1 2.1'],
  ['a leader whose first command is lost has none', '1.1 - 2.2 3.1', '1.1 3.1'],
  ['commands of an earlier leader come too late', '2.1 1.1 1.2 3.1', '2.1 3.1'],
])('%s, also across a snapshot', (_, chosen, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const applied = [];
  let { state } = follower(applied);
  for (const command of chosen.split(' ')) {
    const [n, seq] = command.split('.').map(Number);
    const group = follower(applied);
    group.catchUp(state);
    group.execute(command === '-' ? null : { n, seq, command });
    state = group.state;
  }
  expect(applied.join(' ')).toBe(expected);
});
