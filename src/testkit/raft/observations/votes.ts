// What Raft's servers ask of each other and reply: votes, and the requests of leaders.

import { kind, type NodeName } from '../../lab-test/observations/kind.ts';
import { idsOf, stepsOf } from '../../lab-test/observations/queries.ts';
import type { RecordedRun } from '../../lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../lab-test/observed-run/run-record.ts';
import { deliveredIn, electionOf, fieldsIn, mayHaveReached, mayMention, rolesOf, sinceBoot } from './raft-queries.ts';

/** The messages that a node has sent, or has replied to, in an event. */
function messagesAt(run: RecordedRun, node: NodeName, event: number, effect: 'sends' | 'replies'): RecordedMessage[] {
  const step = run.step(event);
  const places = step !== undefined && run.name(step.node) === node ? step[effect] : undefined;
  return (places ?? []).flatMap((place) => run.record.messages[place] ?? []);
}

/** The requests that a node may have granted in an event. Only a refusal in the words of Figure 2 is known to be one. */
function grantsAt(run: RecordedRun, node: NodeName, event: number): RecordedMessage[] {
  return messagesAt(run, node, event, 'replies').filter(({ value }) => {
    const { voteGranted, success } = fieldsIn(run, value);
    return voteGranted !== false && success !== false;
  });
}

/** A vote in the words of Figure 2, and no others, which might make it a pre-vote. */
function isPlainVote(run: RecordedRun, { method, args, value }: RecordedMessage, term: number): boolean {
  if (!/(^|\.)RequestVote$/.test(method)) return false;
  const request = fieldsIn(run, args);
  const isPlain = Object.keys(request).sort().join() === 'candidateId,lastLogIndex,lastLogTerm,term';
  return isPlain && request.term === term && fieldsIn(run, value).voteGranted === true;
}

type Vote = { candidateId: number; event: number };

