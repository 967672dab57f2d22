import { known } from '../../../base/assert.ts';
import { evidence, PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { formatBody } from '../../../testkit/lab-test/observations/maelstrom-words.ts';
import { mentions, type SpreadValue, showValue } from '../../../testkit/lab-test/observations/spreading.ts';
import { type Body, parseMessage } from '../../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { type Exchange, inOrder, seen, shown } from '../client.ts';
import { reachesAll } from '../contract.ts';
import type { Router, Sent } from '../router.ts';

/** A value that some nodes lack in the end. */
export interface Loss {
  lost: SpreadValue;
  /** The request that brought the value. */
  add: Exchange;
  /** The final reads that lack it. */
  misses: readonly Exchange[];
  /** Number of other values that are missing somewhere. */
  others: number;
}

/** The failure for a value that did not reach every node, with the place where it got stuck. */
export function lostValue({ sent }: Router, { lost, add, misses, others }: Loss): PropertyViolated {
  const missOf = new Map(misses.map((miss) => [miss.node, miss]));
  const since = add.takenIn;
  const attempts = (missOf.has(add.node) ? [] : (sent ?? [])).filter(
    (each) => each.event >= since && missOf.has(each.to) && !missOf.has(each.node) && mentions(bodyOf(each), lost),
  );
  const last = attempts.at(-1);
  const miss = known(missOf.get(last?.to ?? add.node) ?? misses[0], 'read that lacks the value');
  const trace = last && {
    from: last.node.spec.name,
    body: formatBody(bodyOf(last)),
    event: last.event,
    atMs: last.atMs,
    isLost: last.isLost,
    times: attempts.filter(({ node, to }) => node === last.node && to === last.to).length,
  };
  const mistake = last
    ? evidence('mistake', last, {
        kind: 'sends-last-copy',
        body: formatBody(bodyOf(last)),
        to: miss.node.spec.name,
        isLost: last.isLost,
        value: showValue(lost),
      })
    : shown('mistake', add);
  return new PropertyViolated(reachesAll, {
    kind: 'lost-value',
    lost,
    add: seen(add),
    miss: seen(miss),
    misses: misses.map(seen),
    others,
    trace: trace ?? (sent === undefined ? 'untraced' : 'none'),
    since,
    evidence: inOrder([
      shown('before', add),
      mistake,
      shown('consequence', miss, { kind: 'still-lacks', value: showValue(lost) }),
    ]),
  });
}

function bodyOf({ line }: Sent): Body {
  return known(parseMessage(line), 'message that was sent').body;
}
