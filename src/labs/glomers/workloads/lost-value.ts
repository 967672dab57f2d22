import { known } from '../../../base/assert.ts';
import { reachesAll } from '../../../contract/glomers.ts';
import { type Evidence, evidence } from '../../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { type Exchange, inOrder, shown } from '../exchange.ts';
import { type Body, ENVELOPE, parseMessage } from '../message.ts';
import type { Router, Sent } from '../router.ts';
import { formatBody, formatTime, formatValue } from '../words.ts';

/** A value that some nodes lack in the end. */
export interface Loss {
  /** In words: `message 7`. */
  name: string;
  /** The numbers by which the value is recognized in a message between nodes. */
  numbers: readonly unknown[];
  /** The request that brought the value. */
  add: Exchange;
  /** The final reads that lack it. */
  misses: readonly Exchange[];
  /** Number of other values that are missing somewhere. */
  others: number;
}

interface Cause {
  /** The final read of the node at which the value got stuck. */
  miss: Exchange;
  message: string;
  explanation: string;
  hint: string;
  mistake: Evidence;
}

/** The failure for a value that did not reach every node, with the place where it got stuck. */
export function lostValue(router: Router, loss: Loss): PropertyViolated {
  const { name, add, misses, others } = loss;
  const { miss, message, explanation, hint, mistake } = findCause(router, loss);
  const lacking = formatValue(misses.map(({ node }) => node.spec.name));
  const more =
    others === 0 ? '' : ` (${others} other ${others === 1 ? 'value is' : 'values are'} missing on some node, too)`;
  return new PropertyViolated(reachesAll, {
    message,
    expected: `every node has ${name}, which ${add.node.spec.name} got from a client at ${formatTime(add.callAt)}`,
    actual: `at ${formatTime(miss.callAt)} it is still missing on ${lacking}${more}\n${explanation}`,
    hint,
    evidence: inOrder([shown('before', add), mistake, shown('consequence', miss, `still lacks ${name}`)]),
  });
}

function findCause({ sent }: Router, { name, numbers, add, misses }: Loss): Cause {
  const origin = add.node.spec.name;
  const missOf = new Map(misses.map((miss) => [miss.node, miss]));
  const own = missOf.get(add.node);
  if (own !== undefined) {
    return {
      miss: own,
      message: `${origin} accepted ${name} from a client, but does not return it in a later read`,
      explanation: `${origin} itself lacks it`,
      hint: 'store a value before you acknowledge it, and never let a later message remove it',
      mistake: shown('mistake', add),
    };
  }
  const attempts = (sent ?? []).filter(
    (each) => each.event >= add.takenIn && missOf.has(each.to) && !missOf.has(each.node) && carries(each, numbers),
  );
  const last = attempts.at(-1);
  const miss = known(last === undefined ? misses[0] : missOf.get(last.to), 'read that lacks the value');
  const to = miss.node.spec.name;
  if (last === undefined) {
    return {
      miss,
      message: `a client sent ${name} to the cluster, but it never reached ${to}`,
      explanation:
        sent === undefined ? 'the nodes sent too many messages to trace it' : `no node ever sent it to ${to}`,
      hint: 'forward every new value, including those from other nodes, and do not let an unreachable node block the rest',
      mistake: shown('mistake', add),
    };
  }
  const [from, body, at] = [last.node.spec.name, formatBody(bodyOf(last)), formatTime(last.atMs)];
  if (!last.isLost) {
    return {
      miss,
      message: `${name} was sent to ${to}, but is missing when a client reads from ${to}`,
      explanation: `${from} sent it at ${at} as part of ${body}, and there was no partition`,
      hint: 'the handler for messages from other nodes must store every value that the node does not have yet',
      mistake: evidence('mistake', last, `sends ${body} to ${to}, which does not keep it`),
    };
  }
  const times = attempts.filter((each) => each.node === last.node && each.to === last.to).length;
  return {
    miss,
    message: `${name} was lost on its way to ${to}, and ${from} ${times === 1 ? 'sent it only once' : 'gave up'}`,
    explanation: `${from} sent it ${times === 1 ? '' : `${times} times, last `}at ${at} as part of ${body}, during a partition`,
    hint:
      times === 1
        ? 'a lost message causes no error at the sender: wait for a reply with a timeout, and resend until one arrives'
        : 'a partition can outlast any number of retries: resend until the receiver acknowledges the value',
    mistake: evidence('mistake', last, `sends ${body} to ${to}; it is lost, and never sent again`),
  };
}

function bodyOf({ line }: Sent): Body {
  return known(parseMessage(line), 'message that was sent').body;
}

/** Do the numbers follow each other in the message's content? Programs have messages of any form. */
function carries(sent: Sent, numbers: readonly unknown[]): boolean {
  const content = Object.entries(bodyOf(sent)).filter(([name]) => !ENVELOPE.includes(name));
  // The steps of a transaction stay apart.
  const found = JSON.stringify(content).match(/(?<![\w.-])\d+(?![\w.-])|null|"[rw]"/g) ?? [];
  return ` ${found.join(' ')} `.includes(` ${numbers.join(' ')} `);
}
