import { leaderElection } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { termStability } from '../properties.ts';

export const initialElection = defineRaftTest({
  name: 'raft/election/initial-election',
  title: 'initial election',
  property: leaderElection,
  servers: 3,
  minimum: { elections: 1 },
  async run({ cluster }) {
    const leader = await cluster.electedLeader();
    // The others hear of the election before they are asked for their term.
    await cluster.elapse(50);
    const term = await cluster.agreedTerm();
    if (term < 1) {
      cluster.fail(leaderElection, {
        message: 'a leader was elected in term 0',
        expected: 'a term of at least 1',
        actual: `term ${term}`,
      });
    }
    await cluster.elapse(2_000);
    const later = await cluster.agreedTerm();
    const laterLeader = await cluster.electedLeader();
    if (later !== term || laterLeader !== leader) {
      // The course's tester only prints a warning.
      cluster.failBeyondCourse('further check', termStability, {
        message: 'the leader was replaced although nothing failed',
        expected: `${leader.spec.name} is still leader of term ${term} after 2 s`,
        actual: `${laterLeader.spec.name} is leader; the term was ${later}`,
      });
    }
  },
});