export const VOTES = {
  /** Its own vote is one of them. `isExact` is false if a reply that counts may have been no vote. */
  'too-few-votes': kind<{ node: NodeName; term: number; size: number; voters: NodeName[]; isExact: boolean }>({
    words: ({ node, term, size, voters, isExact }) => {
      const expected = `votes from a majority of the servers, all cast in term ${term}`;
      const leads = `${node} became leader of term ${term}`;
      // A server that only stays leader has not even voted for itself.
      if (voters.length === 0)
        return {
          message: `${leads} without being elected`,
          expected,
          actual: 'no other server voted for it in that term',
        };
      return {
        message: `${leads} with ${isExact ? '' : 'at most '}${voters.length + 1} of ${size} votes`,
        expected,
        actual: `only ${[...voters, `${node} itself`].join(' and ')} ${isExact ? 'voted' : 'can have voted'} for ${node} in that term`,
      };
    },
    holdsIn: ({ node, term, size, voters, isExact }, run) => {
      const ids = idsOf(run, node);
      const votes = run.record.messages.filter((each) => ids.includes(each.from) && isPlainVote(run, each, term));
      const granted = new Set(votes.map(({ to }) => run.name(to)));
      return (
        electionOf(run, node, term) !== undefined &&
        2 * (voters.length + 1) <= size &&
        [...granted].every((name) => name === node || voters.includes(name)) &&
        (!isExact || voters.every((name) => granted.has(name)))
      );
    },
  }),

  'elected-unheard': kind<{ node: NodeName; term: number; size: number }>({
    words: ({ node, term, size }) => ({
      message: `${node} became leader of term ${term} without replies from a majority`,
      expected: `votes from a majority of the ${size} servers, all cast in term ${term}`,
      actual: `too few servers had answered the requests that ${node} has sent since it entered that term`,
    }),
    holdsIn: ({ node, term, size }, run) => {
      const ids = idsOf(run, node);
      const entered = rolesOf(run, node).find((role) => role.term === term)?.event ?? 0;
      const elected = electionOf(run, node, term);
      if (elected === undefined) return false;
      const answered = run.record.messages.filter(
        ({ from, to, sent, returned = Infinity }) =>
          ids.includes(from) && !ids.includes(to) && sent >= entered && returned <= elected,
      );
      return 2 * (new Set(answered.map(({ to }) => to)).size + 1) <= size;
    },
  }),

  /** With `isCandidacy`, the second vote is the server's own: it has asked for votes in that event. */
  'two-votes': kind<{
    node: NodeName;
    term: number;
    first: Vote;
    second: Vote;
    isCandidacy: boolean;
    isAfterRestart: boolean;
  }>({
    words: ({ node, term, first, second, isCandidacy, isAfterRestart }) => {
      const earlier = `${node} has voted for candidate ${first.candidateId} in term ${term}`;
      const restart = isAfterRestart ? ', after a restart' : '';
      if (isCandidacy) {
        return {
          message: `${node} is a candidate in term ${term}, in which it has already voted for another server`,
          expected: `a later term: ${earlier}`,
          actual: `${node} asks for votes in term ${term}${restart}`,
        };
      }
      return {
        message: `${node} voted for two candidates in term ${term}`,
        expected: `no vote for candidate ${second.candidateId}: ${earlier}`,
        actual: `${node} granted its vote to candidate ${second.candidateId} too${restart}`,
      };
    },
    holdsIn: ({ node, term, first, second, isCandidacy, isAfterRestart }, run) => {
      const later = isCandidacy ? messagesAt(run, node, second.event, 'sends') : grantsAt(run, node, second.event);
      const isBetween = (event: number) => event > first.event && event <= second.event;
      return (
        first.candidateId !== second.candidateId &&
        [grantsAt(run, node, first.event), later].every((each) =>
          each.some(({ args }) => mayMention(run, args, term)),
        ) &&
        (!isAfterRestart || stepsOf(run, node).some(({ told, event }) => told === 'boot' && isBetween(event)))
      );
    },
  }),

  /** `granted`: the event of the vote. */
  'vote-for-stale-log': kind<{ node: NodeName; candidate: NodeName; index: number; granted: number }>({
    words: ({ node, candidate, index }) => ({
      message: `${node} voted for a candidate that has received no request since index ${index} was committed`,
      expected: `no vote: ${node} has applied index ${index}, and ${candidate} has not`,
      actual: `${node} granted its vote to ${candidate}`,
    }),
    holdsIn: ({ node, candidate, index, granted }, run) => {
      const { steps, messages } = run.record;
      const committed = steps.find(({ applies }) => applies?.some((each) => each.index === index))?.event ?? 0;
      const ids = idsOf(run, candidate);
      return (
        grantsAt(run, node, granted).some(({ from }) => ids.includes(from)) &&
        mayHaveReached(run, node, index) &&
        deliveredIn(sinceBoot(run, candidate)).every((each) => each < index) &&
        !messages.some(
          ({ from, to, arrived = 0 }) => ids.includes(to) && from !== to && arrived > committed && arrived < granted,
        )
      );
    },
  }),

  /** Each has sent a leader's request in its event. */
  'two-senders': kind<{ term: number; senders: { node: NodeName; event: number }[] }>({
    words: ({ term, senders }) => ({
      message: `two servers act as the leader of term ${term}`,
      expected: `only the leader of term ${term} sends entries, heartbeats and snapshots with that term`,
      actual: `${senders.map(({ node }) => node).join(' and ')} both do`,
    }),
    holdsIn: ({ term, senders }, run) =>
      new Set(senders.map(({ node }) => node)).size === 2 &&
      senders.every(({ node, event }) =>
        messagesAt(run, node, event, 'sends').some(
          ({ method, args }) => !/(^|\.)RequestVote$/.test(method) && mayMention(run, args, term),
        ),
      ),
  }),

  /** The server has first heard of the vote or the entry in the event `heard`. */
  'unsaved-reply': kind<{ node: NodeName; unsaved: Unsaved; heard: number; replied: number }>({
    words: ({ node, unsaved }) => ({
      message: `${node} replied before it persisted ${showUnsaved(unsaved)}`,
      expected: `${node} persists the change before it replies`,
      actual: `${node} ${'index' in unsaved ? 'acknowledged the entry' : 'granted the vote'}, but its persisted state has not changed since the request arrived`,
    }),
    holdsIn: ({ node, heard, replied }, run) => {
      const step = run.step(replied);
      if (step === undefined || grantsAt(run, node, replied).length === 0) return false;
      const savesLate = step.persists?.some(({ isAfterReply }) => isAfterReply);
      const [before, after] = [
        run.savedAt(step.node, heard - 1),
        run.savedAt(step.node, replied - (savesLate ? 1 : 0)),
      ];
      return before === after || after.endsWith('…');
    },
  }),
};

export type Unsaved = { index: number } | { term: number; candidateId: number };

export function showUnsaved(unsaved: Unsaved): string {
  return 'index' in unsaved
    ? `the entry at index ${unsaved.index}`
    : `its vote for candidate ${unsaved.candidateId} in term ${unsaved.term}`;
}
