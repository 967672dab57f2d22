import type { World } from '../../harness/world.ts';
import type { Parts } from '../../sdk/scenario.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { type LabTest, type PreparedTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { kvappend, kvraft, kvraft1, kvsrv } from '../clusters/key-value.ts';
import { mapReduce } from '../clusters/mapreduce.ts';
import { raft } from '../clusters/raft.ts';
import { shardkv, shardkv1 } from '../clusters/sharded.ts';
import { playableAddedTest } from '../own-lab/added-tests.ts';
import { ruleOf } from '../own-lab/record.ts';
import { ownLabSetup } from '../own-lab/setup.ts';
import { offeredPartOf } from '../parts.ts';
import type { OpenRealm } from '../protocol.ts';
import { openVmRealm } from '../realms/vm-realm.ts';
import type { Setup, Shape } from './context.ts';
import { Driver } from './driver.ts';
import { excusedBy, unmatchedFilter } from './unmatched-filters.ts';
import { afterUnmetCondition, isAssertion } from './verdicts.ts';

const SCENARIO_MS = 300_000;
/** As in the course's tests. */
const SNAPSHOTS = { maxRaftState: 1_000 } as const;
const NO_SNAPSHOTS = { maxRaftState: -1 } as const;

const SETUPS: { [Part in keyof Parts]: (driver: Driver, shape: Shape) => Setup<Parts[Part]> } = {
  mapreduce: mapReduce,
  'raft/election': (driver, shape) =>
    raft(driver, { ...shape, persists: false, takesSnapshots: false, onlyElects: true }),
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
export function playableTest(test: LabTest, openRealm: OpenRealm = openVmRealm): LabTest {
  const { scenario } = test;
  if (scenario === undefined) return test;
  // The scenario's own limit comes first, because the world's would blame the servers.
  const limits = { virtualMs: SCENARIO_MS + (scenario.lab?.limits?.testMs ?? SCENARIO_MS) };
  return (
    playableAddedTest(test, openRealm) ?? { ...test, limits, prepare: (world) => prepare(world, scenario, openRealm) }
  );
}

function prepare(world: World, scenario: UserScenario, openRealm: OpenRealm): PreparedTest {
  const { name, options, lab } = scenario;
  const driver = new Driver(world, scenario);
  const shape = { servers: options.servers ?? 3, isReliable: !options.unreliable };
  const {
    context,
    verbs,
    before,
    after,
    probe,
    limitMs = SCENARIO_MS,
    ...checks
  } = lab ? ownLabSetup(driver, lab, options) : SETUPS[offeredPartOf(name)](driver, shape);
  let isExcused = false;
  return {
    ...checks,
    async run() {
      await before?.();
      const alarm = world.scheduler.scheduleTask(limitMs, () => context.waits.onTimeLimit(limitMs));
      try {
        await driver.play(openRealm, driver.strict(`a scenario of ${partOf(name)}`, verbs));
      } catch (error) {
        if (!isAssertion(error)) throw error;
        // If the history is wrong, too, that failure can be traced to the solution's code.
        checks.judge?.();
        const unmatched = unmatchedFilter(context, scenario);
        isExcused = unmatched !== undefined;
        if (unmatched) throw excusedBy(unmatched, error);
        if (lab) throw new PropertyViolated(ruleOf(lab, options.rule), { ...error.details, kind: 'assertion' });
        const { endedFaults } = context.waits;
        throw endedFaults === undefined ? error : await afterUnmetCondition(probe(), endedFaults);
      }
      alarm.isCancelled = true;
      await after?.();
      checks.judge?.();
    },
    async leaveScenario(failure) {
      const placed = await driver.leave(failure);
      const unmatched = isExcused ? undefined : unmatchedFilter(context, scenario);
      return { failure: placed, findings: unmatched ? [unmatched] : [] };
    },
  };
}
