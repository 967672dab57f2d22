import { durability } from '../../../labs/raft/properties.ts';
import { groupOf, raftGroups } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Facts, Obligation } from '../obligation.ts';
import { asConsequence, firstOf, type ToldFailure } from '../obligation.ts';
import type { RuleName } from '../rules.ts';
import { sliceOf } from './causal-past.ts';
import type { Damage } from './damage.ts';
import { misplacedEntries } from './entry-indices.ts';
import { droppedEntries } from './kept-entries.ts';
import { wrongAppends } from './log-matching.ts';
import { wrongRestores } from './restarts.ts';
import { wrongSnapshotTerms } from './snapshot-terms.ts';
import { wrongSnapshots } from './snapshots.ts';
import { OF_ELECTIONS } from './step-rules.ts';

/** The rules that a server seems to break when it acts on damaged state. */
const SYMPTOMS: Record<Damage['of'], readonly RuleName[]> = {
  election: ['persist', 'one-vote', 'grant-vote', 'term-grows'],
  log: [
    'persist',
    'grant-vote',
    'up-to-date',
    'true-append-request',
    'match-previous',
    'truncate-on-conflict',
    'truncate-all',
    'follower-commit',
    'count-replicas',
    'go-back',
    'send-again',
    'apply',
    'apply-committed',
    'snapshot-for-laggard',
    'snapshot-term',
    'take-snapshot',
    'keep-after-snapshot',
    'discard-for-snapshot',
    'snapshot-at-start',
  ],
};

/** The variables and the disk of a server hold what the run has put there. Of two damages in one step, the first here causes the other. */
export const STATE: readonly Obligation[] = [
  wrongRestores,
  misplacedEntries,
  wrongAppends,
  droppedEntries,
  wrongSnapshotTerms,
  wrongSnapshots,
].map((search) => (facts) => firstDamage(facts, search));

/** The kinds of damaged state that can cause a failure. */
function damagesOf({ kind, property, cause }: ToldFailure): readonly Damage['of'][] {
  if (cause !== undefined && cause !== 'deadlock') return [];
  if (OF_ELECTIONS.includes(property)) return ['election'];
  if (property === durability.name) return ['election', 'log'];
  return kind === 'safety' || kind === 'liveness' || kind === 'crash' ? ['log'] : [];
}

/** Goes back from a step that looks wrong to the step that has damaged the state on which it acted. */
function firstDamage(
  { run, failure, above: found = [] }: Facts,
  search: (run: RecordedRun) => Iterable<Damage>,
): KeyEvent[] | undefined {
  const of = damagesOf(failure);
  if (raftGroups(run).length === 0 || of.length === 0) return undefined;
  // A request for votes is judged by what its sender has later, which a later damage may have put there.
  const blamed = found.find(({ role, rule }) => role === 'mistake' && rule !== 'true-vote-request');
  const shown = (blamed ? [blamed] : [...found, ...failure.evidence]).filter(({ event }) => run.step(event));
  const past =
    shown.length === 0 || failure.kind === 'liveness'
      ? undefined
      : sliceOf(
          run,
          shown.map(({ event }) => event),
        );
  const isCause = ({ event, of: kind }: Damage) => {
    if (!of.includes(kind)) return false;
    // A goroutine may be held between two writes that belong together.
    if (past?.has(event) === false || failure.holds?.some((hold) => hold.event === event)) return false;
    if (blamed === undefined) return true;
    const [node = -1, victim = -1] = [run.step(event)?.node, run.step(blamed.event)?.node];
    const isSymptom = blamed.rule === undefined || SYMPTOMS[kind].includes(blamed.rule);
    const isOwn = kind === 'log' ? groupOf(run, victim).includes(node) : node === victim;
    return isSymptom && isOwn && (failure.kind === 'liveness' || event <= blamed.event);
  };
  const first = firstOf(search(run), (each) => (isCause(each) ? each : undefined));
  if (first === undefined) return undefined;
  const later = found.filter(({ event, role }) => event > first.event && role !== 'before');
  return [...later.map(asConsequence), ...first.keyEvents];
}
