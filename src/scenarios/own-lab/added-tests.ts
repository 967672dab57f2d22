import { basename } from 'node:path';
import { type LabTest, partOf, type ScriptedTest } from '../../testkit/lab-test/lab-test.ts';
import { runsOfSearch } from '../../testkit/search/define-search.ts';
import type { OpenRealm } from '../protocol.ts';
import { faultsByPart } from './definition.ts';
import { everyPoint, prepareCalm } from './every-point.ts';
import { prepareRandomFaults } from './random-faults.ts';
import { searchOf } from './search-test.ts';

/** Some labs decide only once in a run, so many short runs find more than a long one. */
const RANDOM_RUNS = 32;
/** Every wait has a limit of its own. */
const LIMITS = { virtualMs: 3_000_000 };
/** Correct code may be chatty, so only a short run has this limit, at which it does not count. */
const SHORT_LIMITS = { ...LIMITS, events: 120_000 };

/** Makes one of the tests that `labs` adds to a lecturer's lab playable; undefined for any other test. */
export function playableAddedTest(test: LabTest, openRealm: OpenRealm): LabTest | undefined {
  if (test.kind !== 'declared') return undefined;
  const { scenario, name } = test;
  const { lab } = scenario;
  const part = basename(partOf(name));
  const faults = lab && faultsByPart(lab).get(part);
  if (!lab || !faults) return undefined;
  const added = { scenario, lab, part, faults, openRealm };
  if (lab.model && name.endsWith('/every-point'))
    return { ...test, limits: LIMITS, prepare: (world) => prepareCalm(world, added), shortRuns: [everyPoint(added)] };
  if (!name.endsWith('/random-faults')) return undefined;
  const single: ScriptedTest = { ...test, limits: LIMITS, prepare: (world) => prepareRandomFaults(world, added) };
  if (scenario.isSearch) return searchOf({ ...single, limits: SHORT_LIMITS });
  return { ...single, shortRuns: [runsOfSearch({ ...single, limits: SHORT_LIMITS }, RANDOM_RUNS)] };
}
