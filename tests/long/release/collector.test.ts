import { describe, expect, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findLabTree } from '../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../src/languages/go/wasm/go-host.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { runTest } from '../../../src/testkit/lab-test/run-test.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

describe.skipIf(!hasGo())('the collector of a node in Go', () => {
  const labTree = known(findLabTree(changedReference({})), 'handout');
  const bundleOf = async (name: string) => readBundle(await loadGo(labTree, definedTest(name).entry.name));

  test.each([
    ['kvraft/snapshots/speed', {}],
    ['kvraft/service/persist-partition-unreliable', {}],
    ['kvraft/service/swarm', { strategy: { name: 'holds', salt: 1 } }],
    ['shardkv/concurrent-1', { strategy: { name: 'goroutines', salt: 1 } }],
  ] as const)('does not change a run of %s %j', async (name, variation) => {
    const bundle = await bundleOf(name);
    const runs = [];
    for (const garbageBytes of [1 << 30, 1 << 20, 1 << 16]) {
      const host = new GoHost(bundle, garbageBytes);
      const { status, digest } = await runTest(definedTest(name), { seed: 1, variation, host });
      host.close();
      runs.push({ status, digest });
    }
    expect(runs).toEqual(Array(3).fill({ status: 'passed', digest: runs[0]?.digest }));
  });
});
