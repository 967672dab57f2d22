import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { InvariantTrail } from '../../../src/scenarios/own-lab/invariant-trail.ts';
import { checkProperty } from '../../property.ts';

const INVARIANTS = {
  token: (states) => states.filter((state) => state === 1).length <= 1,
  // Node 0 has chosen a value only if node 1 has accepted it. A node that is down counts against that.
  quorum: ([leader, acceptor]) => leader !== 1 || acceptor === 1,
  // Node 1 is prepared only while node 0 has a transaction.
  commit: ([coordinator, participant]) => coordinator !== 0 || participant !== 1,
};

/** `0=1` shows a state, and `0…` makes a node busy. @returns the place of the step that is blamed. */
function blamed(holds, steps, { isLast = false, hidesKind = false } = {}) {
  const [states, busy] = [new Map(), new Map()];
  const trail = new InvariantTrail((all, { at }) => (holds([0, 1, 2].map((node) => all.get(node))) ? undefined : at));
  for (const [at, step] of steps.entries()) {
    const node = Number(step[0]);
    if (step[1] === '…') {
      busy.getOrInsert(node, {});
      continue;
    }
    states.set(node, Number(step[2]));
    if (busy.has(node)) busy.get(node).end = { state: states.get(node) };
    busy.delete(node);
    trail.add({ states: new Map(states), busy: new Map(busy), hidesKind, at });
    const found = trail.advance();
    if (found !== undefined) return found;
  }
  return trail.advance(isLast);
}

test.for([
  ['two holders', 'token', '0=1 1=1', 1],
  ['two holders for a moment, while a third node is busy', 'token', '2=0 2… 0=1 1=1 1=0 2=0', 3],
  ['a token that is passed on under a lock', 'token', '0=1 0… 1=1 0=0', undefined],
  ['a token that is copied under a lock', 'token', '0=1 0… 1=1 0=1', 2],
  ['two holders that are never free together', 'token', '0=1 0… 1=1 1… 0=1 0… 1=1', 2],
  ['a value that is accepted under a lock', 'quorum', '1=0 1… 0=1 1=1', undefined],
  ['a value that is never accepted', 'quorum', '1=0 1… 0=1 1=0', 2],
  ['a whole transaction under one lock', 'commit', '0=0 0… 1=1 1=0 0=0', undefined],
  ['a participant that stays prepared', 'commit', '0=0 0… 1=1 0=0', 2],
])('%s', ([, invariant, steps, place]) => {
  expect(blamed(INVARIANTS[invariant], steps.split(' '))).toBe(place);
});

test('an invariant may need the only node of a kind', () => {
  const holds = ([coordinator, participant]) => participant !== 1 || coordinator === 1;
  expect(blamed(holds, ['0=0', '0…', '1=1', '1=0', '0=0'], { hidesKind: true })).toBeUndefined();
});

test('a node that stays busy hides no other', () => {
  expect(blamed(INVARIANTS.token, ['2=0', '2…', '0=1', '1=1', '1=0'], { isLast: true })).toBe(3);
});

/** The holder passes the token on, or a node takes or frees its lock. A node shows its state only while it is free. */
function stepsOf(moves, { copiesAt = -1 } = {}) {
  const has = [1, 0, 0];
  const isBusy = [false, false, false];
  const show = (node) => (isBusy[node] ? [] : [`${node}=${has[node]}`]);
  const steps = [0, 1, 2].flatMap(show);
  for (const [at, [move, node]] of moves.entries()) {
    if (at === copiesAt) has[has.indexOf(0)] = 1;
    if (at === copiesAt) steps.push(...[0, 1, 2].flatMap(show));
    if (move === 'lock') {
      isBusy[node] = !isBusy[node];
      steps.push(...(isBusy[node] ? [`${node}…`] : show(node)));
    } else if (has[node] === 0 && !isBusy[node]) {
      const holder = has.indexOf(1);
      has[holder] = 0;
      has[node] = 1;
      steps.push(...show(holder), ...show(node));
    }
  }
  // As at the end of a test, each node shows its state three times. No two of them are free together.
  return [
    ...steps,
    '0…',
    '1…',
    '2…',
    ...[0, 1, 2, 0, 1, 2, 0, 1, 2].flatMap((node) => [`${node}=${has[node]}`, `${node}…`]),
  ];
}

const MOVES = fc.array(fc.tuple(fc.constantFrom('lock', 'pass'), fc.nat(2)), {
  minLength: 1,
  maxLength: 40,
  size: 'max',
});

checkProperty(
  'no order of locks makes a single token look like two',
  fc.property(MOVES, (moves) => blamed(INVARIANTS.token, stepsOf(moves)) === undefined),
  2_000,
);

checkProperty(
  'no order of locks hides a second token',
  fc.property(
    MOVES,
    fc.nat(),
    (moves, at) => blamed(INVARIANTS.token, stepsOf(moves, { copiesAt: at % moves.length })) !== undefined,
  ),
  2_000,
);
