import { known } from '../../base/assert.ts';
import type { World } from '../../harness/world.ts';
import type { Parts } from '../../sdk/scenario.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { LabTest, PreparedTest } from '../../testkit/lab-test/lab-test.ts';
import type { UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { SCENARIO_PASSES } from '../../testkit/lab-test/user-scenario.ts';
import { kvappend, kvraft, kvraft1, kvsrv } from '../clusters/key-value.ts';
import { mapReduce } from '../clusters/mapreduce.ts';
import { raft } from '../clusters/raft.ts';
import { shardkv, shardkv1 } from '../clusters/sharded.ts';
import { evaluate } from '../evaluate.ts';
import type { Setup, Shape } from './context.ts';
import { Driver } from './driver.ts';

const SCENARIO_MS = 300_000;
/** As in the course's tests. */
const SNAPSHOTS = { maxRaftState: 1_000 } as const;
const NO_SNAPSHOTS = { maxRaftState: -1 } as const;

const SETUPS: { [Part in keyof Parts]: (driver: Driver, shape: Shape) => Setup<Parts[Part]> } = {
  mapreduce: mapReduce,
  'raft/election': (driver, shape) => raft(driver, { ...shape, persists: false, takesSnapshots: false }),
  'raft/log': (driver, shape) => raft(driver, { ...shape, persists: false, takesSnapshots: false }),
  'raft/persistence': (driver, shape) => raft(driver, { ...shape, persists: true, takesSnapshots: false }),
  'raft/snapshots': (driver, shape) => raft(driver, { ...shape, persists: true, takesSnapshots: true }),
  'kvraft/service': (driver, shape) => kvraft(driver, { ...shape, ...NO_SNAPSHOTS }),
  'kvraft/snapshots': (driver, shape) => kvraft(driver, { ...shape, ...SNAPSHOTS }),
  shardkv: (driver, shape) => shardkv(driver, { ...shape, ...SNAPSHOTS }),
  kvappend,
  kvsrv,
  'kvraft1/service': (driver, shape) => kvraft1(driver, { ...shape, ...NO_SNAPSHOTS }),
  'kvraft1/snapshots': (driver, shape) => kvraft1(driver, { ...shape, ...SNAPSHOTS }),
  'shardkv1/groups': (driver, shape) => shardkv1(driver, { ...shape, ...SNAPSHOTS }),
};

/** Lets `runTest` play a user's scenario. Any other test stays as it is. */
export function playableTest(test: LabTest): LabTest {
  const { scenario } = test;
  if (scenario === undefined) return test;
  // The driver's limit comes first, because the world's would blame the servers.
  const limits = { virtualMs: 2 * SCENARIO_MS };
  return { ...test, limits, prepare: (world) => prepare(world, scenario) };
}

function prepare(world: World, scenario: UserScenario): PreparedTest {
  const random = world.stream('scenario/Math.random');
  const driver = new Driver(world, scenario);
  const declared = evaluate(scenario.script, {
    nowMs: () => world.nowMs,
    random: () => random.float(),
    log: (level, text) => world.log('scenario', level, text),
    onDiscarded: (result) => driver.onDiscarded(result),
  });
  const { part, body, options } = known(
    declared.find(({ name }) => name === scenario.name),
    `scenario ${scenario.name}`,
  );
  const shape = { servers: options.servers ?? 3, isReliable: !options.unreliable };
  const { verbs, before, after, limitMs = SCENARIO_MS, ...checks } = SETUPS[part](driver, shape);
  return {
    ...checks,
    async run() {
      await before?.();
      try {
        await driver.play(() => body(driver.strict(`a scenario of ${part}`, verbs)), limitMs);
      } catch (error) {
        // If the history is wrong, too, that failure can be traced to the solution's code.
        if (error instanceof PropertyViolated && error.property === SCENARIO_PASSES) checks.judge?.();
        throw error;
      }
      await after?.();
      checks.judge?.();
    },
    leaveScenario() {
      driver.close();
      return driver.line;
    },
  };
}
