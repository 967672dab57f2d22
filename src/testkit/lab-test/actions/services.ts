// What the servers and clerks of a service do.

import { showNumber } from '../../../base/show-number.ts';
import type { NodeName } from '../observations/kind.ts';

/** The parts of an operation in which nothing is on its way. */
const STAGES = {
  request: { does: 'sends its next request to the leader', after: 'its last reply' },
  send: { does: 'sends the entry', after: 'the request' },
  apply: { does: 'applies the entry', after: 'a follower’s acknowledgment' },
  reply: { does: 'replies', after: 'it has applied the entry' },
};

/** The last value of a replica's counter, and the number of increments in its log. */
export type Counter = { count: number; due: number };

function showCounter({ count, due }: Counter): string {
  return `its replicated counter ends at ${count} instead of ${due}`;
}

export type SeenPace = { operations: number; averageMs: number };

export function showPace({ operations, averageMs }: SeenPace): string {
  return `${operations} operations, which took ${averageMs.toFixed(1)} ms each`;
}

export const SERVICE_ACTIONS = {
  'publishes-early': ({ num, group, part, shard }: { num: number; group: string; part: string; shard: number }) =>
    `stores configuration ${num}, although group ${group} has not confirmed the ${part}Shard of shard ${shard}`,
  'gives-up-request': ({ request }: { request: string }) => `gives up ${request}, and goes on`,
  'moves-unplanned': ({ request, num }: { request: string; num: number }) =>
    `sends ${request}, although configuration ${num} is stored nowhere`,
  'acts-late': ({ stage, ms }: { stage: keyof typeof STAGES; ms: number }) =>
    `${STAGES[stage].does} only ${showNumber(ms, 0)} ms after ${STAGES[stage].after}`,
  'appends-request': () => 'appends the request to its log',
  'answers-request': ({ request }: { request: string }) => `answers ${request}`,
  'denies-retried-put': () => 'returns ErrVersion from a retry, although an earlier attempt has reached a server',
  'gets-put': ({ value }: { value: string }) => `gets the put of ${value}`,
  'grows-table': ({ variable, elements, bytes }: { variable: string; elements: number; bytes: number }) =>
    `writes to ${variable}, which has ${showNumber(elements)} ${elements === 1 ? 'element' : 'elements'} and about ${showNumber(Math.ceil(bytes / 1_000))} kB at the end`,
  miscounts: ({ applied, count, due }: { applied: number; count: number; due: number }) =>
    `has applied up to index ${applied}, and its replicated counter is ${count} instead of ${due}`,
  'restores-wrong-counter': ({ isRestart, counter }: { isRestart: boolean; counter: Counter }) =>
    `${isRestart ? 'restarts from' : 'installs'} a snapshot; ${showCounter(counter)}`,
  'sets-counter-back': ({ index, applied, counter }: { index: number; applied: number; counter: Counter }) =>
    `installs a snapshot up to index ${index}, although it has applied index ${applied}; ${showCounter(counter)}`,
  'restarts-with-wrong-counter': ({ counter }: { counter: Counter }) => `restarts; ${showCounter(counter)}`,
  'makes-config': ({ num }: { num: number }) => `makes configuration ${num}`,
  'has-config': ({ num }: { num: number }) => `has configuration ${num}`,
  'changes-config': ({ num, change }: { num: number; change: string | undefined }) =>
    `changes the existing configuration ${num}${change === undefined ? '' : `: ${change}`}`,
  'makes-other-config': ({ num, other }: { num: number; other: NodeName }) =>
    `makes another configuration ${num} than ${other} has made`,
  'restores-other-config': ({ num }: { num: number }) => `restores another configuration ${num}`,
  'stores-value': ({ value, client }: { value: string; client: NodeName }) => `stores ${value} for ${client}`,
  'overwrites-holder': ({ holder }: { holder: NodeName }) => `overwrites the id of ${holder}, which holds the lock`,
  'assumes-lock': ({ error }: { error: string }) =>
    `assumes that it holds the lock, although none of its puts took effect: the last one got ${error}`,
  'mistakes-holder': ({ holder }: { holder: NodeName }) => `reads the id of ${holder}, and mistakes it for its own`,
  'misses-own-put': ({ call }: { call: string }) =>
    `does not notice that its own put took effect, and never returns from ${call}`,
  'stores-unanswered': ({ value, client }: { value: string; client: NodeName }) =>
    `stores ${value} for ${client}, and the reply is lost`,
  'holds-key': ({ key, call }: { key: string; call: string }) => `has written the key ${key} for ${call}`,
  'waits-for-same-key': ({ key, call }: { key: string; call: string }) => `waits for the same key ${key} in ${call}`,
  'renumbers-retry': ({ method, id, before }: { method: string; id: string; before: string | undefined }) =>
    `retries its ${method} with ${id} instead of ${before}`,
  'sends-numbered': ({ method, ids }: { method: string; ids: string }) => `sends its ${method} with ${ids}`,
  'answers-unconfirmed': ({ client, confirmed, size }: { client: NodeName; confirmed: number; size: number }) =>
    `answers ${client}, although only ${confirmed} of ${size} servers have confirmed it as leader since the request arrived`,
  'answers-with-value': ({ op, client, value }: { op: string; client: NodeName; value: string }) =>
    `answers the ${op} of ${client} with ${value}`,
  acquires: ({ lock }: { lock: string }) => `acquires ${lock}`,
  'acquires-too': ({ lock }: { lock: string }) => `acquires ${lock}, too`,
  'awaits-request': () => 'is about to get a request, which has not returned',
  'answers-with-config': ({ client, num }: { client: NodeName; num: number }) =>
    `answers ${client} with configuration ${num}`,
  'gets-config': ({ config }: { config: string }) => `gets ${config}`,
  'learns-of-write': ({ call }: { call: string }) => `is told that its ${call} is done`,
  'answers-call': ({ client, call, applied }: { client: NodeName; call: string; applied: number | undefined }) =>
    `answers ${client}’s ${call}${applied === undefined ? '' : `, having applied up to index ${applied}`}`,
  'receives-command-again': ({ command, index }: { command: string; index: number }) =>
    `receives ${command} again, at index ${index}`,
  'returns-without-rpc': ({ method }: { method: string }) => `returns from ${method}, and has sent no RPC`,
  'is-slow': (pace: SeenPace) => `has made ${showPace(pace)}`,
  'returns-unanswered': ({ call }: { call: string }) =>
    `returns from ${call}, although it has got no reply that says the write is done`,
  'acknowledges-other-entry': ({ call, index, other }: { call: string; index: number; other: string | undefined }) =>
    `acknowledges ${call}, whose entry was never committed: index ${index} went to another command${other ? `, ${other}` : ''}`,
  'acknowledges-early': ({ call, index }: { call: string; index: number | undefined }) =>
    `acknowledges ${call}, although no server has applied ${index === undefined ? 'it' : `its entry, for which it got index ${index}`}`,
  'acknowledges-unlogged': ({ call, start }: { call: string; start: string }) =>
    `acknowledges ${call} without calling ${start}(), although no server has applied that write`,
  'skips-write': ({ call, index }: { call: string; index: number }) =>
    `applies ${call} at index ${index} without changing the key, and the write is acknowledged`,
  'reuses-ids': ({ call, ids, earlier }: { call: string; ids: string; earlier: string }) =>
    `sends ${call} with ${ids}, like ${earlier}; the write is acknowledged, but not executed`,
  'executes-after-handover': (seen: { call: string; receiver: string | undefined; rpc: string | undefined }) =>
    `executes ${seen.call} after its group has ${seen.rpc ? `sent the key away with ${seen.rpc}` : 'put the key aside for its next owner'}${seen.receiver ? `; ${seen.receiver} gets the value without this write` : ''}`,
  'executes-before-arrival': ({ call }: { call: string }) =>
    `executes ${call} before the key has arrived from its former group, whose value then replaces this write`,
  'executes-after-move': ({ call, group }: { call: string; group: string }) =>
    `executes ${call} again, although ${group} had executed it before the key moved`,
  'executes-again': ({ call, indices }: { call: string; indices: readonly number[] | undefined }) =>
    `executes ${call} a second time${indices ? `: it is in the log at index ${indices.join(' and at index ')}` : ''}`,
  'restores-other-state': ({ isRestart, difference }: { isRestart: boolean; difference: string }) =>
    `${isRestart ? 'restarts' : 'gets a snapshot'}, and then differs from its group: ${difference}`,
  'returns-maybe': () => 'returns ErrMaybe from put',
  'returns-uncommitted': ({ method }: { method: string }) =>
    `returns from ${method}, although no new entry has been applied since the call`,
};
