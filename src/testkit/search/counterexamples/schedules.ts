import type { Premise } from '../../raft/step-rules/premises.ts';
import type { StepRuleName } from '../../raft/step-rules/statements.ts';
import type { Move, Role } from './two-quorums.ts';

/** The counterexample that the proof of some rules guards against. A change of this table gives a seed another run. */
export interface Schedule {
  /** The rules whose violation it turns into harm. */
  rules: readonly StepRuleName[];
  /** The place of the server that breaks the rule. */
  suspect: Role;
  /** The feature that the code must have. Absent: elections are enough. */
  needs?: 'commands' | 'crashes' | 'snapshots' | 'clients';
  /** Present if it is about votes, and not about entries. */
  isOfVotes?: true;
  /** The sizes of the groups in which it works. Absent: any. */
  sizes?: readonly number[];
  /** Leads from a healthy group, whose leader is on the left, to the premise. */
  setUp: readonly Move[];
  /** Leads from the violation to its harm. */
  finish: readonly Move[];
}

/** The pivot is decisive in the next quorum, whose leader overwrites what the left has committed. */
const OVERRULE: readonly Move[] = ['elect right quorum', 'write right quorum'];
/** The left has entries that nobody else gets, and the right commits others at their indices. */
const DIVERGE: readonly Move[] = ['flood left side', ...OVERRULE];
/** The pivot falls behind the leader's snapshot. */
const LAG: readonly Move[] = ['flood left sides', 'flood left sides'];
/** The two sides are a majority without the pivot. */
const ODD = [3, 3, 5];
/** All servers are in one term, in which neither side leads. */
const LEVEL: readonly Move[] = ['elect pivot all', 'wait pivot all'];

