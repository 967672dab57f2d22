import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asConsequence } from '../../../../failures/obligations/key-event.ts';
import { type Facts, firstOf, type Obligation } from '../../../../failures/obligations/obligation.ts';
import type { Question } from '../../../../failures/obligations/question.ts';
import type { RuleName } from '../../../../failures/obligations/rules.ts';
import { groupOf, raftGroups } from '../../../../failures/record/raft-calls.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { durability } from '../../contract.ts';
import { sliceOf } from './causal-past.ts';
import { type Damage, goesOn } from './damage.ts';
import { droppedEntries } from './dropped-entries.ts';
import { misplacedEntries } from './entry-indices.ts';
import { wrongAppends } from './log-matching.ts';
import { wrongRestores } from './restarts.ts';
import { wrongSnapshotTerms } from './snapshot-terms.ts';
import { wrongSnapshots } from './snapshots.ts';
import { OF_ELECTIONS } from './step-rules.ts';

/** The rules that a server seems to break when it acts on damaged state. */
const SYMPTOMS: Record<Damage['of'], readonly RuleName[]> = {
  election: [
    'raft.persist-before-reply',
    'raft.one-vote-per-term',
    'raft.leader-election/grant-vote',
    'raft.term-monotonicity',
  ],
  log: [
    'raft.persist-before-reply',
    'raft.leader-election/grant-vote',
    'raft.election-restriction',
    'raft.state-machine-safety/true-append-request',
    'raft.state-machine-safety/match-previous',
    'raft.leader-completeness/truncate-on-conflict',
    'raft.state-machine-safety/truncate-all',
    'raft.state-machine-safety/follower-commit',
    'raft.commit-needs-a-majority',
    'raft.followers-catch-up/go-back',
    'raft.followers-catch-up/send-again',
    'raft.followers-catch-up/apply',
    'raft.servers-keep-up',
    'raft.snapshot-transfer',
    'raft.follows-paper/snapshot-term',
    'raft.snapshot-transfer/take-snapshot',
    'raft.leader-completeness/keep-after-snapshot',
    'raft.state-machine-safety/discard-for-snapshot',
    'raft.apply-order/snapshot-at-start',
  ],
};

/** Of two damages in one step, the first here causes the other. */
export const DAMAGE_SEARCHES: readonly ((run: RecordedRun) => Iterable<Damage>)[] = [
  wrongRestores,
  misplacedEntries,
  wrongAppends,
  droppedEntries,
  wrongSnapshotTerms,
  wrongSnapshots,
];

/** The variables and the disk of a server hold what the run has put there. */
export const STATE: readonly Obligation[] = DAMAGE_SEARCHES.map((search) => (facts) => firstDamage(facts, search));

/** The kinds of damaged state that can cause a failure. */
function damagesOf({ kind, property, cause }: Question): readonly Damage['of'][] {
  if (cause !== undefined && cause !== 'deadlock') return [];
  if (OF_ELECTIONS.includes(property)) return ['election'];
  if (property === durability.name) return ['election', 'log'];
  return kind === 'wrong-value' || kind === 'hang' || kind === 'crash' ? ['log'] : [];
}

/** Goes back from a step that looks wrong to the step that has damaged the state on which it acted. */
function firstDamage(
  { run, question, above: found = [] }: Facts,
  search: (run: RecordedRun) => Iterable<Damage>,
): KeyEvent[] | undefined {
  const of = damagesOf(question);
  if (raftGroups(run).length === 0 || of.length === 0) return undefined;
  // A request for votes is judged by what its sender has later, which a later damage may have put there.
  const blamed = found.find(
    ({ role, rule }) => role === 'mistake' && rule !== 'raft.election-restriction/true-vote-request',
  );
  const shown = (blamed ? [blamed] : [...found, ...question.evidence]).filter(({ event }) => run.step(event));
  const events = shown.map(({ event }) => event);
  const past = events.length === 0 || question.kind === 'hang' ? undefined : sliceOf(run, events);
  const isCause = ({ event, of: kind }: Damage) => {
    if (!of.includes(kind)) return false;
    if (question.kind === 'hang' && isBystander(run, run.step(event), shown)) return false;
    // A goroutine may be held between two writes that belong together.
    if (past?.has(event) === false || question.holds?.some((hold) => hold.event === event)) return false;
    // Nothing shows that a crash comes from another server's state.
    if (blamed === undefined)
      return question.kind !== 'crash' || run.step(event)?.node === run.step(question.event)?.node;
    const node = run.step(event)?.node ?? -1;
    const victim = run.step(blamed.event)?.node ?? -1;
    const isSymptom = blamed.rule === undefined || SYMPTOMS[kind].includes(blamed.rule);
    const isOwn = kind === 'log' ? groupOf(run, victim).includes(node) : node === victim;
    return isSymptom && isOwn && (question.kind === 'hang' || event <= blamed.event);
  };
  const first = firstOf(search(run), (each) => (isCause(each) ? each : undefined));
  if (first === undefined) return undefined;
  const later = found.filter(({ event, role }) => event > first.event && role !== 'before');
  return [...later.map(asConsequence), ...first.keyEvents];
}

/** Has the server of a step gone on applying entries, while a hang shows on other servers? Then nothing links the two. */
function isBystander(run: RecordedRun, step: RecordedStep | undefined, shown: readonly { event: number }[]): boolean {
  const involved = shown.flatMap(({ event }) => {
    const own = run.step(event);
    const message = own && run.messageOf(own);
    return [own?.node, message?.from, message?.to];
  });
  return step !== undefined && shown.length > 0 && !involved.includes(step.node) && goesOn(run, step);
}
