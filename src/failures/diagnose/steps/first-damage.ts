import { groupOf, raftGroups } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { RuleName } from '../hints/rules.ts';
import type { KeyEvent } from '../key-event.ts';
import { asConsequence, firstOf, type ToldFailure } from '../mistakes/detector.ts';
import { sliceOf } from '../slice.ts';
import type { Damage } from './damage.ts';
import { droppedEntries } from './dropped-entries.ts';
import { misplacedEntries } from './misplaced-entry.ts';
import { wrongAppends } from './wrong-append.ts';
import { wrongRestores } from './wrong-restore.ts';
import { wrongSnapshots } from './wrong-snapshot.ts';
import { wrongSnapshotTerms } from './wrong-snapshot-term.ts';

/** Of two damages in one step, the one that is found first here is the cause of the other. */
const SEARCHES = [wrongRestores, misplacedEntries, wrongAppends, droppedEntries, wrongSnapshotTerms, wrongSnapshots];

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

/**
 * Goes back from a step that looks wrong to the step that has damaged the state on which it acted.
 *
 * @param found the steps that show the failure so far. @param of the kinds of damage that can cause such a failure.
 * @returns undefined if no damage comes before them.
 */
export function firstDamage(
  run: RecordedRun,
  failure: ToldFailure,
  { found = [], of }: { found: readonly KeyEvent[] | undefined; of: readonly Damage['of'][] },
): KeyEvent[] | undefined {
  if (raftGroups(run).length === 0) return undefined;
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
  const [first] = SEARCHES.flatMap(
    (search) => firstOf(search(run), (each) => (isCause(each) ? each : undefined)) ?? [],
  ).sort((a, b) => a.event - b.event);
  if (first === undefined) return undefined;
  const later = found.filter(({ event, role }) => event > first.event && role !== 'before');
  return [...later.map(asConsequence), ...first.keyEvents];
}
