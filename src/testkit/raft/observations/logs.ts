import { showNumber } from '../../../base/show-number.ts';

// What Raft's servers apply, and at which indices.

import { isResult } from '../../lab-test/observations/calls.ts';
import { kind, type NodeName, seconds } from '../../lab-test/observations/kind.ts';
import { callsOf, endedCalls, isSameText, stepsOf } from '../../lab-test/observations/queries.ts';
import type { RecordedRun } from '../../lab-test/observed-run/recorded-run.ts';
import { isShown } from './elections.ts';
import {
  answersOf,
  deliveredIn,
  hasUnseenStart,
  isCutOff,
  lastIndexIn,
  mayHaveReached,
  sinceBoot,
} from './raft-queries.ts';

/** The command is JSON, which may be cut. */
type Entry = { index: number; command: string };

type Applied = Entry & { node: NodeName };

function hasApplied({ node, index, command }: Applied, run: RecordedRun): boolean {
  const isIt = (each: { index: number; command: number }) =>
    each.index === index && isSameText(run.record.texts[each.command] ?? '', command);
  return stepsOf(run, node).some(({ applies }) => applies?.some(isIt));
}

/** Where the test is the service, it also reads the commands in a snapshot. */
function mayHold(applied: Applied, run: RecordedRun): boolean {
  const installs = stepsOf(run, applied.node).flatMap((step) => step.installs ?? []);
  return (
    hasApplied(applied, run) ||
    installs.some(({ index }) => index >= applied.index) ||
    hasUnseenStart(run, applied.node)
  );
}

/** The calls of `start` in which a server has accepted a command. */
function acceptances(run: RecordedRun, command?: string) {
  const isOfCommand = (args: string) => command === undefined || isSameText(args.replace(/^\[|\]$/g, ''), command);
  return answersOf(run, 'start').filter(({ isLeader, args }) => isLeader === true && isOfCommand(args));
}

/** The servers to which messages can have carried a command that was submitted once, by the time of its first apply. */
function reachOf({ command, index }: Entry, run: RecordedRun): NodeName[] {
  const { steps, texts } = run.record;
  const knowing = new Set<number>();
  const carriers = { rpc: new Set<number>(), reply: new Set<number>() };
  for (const step of steps) {
    const { node, told, call, message = -1 } = step;
    if (step.applies?.some((each) => each.index === index)) break;
    const isGiven = call?.method === 'start' && isSameText((texts[call.args] ?? '').slice(1, -1), command);
    const isTold =
      (told === 'rpc' && carriers.rpc.has(message)) ||
      (told === 'reply' && carriers.reply.has(message) && run.messageOf(step)?.returned === step.event);
    if (isGiven || isTold) knowing.add(node);
    if (!knowing.has(node)) continue;
    for (const place of step.sends ?? []) carriers.rpc.add(place);
    for (const place of step.replies ?? []) carriers.reply.add(place);
  }
  return [...knowing].map((id) => run.name(id));
}

function whatIsWrong(index: number, last: number, isRepeat: boolean): string {
  if (index === 0) return 'applied index 0, but the first entry is at index 1';
  if (isRepeat) return `applied index ${index} a second time`;
  if (index <= last) return `applied index ${index} after it had got to index ${last}`;
  return `skipped ${index === last + 2 ? `index ${index - 1}` : `indices ${last + 1} to ${index - 1}`}`;
}

