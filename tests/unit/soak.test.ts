import { expect, test } from 'vitest';
import { chooseTargets } from '../../scripts/soak/choose-targets.mjs';
import { correctDesigns } from '../../scripts/soak/designs.mjs';
import { FairTurns } from '../../scripts/soak/fair-turns.mjs';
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
