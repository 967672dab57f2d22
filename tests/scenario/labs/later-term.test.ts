import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { judgeRun } from '../../../src/runner/verdict/run-rulings.ts';
import { runReference } from '../services/run-scenario.ts';

const laterTerm = definedTest('raft/election/later-term');
const WITHOUT_CLOCKS = { omittedKinds: ['clock'] };

test.each([1, 2, 3, 4, 5])(
  'correct code breaks no rule of later-term without its clocks, with seed %d',
  async (seed) => {
    expect((await runReference(laterTerm, [], WITHOUT_CLOCKS, seed)).failure?.kind).toBe('vacuous');
  },
);

test.each(['R38', 'R39'])(
  '%s costs its point, because it shows without the clocks, and that run is the one that is shown',
  async (id) => {
    const repeats: unknown[] = [];
    const play = async ({ variation }) => {
      const run = await runReference(laterTerm, labBug(id).patches, variation);
      repeats.push(run.failure?.rule);
      return run;
    };
    const run = await judgeRun({ test: laterTerm, seed: 1 }, await runReference(laterTerm, labBug(id).patches), play);
    expect(run.status).toBe('failed');
    expect([run.failure?.rule, run.failure?.conditions]).toEqual(['raft.higher-term-wins', undefined]);
    expect(run.rulings).toContain('repeat-counts');
    expect(repeats).toEqual(['raft.higher-term-wins']);
  },
);
