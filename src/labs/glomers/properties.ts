import type { Property } from '../../testkit/lab-test/failure.ts';

export const wellFormed: Property = {
  name: 'well-formed messages',
  kind: 'safety',
  statement: 'every line of standard output is a message, and a reply has exactly the fields of its type (Maelstrom)',
  hint: 'the reply is a copy of the request, and so has fields that a reply must not have; a field is missing or has another type',
};

export const answersRequests: Property = {
  name: 'requests are answered',
  kind: 'liveness',
  statement: 'nodes answer the requests of clients (Maelstrom, availability)',
  hint: 'the reply lacks the request’s msg_id as in_reply_to; the handler waits for a node that is partitioned away',
};

export const sameEcho: Property = {
  name: 'same echo',
  kind: 'safety',
  statement: 'a node replies to echo with the string that it received (Gossip Glomers, echo)',
  hint: 'the field echo of the request is not copied into the reply',
};

export const distinctIds: Property = {
  name: 'unique ids',
  kind: 'safety',
  statement: 'no id is generated twice, on one node or across nodes (Gossip Glomers, unique ids)',
  hint: 'an id lacks a part that differs between nodes, or one that differs between requests',
};

export const nothingInvented: Property = {
  name: 'nothing invented',
  kind: 'safety',
  statement: 'clients read only values that a client has sent',
  hint: 'a node converts a value, which changes it; in Go, make([]int, n) already holds n zeros before the first append',
};

export const reachesAll: Property = {
  name: 'eventual delivery',
  kind: 'liveness',
  statement: 'a value that one node has accepted reaches every node once the network works (Gossip Glomers)',
  hint: 'a new value is not forwarded; a lost message is not sent again until its receiver acknowledges it',
};

export const efficientBroadcast: Property = {
  name: 'efficient broadcast',
  kind: 'performance',
  statement: 'messages per operation and latencies stay below the targets (Gossip Glomers, efficient broadcast)',
  hint: 'values take too many hops from node to node; each value is sent in its own message instead of in a batch',
};

export const rightSum: Property = {
  name: 'counter converges',
  kind: 'safety',
  statement: 'in the end every node reads the sum of all additions (Gossip Glomers, counter)',
  hint: 'two nodes read and write a shared value without compare-and-swap; an addition that is retried is counted twice',
};

export const oneLog: Property = {
  name: 'one log for each key',
  kind: 'safety',
  statement: 'each message has a unique offset, and polls return messages in order and without gaps (Maelstrom)',
  hint: 'assigning an offset and storing its message are not atomic; a poll does not start at the requested offset',
};

export const isolated: Property = {
  name: 'isolation',
  kind: 'safety',
  statement: 'a transaction executes its operations in order, and satisfies the test’s consistency model (Adya 1999)',
  hint: 'a transaction’s operations are executed out of order; others see a write that the same transaction later overwrites',
};

export const linearizableKeys: Property = {
  name: 'linearizable keys',
  kind: 'safety',
  statement: 'every request takes effect atomically between its invocation and its reply (Herlihy & Wing 1990)',
  hint: 'a read is answered from a node’s local copy, which may be stale',
};
