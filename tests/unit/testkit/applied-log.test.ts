import { expect, test } from 'vitest';
import { AppliedLog } from '../../../src/testkit/servers/applied-log.ts';
import { lagOf } from '../../../src/testkit/servers/lag.ts';
import { RaftEvents, verdict } from './raft/raft-events.ts';

/** A group whose servers 0 and 1 have applied a, b, c and d. */
function group(): { events: RaftEvents; log: AppliedLog } {
  let log!: AppliedLog;
  const events = new RaftEvents((clock) => {
    log = new AppliedLog(clock);
    log.mindsRepeats = true;
    return log;
  });
  for (const id of [0, 1]) {
    for (const [offset, command] of ['a', 'b', 'c', 'd'].entries()) events.apply(id, offset + 1, command);
  }
  return { events, log };
}

/** Lets a server's service make a snapshot, which Raft saves. */
function takeSnapshot({ events, log }: ReturnType<typeof group>, id: number, index: number, data: string): void {
  log.onObserve(events.server(id), 'snapshot', JSON.stringify({ index, length: data.length }));
  events.persist(id, 'state', data);
}

test('a server without a snapshot applies everything again after a restart', () => {
  const { events } = group();
  events.restart(0);
  expect(verdict(() => events.apply(0, 1, 'a'))).toBe('legal');
  events.restart(0);
  expect(verdict(() => events.apply(0, 5, 'e'))).toMatchInlineSnapshot(`
    {
      "actual": "server 0 applied "e" at index 5",
      "expected": "server 0 applies index 1 next",
      "message": "server 0 did not apply the log in order: it skipped indices 1 to 4",
      "property": "apply order",
    }
  `);
});

test('all servers may skip an index, which may hold a no-op', () => {
  const { events } = group();
  for (const id of [0, 1]) expect(verdict(() => events.apply(id, 6, 'f'))).toBe('legal');
  expect(verdict(() => events.apply(0, 2 ** 31, 'g'))).toMatchObject({ property: 'apply order' });
});

test.each([
  [0, 'server 0 applied index 6, and later it applied "e" at index 5'],
  [1, 'server 0 applied index 6, and later server 1 applied "e" at index 5'],
])('a skipped index is a mistake once server %i applies it', (id, actual) => {
  const { events } = group();
  events.apply(0, 6, 'f');
  expect(verdict(() => events.apply(id, 5, 'e'))).toMatchObject({
    message: 'server 0 did not apply the log in order: it skipped index 5',
    actual,
  });
});

test('the same command again is a mistake only for those who mind', () => {
  const { events, log } = group();
  expect(verdict(() => events.apply(0, 2, 'b'))).toMatchObject({
    message: 'server 0 did not apply the log in order: it applied index 2 a second time',
  });
  log.mindsRepeats = false;
  expect(verdict(() => events.apply(0, 2, 'b'))).toBe('legal');
  expect(verdict(() => events.apply(0, 5, 'e'))).toBe('legal');
  expect(verdict(() => events.apply(0, 2, 'x'))).toMatchObject({ property: 'apply order' });
});

test('so is an older snapshot', () => {
  const { events, log } = group();
  expect(verdict(() => events.applySnapshot(0, 3, 'abc'))).toMatchObject({ property: 'apply order' });
  log.mindsRepeats = false;
  expect(verdict(() => events.applySnapshot(0, 3, 'abc'))).toBe('legal');
  expect(verdict(() => events.apply(0, 5, 'e'))).toBe('legal');
});

test('a server with a snapshot goes on behind what it covers', () => {
  const own = group();
  takeSnapshot(own, 0, 3, 'abc');
  own.events.restart(0);
  expect(verdict(() => own.events.apply(0, 4, 'd'))).toBe('legal');
  own.events.restart(0);
  expect(verdict(() => own.events.apply(0, 1, 'a'))).toMatchInlineSnapshot(`
    {
      "actual": "server 0 applied "a" at index 1",
      "expected": "server 0 applies index 4 next",
      "message": "server 0 did not apply the log in order: it applied index 1 after it had got to index 3",
      "property": "apply order",
    }
  `);
});

test('snapshots of one length cannot be told apart: each of them may be the one on the disk', () => {
  const both = group();
  takeSnapshot(both, 0, 2, 'same');
  takeSnapshot(both, 1, 4, 'size');
  for (const index of [3, 5]) {
    both.events.restart(0);
    expect(verdict(() => both.events.apply(0, index, index === 3 ? 'c' : 'e'))).toBe('legal');
  }
  both.events.restart(0);
  expect(verdict(() => both.events.apply(0, 4, 'd'))).toMatchObject({ property: 'apply order' });
});

test('of a snapshot that nobody saw being made nothing is known, but what follows is in order', () => {
  const { events } = group();
  events.persist(2, 'state', 'wrapped by Raft');
  events.restart(2);
  expect(verdict(() => events.apply(2, 3, 'c'))).toBe('legal');
  expect(verdict(() => events.apply(2, 3, 'c'))).toMatchObject({
    message: 'server 2 did not apply the log in order: it applied index 3 a second time',
  });
});

test('a snapshot from the leader moves a server forward, never back', () => {
  const { events, log } = group();
  events.applySnapshot(2, 3, 'abc');
  expect(verdict(() => events.apply(2, 4, 'd'))).toBe('legal');
  expect(log.installedBy(events.server(2))).toBe(1);
  expect(verdict(() => events.applySnapshot(2, 3, 'abc'))).toMatchInlineSnapshot(`
    {
      "actual": "server 2 delivered a snapshot that ends at index 3",
      "expected": "no snapshot older than index 4, which server 2 has applied",
      "message": "server 2 went back to an older snapshot",
      "property": "apply order",
    }
  `);
});

test('servers must not disagree about an index', () => {
  const { events } = group();
  events.apply(2, 1, 'a');
  expect(verdict(() => events.apply(2, 2, 'B'))).toMatchObject({ property: 'state machine safety' });
});

test('a stall names no index for a server whose snapshot may end at several', () => {
  const { events, log } = group();
  takeSnapshot({ events, log }, 0, 2, 'ab');
  takeSnapshot({ events, log }, 0, 4, 'cd');
  events.restart(0);
  const watch = { refusals: { of: () => undefined } };
  expect(lagOf({ servers: events.servers.slice(0, 2), log, watch })?.text).toBe(
    'server 1 has applied up to index 4, and nothing since 0.0 s; server 0 has applied nothing since it restarted from a snapshot at 0.0 s',
  );
});
