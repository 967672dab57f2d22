// What Raft's servers say about their terms and roles.

import { kind, type NodeName, seconds } from '../../lab-test/observations/kind.ts';
import { idsOf, ROUNDING_MS, stepsOf } from '../../lab-test/observations/queries.ts';
import type { RecordedRun } from '../../lab-test/observed-run/recorded-run.ts';
import { answersOf, electionOf, isCutOff, mayMention, rolesOf } from './raft-queries.ts';

/** What a server has last said of itself. One that is down, or whose getState returns a promise, has no term. */
export interface ShownRole {
  node: NodeName;
  term?: number;
  isLeader?: boolean;
}

type InTerm = { node: NodeName; term: number };

const HEARTBEAT_CAUSES =
  'the leader sends no heartbeat to a server while an earlier RPC is outstanding, which can take seconds; a heartbeat is ignored';

function hasLed({ node, term }: InTerm, run: RecordedRun): boolean {
  return electionOf(run, node, term) !== undefined;
}

function wasIn({ node, term }: InTerm, run: RecordedRun, since?: number): boolean {
  return rolesOf(run, node, since).some((role) => role.term === term);
}

export function isShown({ node, term, isLeader }: ShownRole, run: RecordedRun): boolean {
  const last = stepsOf(run, node).findLast(({ role }) => role !== undefined)?.role;
  return term === undefined || (last?.term === term && last.isLeader === isLeader);
}

function showRoles(roles: readonly ShownRole[]): string {
  const show = ({ node, term, isLeader }: ShownRole) => `${node} ${isLeader ? 'leads' : 'is'} in term ${term}`;
  return roles
    .filter(({ term }) => term !== undefined)
    .map(show)
    .join(', ');
}

