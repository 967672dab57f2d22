import type { Action } from '../../testkit/lab-test/actions/action.ts';
import { readJson } from '../../testkit/lab-test/observed-run/read-json.ts';
import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { cause } from '../obligations/key-event.ts';
import { firstOf } from '../obligations/obligation.ts';
import { field } from '../record/describe-step.ts';
import { numberIn } from '../record/raft-calls.ts';
import { attemptsOf, type Request, requestsOf, showRequest } from '../record/requests.ts';
import { isSharded, type Trail } from './trail.ts';

/** The configuration that a put stores; null if it stores something else. */
function planIn(put: Request | undefined): Json {
  return typeof put?.written === 'string' && put.written.startsWith('{') ? readJson(put.written) : null;
}

/** A controller has gone on with a change of configuration before the previous part of that was done. */
export function changeOutOfOrder(trail: Trail): KeyEvent[] {
  if (!isSharded(trail.run)) return [];
  const stored = requestsOf(trail.run).filter((put) => put.name === 'Put' && put.err === 'OK' && planIn(put));
  const moves = requestsOf(trail.run).filter(({ shard, num }) => shard >= 0 && num >= 0);
  return publishedEarly(trail, stored, moves) ?? movedUnplanned(trail, stored, moves) ?? [];
}

/** Clerks read a configuration in which a shard has a new group, although no group has confirmed its freezing or installing. */
function publishedEarly({ run, marks: [, mark] }: Trail, stored: readonly Request[], moves: readonly Request[]) {
  const asking = attemptsOf(run).filter(({ method }) => /^(get|put|query)$/.test(method));
  const read = new Set(
    asking.flatMap(({ requests }) => requests.flatMap(({ name, key }) => (name === 'Get' ? [key] : []))),
  );
  const current = stored.filter(({ key }) => read.has(key));
  const ownersIn = (put: Request | undefined) => [field(planIn(put), 'shards')].flat();
  return firstOf(current.entries(), ([place, put]) => {
    const [num, before] = [numberIn(planIn(put), 'num'), ownersIn(current[place - 1])];
    const own = moves.filter((move) => move.num === num && move.sent < put.sent);
    return firstOf(ownersIn(put).entries(), ([shard, owner]): KeyEvent[] | undefined => {
      if (!owner || !before[shard] || owner === before[shard] || (mark ?? `[${shard}]`) !== `[${shard}]`)
        return undefined;
      const tries = (part: string) => own.filter((move) => move.shard === shard && move.name.startsWith(part));
      const part = ['Freeze', 'Install'].find((each) => tries(each).every(({ err }) => err !== 'OK'));
      if (part === undefined) return undefined;
      const group = part === 'Freeze' ? before[shard] : owner;
      const what: Action = { kind: 'publishes-early', num, group: String(group), part, shard };
      const stores: KeyEvent = { ...cause(run, put.sent, what), effect: 'put', isUnchecked: true };
      const last = tries(part).findLast(({ from }) => from === put.from);
      const learned = last?.returned ?? last?.failed;
      if (last === undefined || learned === undefined) return [stores];
      return [
        { ...cause(run, learned, { kind: 'gives-up-request', request: showRequest(run, last) }), isUnchecked: true },
        stores,
      ];
    });
  });
}

/** A controller that the test takes away has begun a change of which its successor can find no trace. */
function movedUnplanned({ run }: Trail, stored: readonly Request[], moves: readonly Request[]): KeyEvent[] | undefined {
  const numbers = new Set(stored.map((put) => numberIn(planIn(put), 'num')));
  const move = numbers.size === 0 ? undefined : moves.find(({ num }) => !numbers.has(num));
  const isLost = run.record.faults.some(
    ({ event, groups }) => move && event >= move.sent && groups.flat().includes(move.from),
  );
  if (move === undefined || !isLost) return undefined;
  const what: Action = { kind: 'moves-unplanned', request: showRequest(run, move), num: move.num };
  return [{ ...cause(run, move.sent, what), isUnchecked: true }];
}