export const SCHEDULES: Readonly<Record<Premise, Schedule>> = {
  'second-candidate': {
    rules: [
      'raft.one-vote-per-term',
      'raft.leader-needs-a-majority',
      'raft.leader-election/grant-vote',
      'raft.term-monotonicity',
    ],
    suspect: 'pivot',
    isOfVotes: true,
    setUp: LEVEL,
    finish: ['elect left quorum', 'elect right quorum'],
  },
  'vote-after-restart': {
    rules: ['raft.persist-before-reply'],
    suspect: 'pivot',
    needs: 'crashes',
    isOfVotes: true,
    setUp: [...LEVEL, 'elect left quorum', 'restart pivot'],
    finish: ['elect right quorum'],
  },
  'candidate-restart': {
    rules: ['raft.persist-before-reply', 'raft.one-vote-per-term'],
    suspect: 'pivot',
    needs: 'crashes',
    isOfVotes: true,
    setUp: ['wait left all', 'elect pivot quorum', 'restart pivot'],
    finish: ['elect right quorum'],
  },
  'late-vote': {
    rules: ['raft.follows-paper/late-reply', 'raft.leader-needs-a-majority'],
    suspect: 'left',
    isOfVotes: true,
    setUp: [...LEVEL, 'delay replies', 'campaign left quorum', ...OVERRULE, 'campaign left side', 'deliver'],
    finish: ['write left quorum'],
  },
  'refused-by-voter': {
    rules: ['raft.leader-needs-a-majority'],
    suspect: 'left',
    needs: 'commands',
    isOfVotes: true,
    sizes: [5],
    setUp: [...LEVEL, 'campaign left pivot', 'elect right rest', 'write right quorum', 'elect left quorum'],
    finish: ['write left quorum'],
  },
  'stale-candidate': {
    rules: [
      'raft.election-restriction',
      'raft.election-restriction/true-vote-request',
      'raft.follows-paper/snapshot-term',
      'raft.state-machine-safety/true-append-request',
    ],
    suspect: 'pivot',
    needs: 'commands',
    setUp: ['write left quorum'],
    finish: OVERRULE,
  },
  'longer-candidate': {
    rules: ['raft.election-restriction', 'raft.election-restriction/true-vote-request'],
    suspect: 'pivot',
    needs: 'commands',
    setUp: ['elect right all', 'flood right side', 'elect left quorum', 'write left quorum'],
    finish: OVERRULE,
  },
  'stale-leader': {
    rules: [
      'raft.follows-paper/refuse-old-term',
      'raft.higher-term-wins',
      'raft.term-monotonicity',
      'raft.only-leaders-send-entries',
    ],
    suspect: 'pivot',
    needs: 'commands',
    setUp: OVERRULE,
    finish: ['write left quorum', 'write right quorum'],
  },
  'overtaken-append': {
    rules: ['raft.leader-completeness/truncate-on-conflict'],
    suspect: 'pivot',
    needs: 'commands',
    setUp: ['delay requests', 'write left quorum', 'write left quorum', 'deliver'],
    finish: OVERRULE,
  },
  'overtaken-snapshot': {
    rules: ['raft.apply-order/snapshot-in-turn', 'raft.leader-completeness/keep-after-snapshot'],
    suspect: 'pivot',
    needs: 'snapshots',
    sizes: ODD,
    setUp: [...LAG, 'delay requests', 'wait left quorum', 'write left quorum', 'write left quorum', 'deliver'],
    finish: OVERRULE,
  },
  // The pivot has more than the leader's snapshot, and does not know that any of it is committed.
  'snapshot-of-prefix': {
    rules: ['raft.leader-completeness/keep-after-snapshot'],
    suspect: 'pivot',
    needs: 'snapshots',
    sizes: ODD,
    setUp: [
      'flood left nobody',
      'stall right',
      'wait left sides',
      'stall pivot',
      'write left quorum',
      'resume right',
      'wait left quorum',
      'resume pivot',
    ],
    finish: OVERRULE,
  },
  'longer-follower': {
    rules: ['raft.state-machine-safety/truncate-all'],
    suspect: 'pivot',
    needs: 'commands',
    sizes: [5],
    setUp: ['elect right all', 'flood right pivot', 'elect left rest', 'write left quorum'],
    finish: OVERRULE,
  },
  conflict: {
    rules: [
      'raft.state-machine-safety/match-previous',
      'raft.state-machine-safety/follower-commit',
      'raft.state-machine-safety/discard-for-snapshot',
      'raft.state-machine-safety/true-append-request',
    ],
    suspect: 'left',
    needs: 'commands',
    setUp: [...DIVERGE, 'elect pivot all'],
    finish: ['wait pivot all', 'write pivot all', 'elect left all', 'write left all'],
  },
  'lost-entry': {
    rules: [],
    suspect: 'left',
    needs: 'commands',
    setUp: ['write left nobody'],
    finish: ['wait left all'],
  },
  'minority-entry': {
    rules: ['raft.commit-needs-a-majority', 'raft.commit-needs-a-majority/more-than-half'],
    suspect: 'left',
    needs: 'commands',
    setUp: ['write left side'],
    finish: OVERRULE,
  },
  // Figure 8 of the Raft paper.
  'old-entry': {
    rules: ['raft.leader-completeness/own-term', 'raft.commit-needs-a-majority/more-than-half'],
    suspect: 'left',
    needs: 'commands',
    setUp: ['write left side', 'elect right quorum', 'write right side', 'elect left quorum', 'wait left quorum'],
    finish: OVERRULE,
  },
  'late-acknowledgment': {
    rules: ['raft.follows-paper/late-reply', 'raft.commit-needs-a-majority'],
    suspect: 'left',
    needs: 'commands',
    sizes: [5],
    setUp: [
      'flood left nobody',
      'delay replies',
      'wait left pivot',
      'elect right rest',
      'write right all',
      'elect left quorum',
      'flood left side',
      'flood left side',
      'deliver',
    ],
    finish: OVERRULE,
  },
  'follower-restart': {
    rules: ['raft.persist-before-reply'],
    suspect: 'pivot',
    needs: 'crashes',
    setUp: ['write left quorum'],
    finish: ['restart pivot', ...OVERRULE],
  },
  'leader-restart': {
    rules: ['raft.persist-before-reply'],
    suspect: 'pivot',
    needs: 'crashes',
    setUp: ['elect pivot all', 'write pivot quorum'],
    finish: ['restart pivot', ...OVERRULE],
  },
  'snapshot-restart': {
    rules: [
      'raft.apply-order/snapshot-at-start',
      'services.linearizability/snapshot-of-index',
      'raft.follows-paper/snapshot-term',
      'raft.persist-before-reply',
    ],
    suspect: 'pivot',
    needs: 'snapshots',
    sizes: ODD,
    setUp: [...LAG, 'flood left side', 'wait left quorum'],
    finish: ['restart pivot', ...OVERRULE],
  },
  're-election': {
    rules: [],
    suspect: 'left',
    needs: 'clients',
    setUp: ['flood left side', 'elect right quorum', 'write right sides', 'elect left quorum'],
    finish: ['write left quorum'],
  },
  'deposed-leader-asked': {
    rules: ['services.linearizability/read-through-log'],
    suspect: 'left',
    needs: 'clients',
    setUp: OVERRULE,
    finish: ['write left side', 'write right quorum'],
  },
};

/** The premises of the schedules that need one of these features; undefined stands for elections. */
export function premisesFor(...features: readonly Schedule['needs'][]): Premise[] {
  return (Object.keys(SCHEDULES) as Premise[]).filter((premise) => features.includes(SCHEDULES[premise].needs));
}

/** The premises whose schedules can turn a violation into harm. Some rules are about votes as well as entries. */
export function premisesAgainst(rule: string, isOfEntries: boolean): Premise[] {
  const ofRule = (Object.keys(SCHEDULES) as Premise[]).filter((premise) =>
    SCHEDULES[premise].rules.some((each) => each === rule),
  );
  const fitting = ofRule.filter((premise) => (SCHEDULES[premise].isOfVotes === true) !== isOfEntries);
  return fitting.length > 0 ? fitting : ofRule;
}
