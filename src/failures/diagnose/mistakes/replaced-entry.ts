import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import {
  type AnsweredCall,
  answeredCalls,
  commandOfEntry,
  groupOf,
  type RaftCall,
  raftCalls,
  termAt,
} from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { stateAt } from '../../record/saved-state.ts';
import type { KeyEvent } from '../key-event.ts';
import { firstOf, type MistakeDetector, mistake, restartOf, seen } from './detector.ts';

/** An entry that a server has applied. Its index is that of the messages, which also count entries without a command. */
interface Entry {
  index: number;
  term: number;
  node: number;
  event: number;
}

/**
 * Finds the step by which an entry was applied too early, or could be replaced afterwards. The logs are taken from the
 * messages, because a solution saves nothing before the part about persistence.
 */
export const replacedEntry: MistakeDetector = (run, { evidence }) => {
  const steps = evidence.flatMap(({ event }) => run.step(event) ?? []).filter(({ applies }) => applies !== undefined);
  const index = Number(/ at index (\d+)$/.exec(evidence.at(-1)?.text ?? '')?.[1]);
  const entries = steps.map((step) => entryIn(run, step, index));
  const [first] = entries;
  return (
    firstOf(entries, (entry) => entry && (uncommitted(run, entry) ?? withoutMajority(run, entry))) ??
    (first && steps.length > 1 ? (olderTerm(run, first) ?? lostByVoter(run, first)) : undefined)
  );
};

/** The entry that a step applies at an index, from the last call that carried its command. */
function entryIn(run: RecordedRun, { node, event, applies = [] }: RecordedStep, applied: number): Entry | undefined {
  const text = JSON.stringify(run.value(applies.find(({ index }) => index === applied)?.command));
  const isOwn = (call: RaftCall) =>
    call.from === node || (call.to === node && call.isAccepted !== false && (call.arrived ?? Number.NaN) <= event);
  const calls = raftCalls(run).filter((call) => call.lastIndex >= applied - 1 && call.sent <= event && isOwn(call));
  const carried = firstOf(calls.reverse(), (call) => {
    const isIt = (place: number) => JSON.stringify(commandOfEntry(call.entries[place])) === text;
    const expected = applied - call.index - 1;
    const place = isIt(expected) ? expected : call.entries.findIndex((_entry, at) => at >= expected - 1 && isIt(at));
    return place < 0 ? undefined : { index: call.index + place + 1, term: termAt(call, call.index + place + 1) };
  });
  const found =
    carried ??
    stateAt(run, node, event).log.find(({ index, command }) => index >= applied && JSON.stringify(command) === text);
  return found && { index: found.index, term: found.term, node, event };
}

/** A run may end before a leader that another one has just called can say that it follows. */
function leadsIn(run: RecordedRun, { node, event }: Entry): boolean {
  return run.statusAt(node, event).isLeader && !raftCalls(run).some(({ arrived }) => arrived === event);
}

/** The calls by which followers confirmed their logs up to an index at least. */
function confirmationsOf(run: RecordedRun, { index, node }: Entry): AnsweredCall[] {
  const group = groupOf(run, node);
  // What cannot be read may be a confirmation.
  return answeredCalls(run).filter(
    (call) => call.kind !== 'vote' && group.includes(call.to) && call.isAccepted !== false && !(call.lastIndex < index),
  );
}

/** A follower applies an entry that no leader has called committed. */
function uncommitted(run: RecordedRun, entry: Entry): KeyEvent[] | undefined {
  const { node, event, index, term } = entry;
  const vouches = (call: RaftCall) =>
    call.kind === 'append' &&
    call.to === node &&
    (call.arrived ?? Number.NaN) <= event &&
    call.isAccepted !== false &&
    !(Math.min(call.leaderCommit, call.lastIndex) < index);
  const isOwnCommit = confirmationsOf(run, entry).some(
    ({ from, replied }) => from === node && replied < event && restartOf(run, node, replied, event) === undefined,
  );
  if (leadsIn(run, entry) || isOwnCommit || raftCalls(run).some(vouches)) return undefined;
  return [
    mistake(
      run,
      event,
      `applies index ${index} (term ${term}), although no leader has told it that this entry is committed`,
      'follower-commit',
    ),
  ];
}

