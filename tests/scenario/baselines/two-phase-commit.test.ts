import { expect, test } from 'vitest';
import { victimOf } from '../../../reference/systems/two-phase-commit/deadlock.ts';
import type { CrashableEffect } from '../../../src/harness/step-effects.ts';
import { twoPhaseCommit } from '../../../src/lectures/compare/systems/two-phase-commit.ts';
import { datacenter } from '../../../src/lectures/compare/topology.ts';
import { onStage } from '../../../src/lectures/stage.ts';
import { audit, openAccounts, transferWithoutEnd } from '../../../src/lectures/transactions/cast.ts';

const RESTARTED_MS = 100;
const SETTLED_MS = 3_000;

/** Crashes a server of the transfer right after one of its effects since END-X. Undefined when it has no such effect. */
function transferWithCrash(server: 'a' | 'b' | 'tc', after: CrashableEffect, skip: number) {
  return onStage(
    twoPhaseCommit,
    async (stage) => {
      const cast = await openAccounts(stage);
      const t1 = await transferWithoutEnd(stage, cast.one);
      const { id: node } = cast[server];
      stage.faults.inject({ kind: 'crash-point', node, after, skip, withinMs: 50 });
      const told = t1.commit();
      await stage.sleep(RESTARTED_MS);
      if (cast[server].isAlive) return undefined;
      stage.restart(cast[server]);
      await stage.sleep(SETTLED_MS);
      return { isCommitted: await told, seen: await audit(stage, cast.two) };
    },
    { topology: datacenter },
  );
}

test('lecture 11: whoever crashes at whatever moment of the commit, all of it is done or nothing', async () => {
  const outcomes: Record<string, string[]> = {};
  for (const server of ['a', 'b', 'tc'] as const) {
    for (const after of ['persist', 'send', 'reply'] as const) {
      const seen: string[] = [];
      for (let skip = 0; ; skip++) {
        const result = await transferWithCrash(server, after, skip);
        if (result === undefined) break;
        expect({ server, after, skip, ...result }).toMatchObject({ seen: result.isCommitted ? '11,9' : '10,10' });
        seen.push(result.seen);
      }
      outcomes[`${server} crashes after a ${after}`] = seen;
    }
  }
  expect(outcomes).toMatchInlineSnapshot(`
    {
      "a crashes after a persist": [
        "11,9",
        "11,9",
      ],
      "a crashes after a reply": [
        "11,9",
        "11,9",
      ],
      "a crashes after a send": [],
      "b crashes after a persist": [
        "11,9",
        "11,9",
      ],
      "b crashes after a reply": [
        "11,9",
        "11,9",
      ],
      "b crashes after a send": [],
      "tc crashes after a persist": [
        "11,9",
      ],
      "tc crashes after a reply": [
        "11,9",
      ],
      "tc crashes after a send": [
        "10,10",
        "10,10",
        "11,9",
        "11,9",
      ],
    }
  `);
});

test('everybody who looks at a deadlock names the same victim, and who only waits for one is none', () => {
  const waits = [
    ['0.1.1', '1.1.4'],
    ['1.1.4', '2.1.3'],
    ['2.1.3', '0.1.1'],
    ['0.1.9', '0.1.1'],
  ] as const;
  const victims = ['0.1.1', '1.1.4', '2.1.3', '0.1.9', '1.1.7'].map((tid) => victimOf(waits, tid));
  expect(victims).toEqual(['2.1.3', '2.1.3', '2.1.3', undefined, undefined]);
});

test('a late copy of a committed transaction’s first access does not lock the record for good', async () => {
  const seen = await onStage(
    twoPhaseCommit,
    async (stage) => {
      const { b, tc, one, two } = await openAccounts(stage);
      const change = { duplicateProbability: 1, duplicateDelayMs: [500, 500] } as const;
      stage.faults.inject({ kind: 'link-quality', from: [tc.id], to: [b.id], change });
      await (await transferWithoutEnd(stage, one)).commit();
      await stage.sleep(SETTLED_MS);
      return Promise.race([audit(stage, two), stage.sleep(SETTLED_MS)]);
    },
    { topology: datacenter },
  );
  expect(seen).toBe('11,9');
});
