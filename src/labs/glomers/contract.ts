import { Contract, type Rule } from '../../base/contract.ts';
import { ALL_LABS } from '../../testkit/contract/all-labs.ts';

export const GLOMERS: Contract = new Contract('glomers', 'Gossip Glomers', [ALL_LABS]);

GLOMERS.fault('partitions', {
  sentence: 'messages between nodes are delayed, and the network is partitioned where a challenge says so',
  page: 'Gossip Glomers',
});

export const wellFormed: Rule = GLOMERS.rule('well-formed-messages', {
  name: 'well-formed messages',
  kind: 'safety',
  sentence: 'every line of standard output is a message, and a reply has exactly the fields of its type',
  page: 'Maelstrom',
  hint: 'the reply is a copy of the request, and so has fields that a reply must not have; a field is missing or has another type',
});

export const answersRequests: Rule = GLOMERS.rule('requests-are-answered', {
  kind: 'liveness',
  sentence: 'nodes answer the requests of clients',
  page: 'Maelstrom, availability',
  hint: 'the reply lacks the request’s msg_id as in_reply_to; the handler waits for a node that is partitioned away',
});

export const sameEcho: Rule = GLOMERS.rule('same-echo', {
  kind: 'safety',
  sentence: 'a node replies to echo with the string that it received',
  page: 'Gossip Glomers, echo',
  hint: 'the field echo of the request is not copied into the reply',
});

export const distinctIds: Rule = GLOMERS.rule('unique-ids', {
  kind: 'safety',
  sentence: 'no id is generated twice, on one node or across nodes',
  page: 'Gossip Glomers, unique ids',
  hint: 'an id lacks a part that differs between nodes, or one that differs between requests',
});

export const nothingInvented: Rule = GLOMERS.rule('nothing-invented', {
  kind: 'safety',
  sentence: 'clients read only values that a client has sent',
  course: 'Maelstrom’s checkers reject a value that nobody has sent',
  hint: 'a node converts a value, which changes it; in Go, make([]int, n) already holds n zeros before the first append',
});

export const reachesAll: Rule = GLOMERS.rule('eventual-delivery', {
  kind: 'liveness',
  sentence: 'a value that one node has accepted reaches every node once the network works',
  page: 'Gossip Glomers',
  hint: 'a new value is not forwarded; a lost message is not sent again until its receiver acknowledges it',
});

export const efficientBroadcast: Rule = GLOMERS.rule('efficient-broadcast', {
  kind: 'performance',
  sentence: 'messages per operation and latencies stay below the targets',
  page: 'Gossip Glomers, efficient broadcast',
  hint: 'values take too many hops from node to node; each value is sent in its own message instead of in a batch',
});

export const rightSum: Rule = GLOMERS.rule('counter-converges', {
  kind: 'safety',
  sentence: 'in the end every node reads the sum of all additions',
  page: 'Gossip Glomers, counter',
  hint: 'two nodes read and write a shared value without compare-and-swap; an addition that is retried is counted twice',
});

export const oneLog: Rule = GLOMERS.rule('one-log-for-each-key', {
  kind: 'safety',
  sentence: 'each message has a unique offset, and polls return messages in order and without gaps',
  page: 'Maelstrom',
  hint: 'assigning an offset and storing its message are not atomic; a poll does not start at the requested offset',
});

export const isolated: Rule = GLOMERS.rule('isolation', {
  kind: 'safety',
  sentence: 'a transaction executes its operations in order, and satisfies the test’s consistency model',
  paper: 'Adya 1999',
  hint: 'a transaction’s operations are executed out of order; others see a write that the same transaction later overwrites',
});

export const linearizableKeys: Rule = GLOMERS.rule('linearizable-keys', {
  kind: 'safety',
  sentence: 'every request takes effect atomically between its invocation and its reply',
  paper: 'Herlihy & Wing 1990',
  hint: 'a read is answered from a node’s local copy, which may be stale',
});
