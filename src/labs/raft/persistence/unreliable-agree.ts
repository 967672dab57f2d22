import { background } from '../../lab-test/background.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { copyBeforeCommit } from '../endings/copy-before-commit.ts';
import { agreement } from '../properties.ts';

const ROUNDS = 49;
const CONCURRENT_COMMANDS = 4;

export const unreliableAgree = defineRaftTest({
  name: 'raft/persistence/unreliable-agree',
  title: 'unreliable agreement: concurrent commands commit on a lossy network',
  property: agreement,
  servers: 5,
  isUnreliable: true,
  minimum: { commits: ROUNDS * (CONCURRENT_COMMANDS + 1) + 1 },
  async run({ cluster }) {
    const concurrent: Promise<number>[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      for (let i = 0; i < CONCURRENT_COMMANDS; i++) {
        concurrent.push(background(cluster.agree({ servers: 1 })));
      }
      await cluster.agree({ servers: 1 });
    }
    cluster.faults.inject({ kind: 'network-mode', isReliable: true });
    await Promise.all(concurrent);
    await cluster.agree();
  },
  end: copyBeforeCommit,
});