export const LOGS = {
  /** `last`: the index that it had got to, or several if its snapshot may end at any of them. */
  'applied-out-of-order': kind<Applied & { last: readonly number[]; isRepeat: boolean }>({
    words: ({ node, index, command, last, isRepeat }) => ({
      message: `${node} did not apply the log in order: it ${whatIsWrong(index, Math.max(...last), isRepeat)}`,
      expected: `${node} applies index ${last.map((each) => each + 1).join(' or ')} next`,
      actual: `${node} applied ${command} at index ${index}`,
      hint:
        index === 2 && Math.max(...last) === 0
          ? 'the first command has index 1, also when a new leader has appended an entry of its own (a no-op) before it'
          : undefined,
    }),
    holdsIn: (seen, run) => {
      const { node, index, last, isRepeat } = seen;
      const delivered = deliveredIn(sinceBoot(run, node));
      const reached = Math.max(...last);
      const isPlaced =
        hasUnseenStart(run, node) ||
        ((reached === 0 || delivered.includes(reached)) && !delivered.some((each) => each > reached && each < index));
      return (
        hasApplied(seen, run) &&
        deliveredIn(stepsOf(run, node).slice(-1)).includes(index) &&
        isPlaced &&
        !last.includes(index - 1) &&
        (!isRepeat || delivered.filter((each) => each === index).length > 1)
      );
    },
  }),

  /** `skip`: a server had passed over the index, and the next one that it applied. */
  'applied-after-skip': kind<Applied & { skip: { node: NodeName; next: number } }>({
    words: ({ node, index, command, skip }) => ({
      message: `${skip.node} did not apply the log in order: it skipped index ${index}`,
      expected: `${skip.node} applies index ${index} before index ${skip.next}`,
      actual: `${skip.node} applied index ${skip.next}, and later ${node === skip.node ? 'it' : node} applied ${command} at index ${index}`,
    }),
    holdsIn: (seen, run) => {
      const { index, skip } = seen;
      const delivered = deliveredIn(stepsOf(run, skip.node));
      const isSkip = (each: number, at: number) => each === skip.next && delivered[at - 1] !== skip.next - 1;
      return hasApplied(seen, run) && index < skip.next && delivered.some(isSkip);
    },
  }),

  'older-snapshot': kind<{ node: NodeName; index: number; reached: number }>({
    words: ({ node, index, reached }) => ({
      message: `${node} went back to an older snapshot`,
      expected: `no snapshot older than index ${reached}, which ${node} has applied`,
      actual: `${node} delivered a snapshot that ends at index ${index}`,
      usualCauses:
        'an InstallSnapshot is accepted although it does not go beyond what the server has applied (Raft §7); a snapshot is delivered after later entries, or one that the service made itself is handed back to it',
    }),
    holdsIn: ({ node, index, reached }, run) =>
      index < reached &&
      mayHaveReached(run, node, reached) &&
      (stepsOf(run, node).at(-1)?.installs ?? []).some((each) => each.index === index),
  }),

  /** Either the `data` are none of the service's, or the snapshot was delivered with another index than it was `taken` at. */
  'wrong-snapshot': kind<{ node: NodeName } & ({ data: string } | { index: number; taken: number })>({
    words: (seen) =>
      'data' in seen
        ? {
            message: `${seen.node} has a snapshot that the service did not create`,
            expected: 'exactly the data that the service passed to snapshot()',
            actual: JSON.stringify(seen.data),
            usualCauses:
              'the snapshot is not saved together with the trimmed log; a later save of the state replaces it with an empty one; InstallSnapshot or the message to the service does not carry its data',
          }
        : {
            message: `${seen.node} delivered a snapshot with the wrong index`,
            expected: `snapshotIndex ${seen.taken}, the index at which the snapshot was taken`,
            actual: `snapshotIndex ${seen.index}`,
          },
    holdsIn: (seen, run) => {
      const { texts } = run.record;
      const steps = stepsOf(run, seen.node);
      const installs = steps.flatMap((step) => step.installs ?? []);
      const made = new Set(callsOf(run).flatMap(({ method, args }) => (method === 'snapshot' ? args : [])));
      if (!('data' in seen)) {
        const isMadeAtIndex = (text = '') => made.has(JSON.stringify([seen.index, text]));
        return installs.some(({ index, snapshot }) => index === seen.index && !isMadeAtIndex(texts[snapshot]));
      }
      const data = new Set([...made].map((args) => args.slice(args.indexOf(',') + 1, -1)));
      return [...installs, ...steps.flatMap((step) => step.persists ?? [])].some(({ snapshot = -1 }) => {
        const text = texts[snapshot];
        return text !== undefined && isSameText(text, seen.data) && !data.has(JSON.stringify(text));
      });
    },
  }),

  'applied-differently': kind<{
    index: number;
    first: Omit<Applied, 'index'>;
    firstAtMs: number;
    second: Omit<Applied, 'index'>;
  }>({
    words: ({ index, first, firstAtMs, second }) => {
      // It may well be the same entry, whose command was lost in a message or on a disk.
      const lacking = [first, second].find(({ command }) => command === 'null')?.node;
      return {
        message: `servers disagree about index ${index}: ${lacking ? `${lacking} applied no command there` : 'different commands were applied there'}`,
        expected: `${second.node} applies ${first.command} at index ${index}, as ${first.node} did at ${firstAtMs.toFixed(1)} ms`,
        actual: `${second.node} applied ${second.command} at index ${index}`,
      };
    },
    holdsIn: ({ index, first, second }, run) =>
      (first.command !== second.command || first.command.endsWith('…')) &&
      [first, second].every((each) => mayHold({ ...each, index }, run)),
  }),

  /** `despite` may list all the servers that can have the entry, in a group of `size`. */
  'applied-too-early': kind<Applied & { size: number; despite?: 'cut off' | 'not accepted' | NodeName[] | undefined }>({
    words: ({ node, index, command, size, despite }) => {
      const expected = `no server applies index ${index} before more than half of the ${size} servers have the entry`;
      const actual = `${node} applied ${command} at that index`;
      if (Array.isArray(despite)) {
        return {
          message: `${node} applied index ${index}, which cannot have reached a majority`,
          expected,
          actual: `since start() was called, messages can have carried it only to ${despite.join(', ')}`,
        };
      }
      const messages = {
        'cut off': `the log entry at index ${index} was committed by ${node}, which is cut off from the majority`,
        'not accepted': `the log entry at index ${index} was committed, although start() has not returned that index`,
      };
      return {
        message: despite ? messages[despite] : `the log entry at index ${index} was committed too early`,
        expected,
        actual,
      };
    },
    holdsIn: (seen, run) => {
      const { despite } = seen;
      if (!mayHold(seen, run)) return false;
      if (despite === 'cut off') return isCutOff(run, seen.node);
      if (despite === 'not accepted') return acceptances(run).every(({ index }) => index !== seen.index);
      return (
        !despite || (2 * despite.length <= seen.size && reachOf(seen, run).every((name) => despite.includes(name)))
      );
    },
  }),

  /** `ahead` has applied the index. `reached` is absent if nobody can tell how far the server has got. */
  'server-behind': kind<{
    node: NodeName;
    index: number;
    ahead: NodeName | undefined;
    reached: number | undefined;
    withinMs: number | undefined;
    /** Present if the wait has ended because the server has received so many requests. */
    requests?: number;
  }>({
    words: ({ node, index, ahead, reached, withinMs, requests }) => ({
      message: `${node} does not catch up with the committed log entries`,
      expected: `${node} applies up to index ${index}${ahead ? `, as ${ahead} has` : ''}${withinMs === undefined ? '' : `, within ${seconds(withinMs)}`}`,
      actual: `${node} has ${reached === undefined ? `not applied index ${index}` : `applied up to index ${reached}`}${requests === undefined ? '' : `, after receiving ${showNumber(requests)} requests`}`,
    }),
    holdsIn: ({ node, index, ahead, reached }, run) => {
      const delivered = deliveredIn(sinceBoot(run, node));
      return (
        (ahead === undefined || mayHaveReached(run, ahead, index)) &&
        delivered.every((each) => each < index) &&
        (reached === undefined || reached === 0 || delivered.includes(reached) || hasUnseenStart(run, node))
      );
    },
  }),

  /**
   * `index` is the last one at which a leader has accepted the command since the event `since`, if any has. `count` of the servers
   * `among` have applied that index, unless it holds another command, which is `found`.
   */
  'no-agreement': kind<{
    command?: string;
    since: number;
    index: number | undefined;
    among: NodeName[];
    wanted: number;
    count: number;
    found?: string | undefined;
    withinMs: number;
  }>({
    words: ({ command, index, wanted, count, found, withinMs }) => {
      const applied =
        found === undefined
          ? `${count} ${count === 1 ? 'has' : 'have'} applied index ${index}`
          : `index ${index} holds ${found}`;
      return {
        message: `the servers failed to reach agreement on ${command ?? `index ${index}`}`,
        expected: `${wanted === 1 ? 'a server applies' : `${wanted} servers apply`} it in ${seconds(withinMs)}`,
        actual: index === undefined ? 'no leader accepted it' : applied,
      };
    },
    holdsIn: ({ command, since, index, among, count, found }, run) => {
      const accepted = acceptances(run, command).filter(({ called }) => called.event > since);
      if (index === undefined) return accepted.length === 0;
      if (command !== undefined && !accepted.some((each) => each.index === index)) return false;
      if (found !== undefined)
        return run.record.nodes.some(({ name }) => mayHold({ node: name, index, command: found }, run));
      // A snapshot replaces all that the service had.
      const has = (node: NodeName) => {
        const steps = sinceBoot(run, node);
        const after = steps.slice(steps.findLastIndex(({ installs }) => installs) + 1);
        return deliveredIn(after).includes(index);
      };
      return among.filter(has).length <= count;
    },
  }),

  /** `node` has accepted a command at the index, and `reached` is the last index that any server has applied. */
  'not-committed': kind<{ node: NodeName; term: number; index: number; reached: number; withinMs: number }>({
    words: ({ node, term, index, reached, withinMs }) => ({
      message: `${node} does not commit a command that it has accepted`,
      expected: `a leader that stays commits index ${index} within ${seconds(withinMs)}, even if no new command arrives`,
      actual: `${node} still leads term ${term}, and no server has applied more than index ${reached}`,
      hint: 'a leader sends entries again until the followers have them, also after a call has failed (Raft §5.3)',
    }),
    holdsIn: ({ node, term, index, reached }, run) =>
      isShown({ node, term, isLeader: true }, run) &&
      answersOf(run, 'start', node).some((each) => each.index === index) &&
      run.record.steps.every(({ applies = [] }) => lastIndexIn(applies) <= reached),
  }),

  'misplaced-command': kind<Applied & { promised: number }>({
    words: ({ node, index, command, promised }) => ({
      message: 'a command was applied at another index than start() had returned for it',
      expected: `${command} is applied at index ${promised}, for which a leader has accepted it, or never`,
      actual: `${node} applied it at index ${index}`,
      hint: 'start() returns the index of the new entry, and the ApplyMsg of that entry carries the same index',
    }),
    holdsIn: (seen, run) =>
      seen.index !== seen.promised &&
      mayHold(seen, run) &&
      acceptances(run, seen.command).some(({ index }) => index === seen.promised),
  }),

  /** `wanted` is the index that was due, or with `orLater` the least one. */
  'wrong-index': kind<{ index: number; wanted: number; orLater?: true }>({
    words: ({ index, wanted, orLater }) =>
      orLater
        ? {
            message: `a new command got index ${index}, which was already used`,
            expected: `an index after ${wanted - 1}`,
            actual: `start() returned index ${index}`,
          }
        : {
            message: `a command was committed at log index ${index} instead of ${wanted}`,
            expected: `index ${wanted}: the log may hold only client commands`,
            actual: `index ${index}`,
            usualCauses:
              'a new leader appends a no-op entry, which the course’s tests do not allow; the first index is not 1',
          },
    holdsIn: ({ index, wanted, orLater }, run) => {
      const accepted = acceptances(run).filter((each) => each.index === index);
      const isApplied = (before: number) =>
        deliveredIn(run.record.steps.filter(({ event }) => event < before)).some((each) => each >= index);
      const last = accepted.at(-1);
      if (last === undefined) return false;
      return orLater ? accepted.length > 1 || isApplied(last.called.event) : index !== wanted && isApplied(Infinity);
    },
  }),

  /** `result` is JSON. Without an index that was `wanted`, the server has accepted the command, but names no valid one. */
  'wrong-start': kind<{ node: NodeName; result: string; wanted?: number }>({
    words: ({ node, result, wanted }) =>
      wanted === undefined
        ? {
            message: `${node} accepted a command without returning a valid index and term`,
            expected: 'isLeader false, or the index and the term of the new entry',
            actual: `start() returned ${result}`,
            hint: 'start() returns isLeader true only on a leader, which appends the command and returns the new entry’s index and term',
          }
        : {
            message: `${node}, expected to be leader, refused a command or gave it the wrong log index`,
            expected: `start() on the leader returns index ${wanted} and isLeader true`,
            actual: `start() returned ${result}`,
          },
    holdsIn: ({ node, result }, run) => endedCalls(run, 'start', node).some((call) => isResult(result, call.result)),
  }),
};
