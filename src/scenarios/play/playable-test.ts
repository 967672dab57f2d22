import { firstNames } from '../../base/first-names.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { World } from '../../harness/world.ts';
import { placeOf } from '../../testkit/lab-test/explain-end.ts';
import { type LabTest, type PreparedTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { minimumsOf, requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import type { Finding } from '../../testkit/lab-test/test-run.ts';
import type { UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { Mistake } from '../mistake.ts';
import { playableAddedTest } from '../own-lab/added-tests.ts';
import { ownLabSetup } from '../own-lab/setup.ts';
import { offerFor } from '../parts.ts';
import type { OpenRealm } from '../protocol.ts';
import { sourceOf } from '../realms/load-script.ts';
import { openVmRealm } from '../realms/vm-realm.ts';
import { setupOf } from '../verbs/setup.ts';
import { type Context, SCENARIO_MS, type Setup } from './context.ts';
import { Driver } from './driver.ts';
import { afterUnmetCondition, brokenScenario, doubtfulScenario, isAssertion, SCENARIO_WORKS } from './verdicts.ts';

/** As in the course's tests. */
const MAX_RAFT_STATE = 1_000;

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

function offeredSetup(driver: Driver, { name, options }: UserScenario): Setup {
  const offer = offerFor(name);
  const {
    servers = 3,
    unreliable,
    maxRaftState = offer.options.includes('maxRaftState') ? MAX_RAFT_STATE : -1,
  } = options;
  return setupOf(driver, offer.build(driver.world, { servers, isReliable: !unreliable, maxRaftState }));
}

function prepare(world: World, scenario: UserScenario, openRealm: OpenRealm): PreparedTest {
  const { name, options, lab } = scenario;
  const driver = new Driver(world, scenario);
  const setup = lab ? ownLabSetup(driver, lab, scenario) : offeredSetup(driver, scenario);
  const { context, verbs, before, after, probe, counts, limitMs = SCENARIO_MS, judge, lag, stats } = setup;
  const counted = () => ({ crashes: context.faults.crashes, ...counts() });
  const { minimum = {} } = options;
  let isExcused = false;
  return {
    ...(judge && { judge }),
    ...(lag && { lag }),
    stats,
    async run() {
      const unfit = Object.keys(minimum).find((key) => !(key in counted()));
      const hint = `its minimum may have ${Object.keys(counted()).join(', ')}`;
      if (unfit !== undefined) throw brokenScenario(new Mistake(`${partOf(name)} does not count '${unfit}'`, hint));
      await before?.();
      const alarm = world.scheduler.scheduleTask(limitMs, () => context.waits.onTimeLimit(limitMs));
      try {
        await driver.play(openRealm, driver.strict(`a test of ${partOf(name)}`, verbs));
      } catch (error) {
        if (!isAssertion(error)) throw error;
        // If the history is wrong, too, that failure can be traced to the solution's code.
        judge?.();
        const unmatched = unmatchedFilter(context, scenario);
        isExcused = unmatched !== undefined;
        if (unmatched)
          throw doubtfulScenario({ kind: 'unmatched-filter', assertion: error.details, warning: unmatched });
        if (setup.blame) throw setup.blame(error.details);
        const { endedFaults } = context.waits;
        throw endedFaults === undefined ? error : await afterUnmetCondition(probe(), endedFaults);
      }
      alarm.isCancelled = true;
      if (scenario.isHidden && stats().measures)
        throw brokenScenario(
          new Mistake('a hidden test shows only its verdict, and no measure', 'call report() in a public test'),
        );
      await after?.();
      judge?.();
      driver.demands.expectObserved();
      requireMinimum(minimumsOf(minimum, counted(), context.cluster.faults));
    },
    async leaveScenario(failure) {
      const placed = await driver.leave(failure);
      const unmatched = isExcused ? undefined : unmatchedFilter(context, scenario);
      return { failure: placed, findings: unmatched ? [unmatched] : [] };
    },
  };
}

const METHODS_TOLD = 8;

/** A warning about the first filter that may have matched nothing only because of the solution's names or encoding. */
function unmatchedFilter({ filters, driver: { world } }: Context, scenario: UserScenario): Finding | undefined {
  const filter = filters.added.find(({ missedMethods }) => missedMethods.size > 0);
  if (filter === undefined) return undefined;
  const at = sourceOf(scenario.script, filter.line) ?? scenario.at;
  const methods = firstNames([...filter.missedMethods].sort(), METHODS_TOLD).join(', ');
  return {
    reason: 'unmatched filter',
    key: `unmatched ${at.file}:${at.line}`,
    kind: SCENARIO_WORKS.kind,
    cause: 'broken-scenario',
    rule: null,
    property: 'filters match',
    statement: 'a filter that matches no message injects no fault',
    message: shownLine(
      `the filter for ${filter.words} at ${at.file}:${at.line} never matched (methods seen: ${methods})`,
    ),
    expected: '',
    actual: '',
    hint: 'only the methods RequestVote, AppendEntries and InstallSnapshot fit every solution, and no field does; `containing` finds commands and values, but no numbers or names of fields',
    ...placeOf(world),
    scenario: at,
  };
}