export const ELECTIONS = {
  'two-leaders': kind<{ term: number; first: NodeName; second: NodeName }>({
    words: ({ term, first, second }) => ({
      message: `two servers claim to be leader in term ${term}`,
      expected: `at most one leader in term ${term}`,
      actual: `${first} has claimed it, and then ${second}`,
    }),
    holdsIn: ({ term, first, second }, run) =>
      first !== second && [first, second].every((node) => hasLed({ node, term }, run)),
  }),

  /** `wasElected`: one of `among` has taken the lead during the wait, which began after the event `since`. */
  'no-leader': kind<{ among: ShownRole[]; others: ShownRole[]; since: number; withinMs: number; wasElected: boolean }>({
    words: ({ among, others, withinMs, wasElected }) => {
      const names = among.map(({ node }) => node).join(', ');
      const who = among.length === 1 ? names : `one of ${names}`;
      const roles = showRoles([...among, ...others]);
      if (wasElected || among.some(({ isLeader }) => isLeader)) {
        return {
          message: 'the servers do not settle on one leader and term',
          expected: `within ${seconds(withinMs)}, ${who} leads in a term that the others share`,
          actual: roles,
        };
      }
      return {
        message: among.length === 1 ? `${names} was not elected leader` : 'no leader was elected',
        expected: `${who} becomes leader within ${seconds(withinMs)}`,
        actual: `${among.length === 1 ? 'it does not claim' : 'none of them claims'} to be leader${roles && `; ${roles}`}`,
      };
    },
    holdsIn: ({ among, others, since, wasElected }, run) =>
      [...among, ...others].every((role) => isShown(role, run)) &&
      (wasElected ||
        among.every(({ node }) => !stepsOf(run, node).some(({ event, role }) => event > since && role?.isLeader))),
  }),

  'leader-in-term-0': kind<{ node: NodeName }>({
    words: ({ node }) => ({
      message: 'a leader was elected in term 0',
      expected: 'a term of at least 1',
      actual: `${node} claims to be leader of term 0`,
    }),
    holdsIn: ({ node }, run) => hasLed({ node, term: 0 }, run),
  }),

  /** `side`: the servers that are connected, in a group of `size`. */
  'leader-in-minority': kind<InTerm & { side: NodeName[]; size: number; successor?: InTerm }>({
    words: ({ node, term, side, size, successor }) => ({
      message: `${node} claims to be leader without a majority`,
      expected: `no leader among ${side.join(', ')}: they are not a majority of ${size} servers`,
      actual: `${node} claims to be leader of term ${term}${successor ? `, and ${successor.node} of term ${successor.term}` : ''}`,
      hint: successor && HEARTBEAT_CAUSES,
    }),
    holdsIn: ({ node, term, successor }, run) =>
      rolesOf(run, node, Infinity).some((role) => role.isLeader && role.term === term) &&
      isCutOff(run, node) &&
      (successor === undefined || hasLed(successor, run)),
  }),

  /** `voter` had entered its later term first. */
  'leader-of-past-term': kind<InTerm & { voter: InTerm }>({
    words: ({ node, term, voter }) => ({
      message: `${node} became leader of term ${term} after ${voter.node} had moved on to term ${voter.term}`,
      expected: `${voter.node}, which is in term ${voter.term}, rejects the RequestVote of term ${term}`,
      actual: `${node} claims to be leader of term ${term}`,
    }),
    holdsIn: ({ node, term, voter }, run) => {
      const elected = electionOf(run, node, term) ?? 0;
      return rolesOf(run, voter.node).some((role) => role.term === voter.term && role.event < elected);
    },
  }),

  /** `led`: the term in which it was leader. */
  'no-election': kind<InTerm & { led: number; withinMs: number }>({
    words: ({ node, term, led, withinMs }) => ({
      message: `${node} started no election after it had stepped down as leader`,
      expected: `${node} starts an election within ${seconds(withinMs)}`,
      actual: `it led in term ${led}, and has stayed in term ${term} since it stepped down`,
      hint: 'a leader that becomes a follower needs a running election timer again (Figure 2, Followers)',
    }),
    holdsIn: ({ node, term, led, withinMs }, run) => {
      const last = rolesOf(run, node).findLast((role) => role.isLeader || role.term !== term);
      const isEarly = last !== undefined && last.atMs <= run.record.endMs - withinMs + ROUNDING_MS;
      return isEarly && hasLed({ node, term: led }, run) && isShown({ node, term, isLeader: false }, run);
    },
  }),

  /** Both terms were seen from the event `since` on: after a wait of `withinMs`, or after the server has installed a snapshot. */
  'term-behind': kind<InTerm & { ahead: InTerm; since: number; withinMs?: number; hasInstalled?: true }>({
    words: ({ node, term, ahead, withinMs, hasInstalled }) => {
      const words = {
        message: `${node} has not adopted the higher term of ${ahead.node}`,
        expected: `the same term on both${withinMs === undefined ? '' : ` within ${seconds(withinMs)}`}`,
        actual: `${node} is in term ${term}, and ${ahead.node} in term ${ahead.term}`,
      };
      if (hasInstalled) {
        return {
          ...words,
          message: `${node} installed a snapshot, but has not adopted the higher term of ${ahead.node}`,
          hint: 'InstallSnapshot carries a term like every RPC: adopt a higher one, and become a follower (Figure 2, All Servers)',
        };
      }
      const causes =
        'a higher term in a reply to RequestVote or AppendEntries is ignored; a rejection does not carry the receiver’s term (Figure 2, All Servers)';
      return withinMs === undefined ? words : { ...words, usualCauses: causes };
    },
    holdsIn: ({ node, term, ahead, since, hasInstalled }, run) =>
      term < ahead.term &&
      wasIn({ node, term }, run, since) &&
      wasIn(ahead, run, since) &&
      (!hasInstalled ||
        stepsOf(run, node).some(
          ({ installs, observes }) => installs ?? observes?.some(({ topic }) => topic === 'opaque-snapshot'),
        )),
  }),

  'term-went-back': kind<InTerm & { from: number; isAfterRestart: boolean }>({
    words: ({ node, term, from, isAfterRestart }) => ({
      message: `${node} went back from term ${from} to term ${term}`,
      expected: `a term of at least ${from}, which ${node} had shown before`,
      actual: `it reports term ${term}${isAfterRestart ? ' after a restart' : ''}`,
    }),
    holdsIn: ({ node, term, from, isAfterRestart }, run) => {
      const ids = idsOf(run, node);
      const roles = rolesOf(run, node);
      const hasTold = () =>
        run.record.messages.some(
          (message) =>
            (ids.includes(message.from) && mayMention(run, message.args, from)) ||
            (ids.includes(message.to) && mayMention(run, message.value, from)),
        );
      return (
        term < from &&
        roles.some((role) => role.term === term && role.event === roles.at(-1)?.event) &&
        (wasIn({ node, term: from }, run) || hasTold()) &&
        (!isAfterRestart || stepsOf(run, node).some(({ isRestart }) => isRestart))
      );
    },
  }),

  /**
   * `leader` led in `term`, and `now` are the roles at the end. The test has seen so many `changes` since `sinceMs`, and has
   * delayed the replies of the server `slow`.
   */
  'term-changes': kind<{
    leader: NodeName;
    term: number;
    now: ShownRole[];
    sinceMs: number;
    changes: number;
    slow?: NodeName;
  }>({
    words: ({ leader, term, now, sinceMs, changes, slow }) => {
      const expected = `${leader} stays leader, and all servers stay in term ${term}`;
      const roles = showRoles(now) || 'a server is in another term';
      if (slow !== undefined)
        return {
          message: `the term changed while replies from ${slow} were slow`,
          expected,
          actual: roles,
          usualCauses: HEARTBEAT_CAUSES,
        };
      if (changes === 1) return { message: 'the term changed although nothing failed', expected, actual: roles };
      const actual = `${roles}; the term has changed at least ${changes} times since ${seconds(sinceMs)}`;
      return { message: 'new elections keep starting', expected, actual };
    },
    holdsIn: ({ term, now, sinceMs, changes, slow }, run) => {
      const roles = now.flatMap(({ node }) => rolesOf(run, node)).filter(({ atMs }) => atMs > sinceMs - ROUNDING_MS);
      const terms = new Set(roles.map((role) => role.term));
      const { faults } = run.record;
      const isSetting =
        slow === undefined
          ? changes > 1 || faults.length === 0
          : faults.some(
              (fault) => fault.kind === 'link-quality' && fault.groups.flat().some((id) => run.name(id) === slow),
            );
      return (
        isSetting &&
        terms.size >= changes &&
        [...terms].some((each) => each !== term) &&
        now.every((role) => isShown(role, run))
      );
    },
  }),

  /** The test has given up on a series of commands that a leader must accept and commit in one term. */
  'no-steady-term': kind<{ attempts: number; now: ShownRole[] }>({
    words: ({ attempts, now }) => ({
      message: 'no series of commands was committed within one term',
      expected: `one of ${attempts} attempts succeeds, with the same leader and term from its beginning to its end`,
      actual: showRoles(now) || 'none did',
      usualCauses: 'elections keep starting although nothing fails; start() returns another term than getState()',
    }),
    holdsIn: ({ attempts, now }, run) =>
      new Set(answersOf(run, 'start').map(({ atMs }) => atMs)).size >= attempts &&
      now.every((role) => isShown(role, run)),
  }),
};
