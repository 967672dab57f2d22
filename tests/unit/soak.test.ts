import { expect, test } from 'vitest';
import { chooseTargets } from '../../scripts/soak/choose-targets.mjs';
import { correctDesigns } from '../../scripts/soak/designs.mjs';
import { FairTurns } from '../../scripts/soak/fair-turns.mjs';
import { FREEDOMS } from '../../scripts/soak/freedoms.mjs';
import { SoakReport } from '../../scripts/soak/soak-report.mjs';
import { folderWith } from '../cli/labs.ts';

const designs = await correctDesigns();
const choose = (choice) => chooseTargets(designs, { design: /^labs$/, test: /search/, ...choice }, folderWith({}));

test.each([
  [{ parts: ['4B'] }, ['labs 2024 shardkv/search']],
  [{ parts: ['4B'], course: '2025' }, ['labs 2025 kvraft1/service/search']],
  [{ parts: ['rsm,shardkv'] }, ['labs 2026 rsm/search', 'labs 2024 shardkv/search']],
  [{ parts: ['1', 'rsm'], design: /impatient|event-loop/, language: 'typescript' }, ['impatient 2026 rsm/search']],
])('a soak of %o plays %j', (choice, expected) => {
  const played = choose(choice).flatMap(({ design, plan }) =>
    plan.tests.map((each) => `${design.id} ${plan.workspace.config.course.id} ${each.test.name}`),
  );
  expect(played).toEqual(expected);
});

test.each([
  [{ parts: ['rafts'] }, "there is no part 'rafts'"],
  [{ parts: ['raft'], test: /no such test/ }, "no design has a test in 'raft'"],
])('a soak of %o is refused', (choice, message) => {
  expect(() => choose(choice)).toThrow(message);
});

test.each(FREEDOMS)('a design uses this freedom: $freedom', ({ leftOpenBy, design }) => {
  const { language, write } = designs.find(({ id }) => id === design);
  expect(leftOpenBy).toContain(language === 'go' ? 'pages' : 'instructions');
  expect(() => write(folderWith({}))).not.toThrow();
});

const [SLOW, WRONG] = [{ property: 'prompt replication' }, { property: 'linearizability' }];

test.each([
  ['labs', { status: 'failed', failure: SLOW }, ['FAIL', 'FAIL'], false],
  ['heartbeats', { status: 'failed', failure: SLOW }, [], true],
  ['heartbeats', { status: 'failed', failure: WRONG }, ['FAIL', 'FAIL'], false],
  ['labs', { status: 'inconclusive', failure: WRONG }, ['NO VERDICT', 'NO VERDICT'], false],
  ['labs', { status: 'passed', failure: null, findings: [WRONG] }, ['warning'], true],
])('with %s, two runs that end as %j print %j', (id, run, labels, hasPassed) => {
  const target = { ...choose({ parts: ['rsm'] })[0], design: designs.find((design) => design.id === id) };
  const report = new SoakReport([target]);
  const printed = target.plan.tests[0].runs
    .slice(0, 2)
    .flatMap((plannedRun) => report.add(target, { plannedRun, run }));
  expect([printed.map((text) => text.split(' rsm/')[0]), report.hasPassed]).toEqual([labels, hasPassed]);
});

test('groups get the same time, whatever the number and the cost of their items', () => {
  const costsMs = { a1: 1, b1: 10, b2: 50 };
  const spentMs = { a1: 0, b1: 0, b2: 0 };
  const turns = new FairTurns(Object.keys(costsMs), [(name) => name[0]]);
  for (let turn = 0; turn < 212; turn++) {
    const name = turns.next();
    turns.charge(name, costsMs[name]);
    spentMs[name] += costsMs[name];
  }
  expect(spentMs).toEqual({ a1: 200, b1: 100, b2: 100 });
});
