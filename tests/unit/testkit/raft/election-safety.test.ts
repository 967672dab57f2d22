import { expect, test } from 'vitest';
import { ElectionSafety } from '../../../../src/testkit/raft/invariants/election-safety.ts';
import { RaftEvents, verdict } from './raft-events.ts';

const group = () => new RaftEvents((clock) => new ElectionSafety(clock));

test('terms may have one leader each, who may lead again and stop leading', () => {
  const events = group();
  expect(
    verdict(() => {
      events.role(0, 1, true);
      events.role(0, 1, false);
      events.role(0, 1, true);
      events.role(1, 2, true);
      events.role(1, 1, false);
      events.role(2, 2, false);
      events.role(2, 7, true);
    }),
  ).toBe('legal');
});

test('two servers must not lead in one term', () => {
  const events = group();
  events.nowMs = 812.5;
  events.role(0, 4, true);
  events.nowMs = 900;
  expect(verdict(() => events.role(2, 4, true))).toMatchInlineSnapshot(`
    {
      "actual": "server 0 has claimed it, and then server 2",
      "expected": "at most one leader in term 4",
      "message": "two servers claim to be leader in term 4",
      "property": "election safety",
    }
  `);
});

test('nor one after the other, nor across a crash', () => {
  const [resigned, crashed] = [group(), group()];
  for (const events of [resigned, crashed]) {
    events.role(0, 4, true);
    events.role(1, 5, true);
  }
  resigned.role(0, 5, false);
  crashed.restart(0);
  expect(verdict(() => resigned.role(1, 4, true))).toMatchObject({ property: 'election safety' });
  expect(verdict(() => crashed.role(1, 4, true))).toMatchObject({ property: 'election safety' });
});
