import { expect, test } from 'vitest';
import { findConditions } from '../../../../src/lectures/compare/compare-choice.ts';
import { tableRow } from '../../../../src/lectures/compare/compare-table.ts';
import { planOf } from '../../../../src/lectures/compare/run-plan.ts';

const conditions = findConditions({ workload: 'read-heavy', topology: 'three-regions', faults: 'none' });
const plan = planOf({ ...conditions, seed: 1, clients: 6, requests: 50 });
const { sites } = plan.topology;
const setting = { servers: 3, serverSites: sites, clientSites: sites, leaderSites: ['eu'], loadMs: plan.durationMs };
const ROW = {
  ...{ id: 'store', title: 'a store', claims: ['linearizability'], verdict: 'ok', operations: 50, setting },
  ...{ tradeOff: null, reason: null, seen: null, staleReads: null, availabilityUnknown: null },
};

test.each([
  [[], {}],
  [['first leader in eu'], { isOwn: true }],
  [['its price', 'a stale read'], { tradeOff: 'its price', reason: 'a stale read' }],
  [['3 servers in eu'], { setting: { ...setting, serverSites: ['eu'] } }],
  [['20 h of load'], { setting: { ...setting, loadMs: 72_000_000 } }],
])('a brief row keeps the notes %j', (notes, changes) => {
  const lines = tableRow({ ...ROW, ...changes } as never, { plan, isBrief: true, above: undefined }).split('\n');
  expect(lines.slice(1)).toEqual(notes.map((note) => expect.stringContaining(note)));
});
