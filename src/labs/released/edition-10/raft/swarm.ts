import type { Rule } from '../../../../contract/contract.ts';
import { applyOrder, electionSafety, leaderCompleteness, stateMachineSafety } from '../../../../contract/raft.ts';
import { drawsHolds } from '../../../../harness/holds.ts';
import { type TestDefinition, TestList } from '../../../../testkit/lab-test/define-test.ts';
import { requireMinimum } from '../../../../testkit/lab-test/require-minimum.ts';
import type { RaftCluster } from '../../../raft/cluster.ts';
import { variedAbsences } from '../../../raft/final-phases/varied-absences.ts';
import { RAFT, type RaftScenario, VOLATILE_RAFT } from '../../../raft/lab.ts';
import { Swarm } from '../../swarm.ts';

export const tests = new TestList();

const ROUNDS = 2;
/** Of a round. */
const STEPS = 8;
/** Commands at every step, and when the group has come to rest. */
const COMMANDS = 10;
/** With holds of goroutines, commands come several times in each step. */
const COMMANDS_WITH_HOLDS = 1;

interface SwarmOptions {
  title: string;
  property: Rule;
  /** Servers crash too: they persist their state. */
  hasCrashes?: boolean;
  /** Leaders get commands all the time. */
  hasCommands?: boolean;
  takesSnapshots?: boolean;
}

function swarmTest(options: SwarmOptions): TestDefinition<RaftScenario> {
  return {
    ...options,
    servers: 5,
    isExtra: true,
    faults: ['random faults, two at a time'],
    minimum: { commits: options.hasCommands ? 20 : 0, elections: 1 },
    run: ({ cluster }) => swarm(cluster, options),
    async end(cluster, phase) {
      if (options.hasCommands) await variedAbsences(cluster, phase, { crashes: options.hasCrashes ?? false });
    },
  };
}

/**
 * Disturbs a group in ways that the seed chooses, with the step invariants watching, and lets it come to rest, again and
 * again: what nobody could commit while it was disturbed must not be in the way of what is committed then.
 */
async function swarm(cluster: RaftCluster, { hasCrashes = false, hasCommands = false }: SwarmOptions): Promise<void> {
  const { servers, watch } = cluster;
  const randomFaults = new Swarm(cluster, { crashes: hasCrashes });
  const count = drawsHolds(cluster.world.variation) ? COMMANDS_WITH_HOLDS : COMMANDS;
  const propose = () => {
    if (!hasCommands) return;
    for (const server of servers.filter((each) => watch.leads(each))) {
      for (let i = 0; i < count; i++) void cluster.start(server);
    }
  };
  const rest = async (commands: number) => {
    await cluster.electedLeader();
    if (!hasCommands) return;
    for (let i = 0; i < commands; i++) await cluster.agree();
  };
  await rest(1);
  for (let round = 0; round < ROUNDS; round++) {
    await randomFaults.run(STEPS, propose);
    cluster.heal();
    await rest(count);
  }
  requireMinimum(randomFaults.minimums(ROUNDS * STEPS));
}

tests.add(VOLATILE_RAFT, {
  name: 'raft/election/swarm',
  holdRuns: 2,
  ...swarmTest({ title: 'elections under random network faults', property: electionSafety }),
});

tests.add(VOLATILE_RAFT, {
  name: 'raft/log/swarm',
  holdRuns: 3,
  ...swarmTest({ title: 'agreement under random network faults', property: stateMachineSafety, hasCommands: true }),
});

tests.add(RAFT, {
  name: 'raft/persistence/swarm',
  holdRuns: 2,
  ...swarmTest({
    title: 'crashes and random network faults',
    property: leaderCompleteness,
    hasCommands: true,
    hasCrashes: true,
  }),
});

tests.add(RAFT, {
  name: 'raft/snapshots/swarm',
  holdRuns: 3,
  ...swarmTest({
    title: 'snapshots, crashes and random network faults',
    property: applyOrder,
    hasCommands: true,
    hasCrashes: true,
    takesSnapshots: true,
  }),
});
