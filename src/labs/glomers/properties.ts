import type { Property } from '../lab-test/failure.ts';

export const wellFormed: Property = {
  name: 'well-formed messages',
  kind: 'safety',
  statement: 'every line of standard output is a message, and a reply has exactly the fields of its type (Maelstrom)',
  hint: 'build a new body for each reply: a copy of the request has fields that the reply must not have',
};

export const answersRequests: Property = {
  name: 'requests are answered',
  kind: 'liveness',
  statement: 'nodes answer the requests of clients (Maelstrom, availability)',
  hint: 'reply to the sender with its msg_id as in_reply_to, and do not wait for a node that may be partitioned away',
};

export const sameEcho: Property = {
  name: 'same echo',
  kind: 'safety',
  statement: 'a node replies to echo with the string that it received (Gossip Glomers, echo)',
  hint: 'copy the field echo of the request into the reply',
};

export const distinctIds: Property = {
  name: 'unique ids',
  kind: 'safety',
  statement: 'no id is generated twice, on one node or across nodes (Gossip Glomers, unique ids)',
  hint: 'build an id from one part that differs between nodes and one that differs between requests',
};

export const nothingInvented: Property = {
  name: 'nothing invented',
  kind: 'safety',
  statement: 'clients read only values that a client has sent',
  hint: 'keep values as they arrive; in Go, make([]int, n) already holds n zeros before the first append',
};

export const reachesAll: Property = {
  name: 'eventual delivery',
  kind: 'liveness',
  statement: 'a value that one node has accepted reaches every node once the network works (Gossip Glomers)',
  hint: 'forward every new value, and resend it until the receiver acknowledges it',
};

export const efficientBroadcast: Property = {
  name: 'efficient broadcast',
  kind: 'performance',
  statement: 'messages per operation and latencies stay below the targets (Gossip Glomers, efficient broadcast)',
  hint: 'use a topology with few hops, and send several values in one message',
};

export const rightSum: Property = {
  name: 'counter converges',
  kind: 'safety',
  statement: 'in the end every node reads the sum of all additions (Gossip Glomers, counter)',
  hint: 'count every addition once: change a shared value by compare-and-swap, or keep one count for each node',
};

export const oneLog: Property = {
  name: 'one log for each key',
  kind: 'safety',
  statement: 'each message has a unique offset, and polls return messages in order and without gaps (Maelstrom)',
  hint: 'assign an offset and store its message atomically, and start a poll at the requested offset',
};

export const isolated: Property = {
  name: 'isolation',
  kind: 'safety',
  statement: 'a transaction executes its operations in order, and satisfies the test’s consistency model (Adya 1999)',
  hint: 'execute a transaction’s operations in order, and expose only its last write of each key to others',
};

export const linearizableKeys: Property = {
  name: 'linearizable keys',
  kind: 'safety',
  statement: 'every request takes effect atomically between its invocation and its reply (Herlihy & Wing 1990)',
  hint: 'a node’s local copy may be stale: order reads in the same way as writes',
};
