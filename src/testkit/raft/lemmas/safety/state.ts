import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asConsequence, mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { type Facts, firstOf, type Obligation } from '../../../../failures/obligations/obligation.ts';
import type { Question } from '../../../../failures/obligations/question.ts';
import type { RuleName } from '../../../../failures/obligations/rules.ts';
import { asValue, variableAt } from '../../../../failures/own-code/variable.ts';
import { groupOf, raftCalls, raftGroups } from '../../../../failures/record/raft-calls.ts';
import { isSameField } from '../../../../failures/slice/sources.ts';
import {
  hasSnapshots,
  numberAt,
  raftVariables,
  snapshotTakenIn,
  withVariables,
} from '../../../../failures/trail/raft-variables.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { isSeenLeader, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { durability } from '../../contract.ts';
import { sliceOf } from './causal-past.ts';
import { type Damage, damageBy, goesOn } from './damage.ts';
import { misplacedEntries } from './entry-indices.ts';
import { wrongAppends } from './log-matching.ts';
import { wrongRestores } from './restarts.ts';
import { wrongSnapshots } from './snapshots.ts';
import { OF_ELECTIONS } from './step-rules.ts';
import { modelOf } from './suspicions.ts';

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

/** The steps that take the last entry out of a server's log, although no leader has asked for it and no snapshot covers it. */
function* droppedEntries(run: RecordedRun): Generator<Damage> {
  const { log, snapshotIndex } = raftVariables(run);
  const isTrimmed = hasSnapshots(run);
  if (log === undefined || (snapshotIndex === undefined && isTrimmed)) return;
  const ends = new Map<number, { last: number; end: string | undefined }>();
  let head: number | undefined;
  for (const [step, variables] of withVariables(run)) {
    const list = variableAt(variables, log);
    if (list?.parts === undefined || (list.writer.event !== step.event && step.told !== 'boot')) continue;
    head ??= list.parts.size;
    const before = ends.get(step.node);
    const last = (numberAt(variables, snapshotIndex) || 0) + list.parts.size - head;
    const entry = list.parts.get(`[${list.parts.size - 1}]`);
    const end = entry && JSON.stringify(asValue(entry));
    ends.set(step.node, { last, end });
    // An RPC may have truncated the log in the same step.
    if (step.told === 'rpc' || step.told === 'boot' || before === undefined) continue;
    if (!(last < before.last && end !== before.end)) continue;
    const index = snapshotTakenIn(run, step)?.index;
    const dropped = { last: before.last, log: showPath(log.slice(1)) };
    const { site } = list.writer;
    if (index !== undefined && index < before.last)
      yield damageBy({
        ...mistake(
          run,
          step.event,
          { kind: 'drops-entries-for-snapshot', index, ...dropped },
          'raft.state-machine-safety/trim-at-index',
        ),
        site,
      });
    else if (!isTrimmed && surelyLeads(run, step))
      yield damageBy({
        ...mistake(
          run,
          step.event,
          { kind: 'drops-entries-as-leader', ...dropped },
          'raft.leader-completeness/leader-append-only',
        ),
        site,
      });
  }
}

/** A server that is busy does not answer `GetState`, so its last answer may be from before an RPC that has deposed it. */
function surelyLeads(run: RecordedRun, { node, event }: RecordedStep): boolean {
  const { role } = run.statusAt(node, event);
  return (
    isSeenLeader(role) &&
    !raftCalls(run).some(
      (call) => call.to === node && call.term > role.term && call.arrived !== undefined && call.arrived <= event,
    )
  );
}

/** The steps that keep another term for a snapshot than that of its last entry, if their server sends it or rejects the true one. */
function* wrongSnapshotTerms(run: RecordedRun): Generator<Damage> {
  const { snapshotIndex, snapshotTerm, log = [] } = raftVariables(run);
  const { entryTerm } = raftCalls(run).findLast(({ entries }) => entries.length > 0)?.names ?? {};
  for (const [{ node, event, told }, variables] of snapshotIndex === undefined ? [] : withVariables(run)) {
    const written = variableAt(variables, snapshotIndex ?? [])?.writer;
    if (written?.event !== event || told === 'boot') continue;
    const head = [...(variableAt(variables, [...log, '[0]'])?.parts?.keys() ?? [])].find((name) =>
      isSameField(name, `.${entryTerm}`),
    );
    const path = [snapshotTerm, head && [...log, '[0]', head]].find((each) => each && variableAt(variables, each));
    const model = modelOf(run, node);
    if (!path || model === undefined) continue;
    const index = numberAt(variables, snapshotIndex);
    const kept = numberAt(variables, path);
    const term = model.termAt(model.committed.term, index);
    if (!(index > 0 && Math.abs(term - kept) > 0) || index > model.committed.index) continue;
    // If indices are reused, the last leader may have another entry there, which did not exist yet.
    if (term > run.knownRoleAt(node, event).term) continue;
    const call = raftCalls(run).find(
      ({ kind, from, to, sent, arrived = 0, isAccepted, replyTerm, ...call }) =>
        call.index === index &&
        (from === node
          ? sent >= event && call.logTerm === kept
          : to === node && arrived > event && kind === 'append' && isAccepted === false && replyTerm === call.term),
    );
    // A follower is right to believe an InstallSnapshot.
    const isTold = raftCalls(run).some(
      (each) => each.arrived === event && each.kind === 'snapshot' && each.logTerm === kept,
    );
    if (call === undefined || isTold) continue;
    const { writer = written } = variableAt(variables, path) ?? {};
    const what: Action = { kind: 'keeps-wrong-snapshot-term', index, variable: showPath(path.slice(1)), kept, term };
    const isSender = call.from === node;
    const at = isSender ? call.sent : (call.arrived ?? event);
    const use = seen(run, at, {
      kind: 'uses-snapshot-term',
      isSender,
      rpc: call.name,
      field: call.names.logTerm,
      term: call.logTerm,
      index,
    });
    const { site } = writer.event === event ? writer : written;
    yield damageBy({ ...mistake(run, event, what, 'raft.follows-paper/snapshot-term'), site }, [
      { ...use, role: 'consequence' },
    ]);
  }
}