/** A leader applies an entry that too few servers have confirmed in its term. */
function withoutMajority(run: RecordedRun, entry: Entry): KeyEvent[] | undefined {
  const { node, event, index } = entry;
  const { term } = run.statusAt(node, event);
  if (!leadsIn(run, entry) || wasCommitted(run, entry)) return undefined;
  const heard = confirmationsOf(run, entry).filter(
    ({ from, returned = Number.NaN }) =>
      from === node && returned <= event && run.statusAt(node, returned).term === term,
  );
  const count = new Set([node, ...heard.filter((call) => call.term === term).map(({ to }) => to)]).size;
  const { length } = groupOf(run, node);
  if (count * 2 > length) return undefined;
  const late = heard.findLast((call) => call.term < term);
  if (late?.returned !== undefined) {
    return [
      mistake(
        run,
        late.returned,
        `counts a stale acknowledgment from term ${late.term} for index ${index} in term ${term}`,
        'late-reply',
      ),
    ];
  }
  return [
    mistake(
      run,
      event,
      `applies index ${index}, which it knows to be on only ${count} of ${length} servers`,
      'count-replicas',
    ),
  ];
}

/** Has a leader of an earlier term told the server that the index is committed? */
function wasCommitted(run: RecordedRun, { node, event, index }: Entry): boolean {
  return answeredCalls(run).some(
    ({ to, replied, isAccepted, leaderCommit, lastIndex }) =>
      to === node && replied < event && isAccepted && Math.min(leaderCommit, lastIndex) >= index,
  );
}

/** A leader applies an entry of an earlier term before a majority has one of its own. */
function olderTerm(run: RecordedRun, entry: Entry): KeyEvent[] | undefined {
  const { node, event, index } = entry;
  const { term } = run.statusAt(node, event);
  if (!leadsIn(run, entry) || !(entry.term < term) || wasCommitted(run, entry)) return undefined;
  const own = confirmationsOf(run, entry).filter(
    (call) => call.replied < event && termAt(call, call.lastIndex) === term,
  );
  if (new Set([node, ...own.map(({ to }) => to)]).size * 2 > groupOf(run, node).length) return undefined;
  return [
    mistake(
      run,
      event,
      `applies index ${index}, an entry from term ${entry.term}, as leader of term ${term}`,
      'own-term',
    ),
  ];
}

/** The entry was committed, so the first leader without it has the vote of a server that had it. */
function lostByVoter(run: RecordedRun, entry: Entry): KeyEvent[] | undefined {
  const { index, term } = entry;
  const committedIn = run.statusAt(entry.node, entry.event).term;
  const confirmed = confirmationsOf(run, entry).filter((call) => call.term === committedIn);
  const hadSince = (node: number) =>
    confirmed.findLast(({ to }) => to === node)?.replied ?? confirmed.findLast(({ from }) => from === node)?.sent;
  const votes = answeredCalls(run).filter((call) => {
    if (call.kind !== 'vote' || !call.isAccepted || call.term <= committedIn) return false;
    const elected = run.changesOf(call.from).find((status) => status.isLeader && status.term === call.term);
    return (call.logTerm - term || call.index - index) < 0 && (call.returned ?? Number.NaN) <= (elected?.at ?? 0);
  });
  const voters = votes.flatMap((vote) => [
    { vote, node: vote.from, event: vote.sent },
    { vote, node: vote.to, event: vote.replied },
  ]);
  return firstOf(voters, ({ vote, node, event }) => {
    const since = hadSince(node);
    if (since === undefined) return undefined;
    const { log, logName, snapshotIndex } = stateAt(run, node, event);
    const isSaved = snapshotIndex >= index || log.some((saved) => saved.term === term && saved.index >= index);
    const restart = restartOf(run, node, since, event);
    const cut = answeredCalls(run).find(
      (call) =>
        call.to === node &&
        call.kind === 'append' &&
        call.isAccepted &&
        call.lastIndex < index &&
        call.replied > since &&
        call.replied < event,
    );
    if (node === vote.to && (isSaved || (restart === undefined && cut === undefined && logName === undefined))) {
      const what = `votes for ${run.name(vote.from)}, whose log lacks index ${index} of term ${term}, which ${run.name(node)} has`;
      return [mistake(run, event, what, 'up-to-date')];
    }
    const had = seen(run, since, `has index ${index} of term ${term}`);
    if (isSaved) return undefined;
    if (cut === undefined)
      return restart === undefined
        ? undefined
        : [had, mistake(run, restart, `restarts without index ${index}`, 'persist')];
    if (restart !== undefined) return undefined;
    return [
      had,
      mistake(
        run,
        cut.replied,
        `accepts an AppendEntries that ends at index ${cut.lastIndex}, and no longer has index ${index} after that`,
        'truncate-on-conflict',
      ),
    ];
  });
}
