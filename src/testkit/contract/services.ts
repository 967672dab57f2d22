import { type Clause, Contract, type Rule } from '../../base/contract.ts';
import { NETWORK } from './network.ts';

export const SERVICES: Contract = new Contract('services', 'All services', [NETWORK]);

SERVICES.input('one-operation', {
  sentence: 'a clerk gets one operation at a time, and never crashes',
  instructions: ['README.md#rules-for-all-services', 'The tests give each clerk one operation at a time'],
});

SERVICES.input('any-characters', {
  sentence: 'keys and values may contain any characters, and a value may be empty',
  instructions: ['README.md#rules-for-all-services', 'Every string is a valid key or value'],
  page: 'key/value labs: keys and values are strings',
});

/**
 * In Go, the empty string also stands for a field that was never set, and the course's pages and tests never use it as a
 * key. No other string is special there, so the input above covers all of them.
 */
export const anyString: Clause = SERVICES.input('any-string', {
  sentence: 'every string is a valid key, even the empty one',
  instructions: ['README.md#rules-for-all-services', 'Every string is a valid key or value'],
  weights: { pages: 'allowed' },
});

export const linearizability: Rule = SERVICES.rule('linearizability', {
  kind: 'safety',
  sentence: 'every operation takes effect atomically between its call and its return',
  instructions: ['README.md#rules-for-all-services', 'Operations must be _linearizable_'],
  paper: 'Herlihy & Wing 1990; lecture 7',
});

export const freshReads: Rule = SERVICES.rule('no-stale-reads', {
  kind: 'safety',
  sentence: 'a get sees every write that completed before it was called',
  instructions: ['README.md#rules-for-all-services', 'sees every write that returned before the read began'],
  paper: 'lecture 7, linearizability',
});

export const wholeValues: Rule = SERVICES.rule('whole-values', {
  kind: 'safety',
  sentence: 'a get returns exactly what the preceding puts and appends have written',
  course: 'the course’s tests compare each value that a get returns',
  instructions: ['README.md#rules-for-all-services', 'Operations must be _linearizable_'],
});

export const exactlyOnce: Rule = SERVICES.rule('exactly-once', {
  kind: 'safety',
  sentence: 'a put or append takes effect once, however often its request arrives',
  instructions: ['kvraft.md#rules', 'Every write takes effect exactly once.'],
  page: 'key/value lab',
  hint: 'a retry gets a new request number; duplicates are detected when a request arrives, but not when its entry is applied; the duplicate table is missing from the snapshot',
});

export const durableWrites: Rule = SERVICES.rule('acknowledged-writes-last', {
  kind: 'safety',
  sentence: 'a put or append that has returned is never lost, whichever servers fail',
  instructions: ['kvraft.md#rules', 'It then survives a crash of all servers.'],
  paper: 'Raft §8',
});

export const everyCallReturns: Rule = SERVICES.rule('every-call-returns', {
  kind: 'liveness',
  sentence: 'a clerk retries until it gets a reply, and then returns',
  instructions: ['README.md#rules-for-all-services', 'A clerk never gives up'],
  page: 'key/value server lab',
  hint: 'the clerk does not retry an RPC whose request or reply was lost; it retries forever after a definite answer; it pauses for too long between attempts',
});

export const serverHasTheData: Rule = SERVICES.rule('server-has-the-data', {
  name: 'the server has the data',
  kind: 'safety',
  sentence: 'every operation of a client goes to the server, which all clients share',
  instructions: ['kvsrv.md#rules', 'The clerk sends every operation to the server'],
  page: 'key/value server lab',
  hint: 'a clerk stores no keys or values: it sends each operation to the server by RPC, and a lock works through the clerk',
});
