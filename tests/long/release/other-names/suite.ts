import { describe, expect, test } from 'vitest';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { VARIANTS } from '../../../../reference/variants/index.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import type { Bundle } from '../../../../src/harness/nodes/bundle.ts';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { definedTest } from '../../../../src/labs/registry.ts';
import type { LoadOptions } from '../../../../src/runner/submission/submission.ts';
import type { LabTest } from '../../../../src/testkit/lab-test/lab-test.ts';
import type { Shard } from '../../../shard.ts';
import { DISGUISES, disguised } from '../../round/selfcheck/disguise.ts';
import { bundleFor, judged } from '../../round/selfcheck/play-bundle.ts';

const BUGS = LAB_BUGS.filter(
  ({ control, scenario }) => control === undefined && !definedTest(scenario).entry.standalone,
);
const labOf = ({ part }) => part.split('/')[0];
/** All bugs of Raft, those that are found by reading a service's replies, and the first three of each other lab. */
const CHOSEN = BUGS.filter(
  (bug) =>
    labOf(bug) === 'raft' ||
    bug.expected.includes('ErrMaybe only when in doubt') ||
    BUGS.filter((other) => labOf(other) === labOf(bug)).indexOf(bug) < 3,
);

const DESIGNS: [id: string, options: LoadOptions][] = [
  ['labs', {}],
  ['second-raft', { substitutes: new Map([[RAFT_ENTRY, packagePath('reference', 'second-raft')]]) }],
  ...VARIANTS.filter(({ lab }) => lab === 'raft').map(({ id, patches }) => [id, { patches }]),
];

/** Between them, these have split votes, crashes within a step, conflicting logs, snapshots and the rules for single steps. */
const TESTS = [
  'raft/election/split-votes',
  'raft/election/two-candidates',
  'raft/log/search',
  'raft/persistence/entry-survives-crash',
  'raft/persistence/vote-survives-crash',
  'raft/persistence/figure-8-commit',
  'raft/snapshots/late-snapshots',
  'raft/snapshots/search',
  'kvraft/snapshots/search',
].map((name) => definedTest(name));

const OF_STORES = ['kvsrv/swarm', 'kvsrv/search', 'kvraft1/service/search'].map((name) => definedTest(name));

async function warningsOf(bundle: Bundle, labTest: LabTest): Promise<string[]> {
  const { failure, findings = [] } = await judged(bundle, labTest);
  expect(failure, labTest.name).toBeNull();
  return findings.map(({ key }) => key);
}

/** `tests/long/round/selfcheck` has the same verdicts for the undisguised code. */
export function defineTests(shard: Shard): void {
  describe('a planted bug costs the points of its own test, whatever its messages look like', () => {
    test.each(shard(CHOSEN))('$id $name', async (bug) => {
      const labTest = definedTest(bug.scenario);
      const bundle = await bundleFor(labTest, { patches: bug.patches });
      for (const disguise of DISGUISES) {
        const { status, failure } = await judged(disguised(bundle, disguise), labTest);
        expect(status, disguise.title).not.toBe('passed');
        expect(bug.expected, `${disguise.title}: ${failure?.message}`).toContain(failure?.property);
      }
    });
  });

  describe('a correct design passes without new warnings, whatever its messages look like', () => {
    const rows = [...DESIGNS.map((design) => [...design, TESTS]), ['the versioned stores', {}, OF_STORES]];
    test.each(shard(rows))('%s', async (_, options, tests) => {
      for (const labTest of tests) {
        const bundle = await bundleFor(labTest, options);
        for (const disguise of DISGUISES) {
          const warnings = await warningsOf(disguised(bundle, disguise), labTest);
          if (warnings.length > 0)
            expect(await warningsOf(bundle, labTest), `${labTest.name} ${disguise.title}`).toEqual(
              expect.arrayContaining(warnings),
            );
        }
      }
    });
  });
}
