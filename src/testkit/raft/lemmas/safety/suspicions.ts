import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { cause, consequence, mistake, retold, seen } from '../../../../failures/obligations/key-event.ts';
import { firstOf, stepsOf } from '../../../../failures/obligations/obligation.ts';
import { changeOf } from '../../../../failures/own-code/variable.ts';
import { answeredCalls, groupOf, raftCalls, understands } from '../../../../failures/record/raft-calls.ts';
import { raftStepsOf } from '../../../../failures/record/raft-steps.ts';
import { stateAt } from '../../../../failures/record/saved-state.ts';
import type { Focus } from '../../../../failures/slice/focus.ts';
import { lastName, raftVariables, slotOf, valueAt } from '../../../../failures/trail/raft-variables.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { oncePerRun, type RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { checkStep } from '../../step-rules/check-step.ts';
import { GroupModel, type SeenStep, type Suspicion } from '../../step-rules/group-model.ts';

const OF_DELIVERY: readonly Suspicion['rule'][] = [
  'raft.apply-order/snapshot-in-turn',
  'raft.apply-order/snapshot-at-start',
];
const OF_COUNTING: readonly Suspicion['rule'][] = [
  'raft.commit-needs-a-majority',
  'raft.commit-needs-a-majority/more-than-half',
];
/** At most this many saved states after a vote are read. */
const STATES_MAX = 50;

/** The models of a run's Raft groups after its last step, with the suspicions that the rules for single steps have raised. */
export const modelsOf = oncePerRun((run): readonly GroupModel[] =>
  raftStepsOf(run).groups.map(({ servers, steps, reader }) => {
    const model = new GroupModel(servers, reader, (node) => run.name(node));
    model.isBlind = !understands(run, 'append');
    const { log } = raftVariables(run);
    for (const step of steps) {
      const shortensLog = changeOf(run, step.event, log)?.[1] === null;
      checkStep(model, shortensLog ? { ...step, shortensLog } : step);
    }
    model.suspicions = model.wellFounded;
    return model;
  }),
);

export function modelOf(run: RecordedRun, node: number | null | undefined): GroupModel | undefined {
  return modelsOf(run).find(({ servers }) => servers.has(node ?? -1));
}

/** A suspicion as the mistake of an explanation. Where a variable went wrong before the step showed it, that write is the mistake. */
export function tell(run: RecordedRun, suspicion: Suspicion): KeyEvent[] {
  const { event, action, rule, basis = [] } = suspicion;
  const before = basis.map((step) => (OF_DELIVERY.includes(rule) ? cause : seen)(run, step.event, step.action));
  const shown = { ...mistake(run, event, action, rule), ...focusOf(run, suspicion) };
  const write = wrongWrite(run, suspicion);
  if (write === undefined) return [...before, shown];
  if (write.event === event) return [...before, write.rule === rule ? retold(write, action) : write];
  return [...before, write, consequence(run, event, action)];
}

/** The part of a step that breaks a rule. */
function focusOf(
  run: RecordedRun,
  { rule, event, field, indices, basis }: Suspicion,
): Focus & Pick<KeyEvent, 'concerned' | 'alongside'> {
  const { currentTerm, votedFor, log } = raftVariables(run);
  const { yes: answer, term, index, logTerm } = raftCalls(run).find(({ replied }) => replied === event)?.names ?? {};
  const answering: Focus = answer === undefined ? { isUnchecked: true } : { effect: 'reply', field: answer };
  if (field !== undefined) return { field, effect: 'send' };
  if (OF_DELIVERY.includes(rule))
    return { effect: 'apply', field: rule === 'raft.apply-order/snapshot-at-start' ? 'CommandIndex' : undefined };
  switch (rule) {
    case 'raft.one-vote-per-term': {
      const step = run.step(event);
      const request = Object.keys(run.value(step && run.messageOf(step)?.args) ?? {});
      // The only other field of a RequestVote names the candidate.
      const alongside = request.filter((name) => ![term, index, logTerm].includes(name));
      return { ...answering, unconcerned: [index, logTerm], concerned: votedFor && lastName(votedFor), alongside };
    }
    case 'raft.follows-paper/refuse-old-term':
      return { ...answering, unconcerned: [index, logTerm] };
    case 'raft.election-restriction':
      return { ...answering, unconcerned: [votedFor && lastName(votedFor)], concerned: logTerm, alongside: [index] };
    case 'raft.leader-election/grant-vote':
    case 'raft.state-machine-safety/match-previous':
      return { ...answering, concerned: logTerm };
    case 'raft.higher-term-wins':
      return run.knownRoleAt(run.step(event)?.node ?? -1, event).isLeader
        ? { variable: currentTerm, effect: 'role', field: 'isLeader' }
        : { variable: currentTerm, isUnchecked: true };
    case 'raft.persist-before-reply':
      return {
        variable: indices !== undefined ? log : basis?.length ? votedFor : currentTerm,
        effect: run.step(event)?.isRestart ? 'decode' : 'save',
      };
    case 'raft.follows-paper/late-reply':
    case 'raft.leader-needs-a-majority':
      return { isUnchecked: true };
    case 'raft.only-leaders-send-entries':
      return { effect: 'send' };
    case 'raft.state-machine-safety/truncate-all':
    case 'raft.state-machine-safety/discard-for-snapshot':
      return { variable: log };
    default:
      return {};
  }
}

function wrongWrite(run: RecordedRun, suspicion: Suspicion): KeyEvent | undefined {
  const { node, event, rule, action, indices: [from] = [0] } = suspicion;
  const { currentTerm, log, commitIndex } = raftVariables(run);
  const stale = rule === 'raft.only-leaders-send-entries' ? staleReply(run, event, action) : undefined;
  if (stale !== undefined) return stale;
  if (rule === 'raft.one-vote-per-term') return clearedVote(run, suspicion);
  if (rule === 'raft.leader-election/grant-vote') return keptVote(run, suspicion);
  if (rule === 'raft.persist-before-reply' && run.step(event)?.isRestart) return unsavedChange(run, suspicion);
  if (rule === 'raft.persist-before-reply') {
    const { event: written, site = -1 } = valueAt(run, node, event, log)?.writer ?? {};
    if (written === undefined) return undefined;
    return { ...mistake(run, written, { kind: 'appends-unpersisted' }, rule), site };
  }
  const changed = {
    'raft.leader-completeness/truncate-on-conflict': log,
    'raft.leader-completeness/keep-after-snapshot': log,
    'raft.state-machine-safety/truncate-all': log,
    'raft.state-machine-safety/discard-for-snapshot': log,
    'raft.higher-term-wins': currentTerm,
    'raft.term-monotonicity': currentTerm,
  }[rule as string];
  const site = changeOf(run, event, changed)?.[2];
  if (site !== undefined) return { ...mistake(run, event, action, rule), variable: changed };
  const overcounted = OF_COUNTING.includes(rule) ? overcountedMatch(run, node, event, from) : undefined;
  if (
    overcounted !== undefined ||
    ![...OF_COUNTING, 'raft.leader-completeness/own-term', 'raft.state-machine-safety/follower-commit'].includes(rule)
  )
    return overcounted;
  const variable = valueAt(run, node, event, commitIndex);
  if (commitIndex === undefined || variable === undefined) return undefined;
  if (!(Number(variable.text) >= from)) {
    // The variable is right, so the wrong number was made for the message.
    const field = raftCalls(run).find(({ sent, leaderCommit }) => sent === event && leaderCommit >= from)?.names.commit;
    const sent: Action = {
      kind: 'despite-own-variable',
      action,
      variable: lastName(commitIndex),
      value: variable.text,
    };
    return field === undefined
      ? undefined
      : { ...mistake(run, event, sent, 'raft.state-machine-safety/send-commit'), field };
  }
  const { writer, text } = variable;
  return {
    ...mistake(
      run,
      writer.event,
      { kind: 'after-setting', variable: lastName(commitIndex), value: text, next: action },
      rule,
    ),
    site: writer.site,
  };
}

/** The write by which a leader takes a follower to have an index that the follower has not acknowledged in this term. */
export function overcountedMatch(
  run: RecordedRun,
  leader: number,
  event: number,
  index: number,
  followers: readonly number[] = groupOf(run, leader),
): KeyEvent | undefined {
  const { matchIndex } = raftVariables(run);
  const list = valueAt(run, leader, event, matchIndex);
  const term = run.statusAt(leader, event).role?.term ?? Number.NaN;
  const elected = run.changesOf(leader).find(({ role }) => role?.isLeader && role.term === term)?.at;
  if (matchIndex === undefined || list === undefined || elected === undefined) return undefined;
  const calls = answeredCalls(run).filter(
    (call) => call.kind !== 'vote' && call.from === leader && call.term === term && call.replied <= event,
  );
  return firstOf(followers, (to) => {
    const variable = list.parts?.get(slotOf(run, { to }));
    const own = calls.filter((call) => call.to === to && call.isAccepted !== false && !(call.replyTerm > term));
    const acknowledged = own.reduce((most, { lastIndex }) => Math.max(most, lastIndex), 0);
    if (to === leader || variable === undefined || !(Number(variable.text) >= index && acknowledged < index))
      return undefined;
    const name = `${lastName(matchIndex)}${slotOf(run, { to })}`;
    const match = { variable: name, value: variable.text, follower: run.name(to), acknowledged, term };
    const { event: written, site } = variable.writer;
    if (written < elected) {
      const leaves: Action = { kind: 'keeps-match-as-leader', ...match };
      return { ...mistake(run, elected, leaves, 'raft.commit-needs-a-majority'), variable: matchIndex };
    }
    const answered = calls.find(({ returned }) => returned === written);
    const isRejected = answered?.isAccepted === false;
    const ofReply =
      answered?.kind === 'snapshot'
        ? 'raft.commit-needs-a-majority/match-snapshot'
        : 'raft.commit-needs-a-majority/match-sent';
    const rule =
      answered === undefined
        ? 'raft.commit-needs-a-majority'
        : isRejected
          ? 'raft.followers-catch-up/go-back'
          : ofReply;
    const sets: Action = { kind: 'overcounts-match', ...match, isRejected };
    return staleReply(run, written, sets) ?? { ...mistake(run, written, sets, rule), site };
  });
}

/** A step that has done wrong on a reply which it had to ignore, because the term of the request is over. */
function staleReply(run: RecordedRun, event: number, next: Action): KeyEvent | undefined {
  const call = raftCalls(run).find(({ returned }) => returned === event);
  if (call === undefined || call.kind === 'vote' || run.knownRoleAt(call.from, event).term <= call.term)
    return undefined;
  const what: Action = { kind: 'after-stale-reply', rpc: call.name, term: call.term, next };
  return { ...mistake(run, event, what, 'raft.follows-paper/late-reply'), isUnchecked: true };
}

/** The change that a restart has undone, if it was never saved. Otherwise the restart itself is the mistake. */
function unsavedChange(
  run: RecordedRun,
  { node, event, indices, basis: [earlier] = [] }: Suspicion,
): KeyEvent | undefined {
  const { term } = run.knownRoleAt(node, event - 1);
  const entered = run.changesOf(node).find(({ role }) => role?.term === term)?.at ?? 0;
  const change: Omit<SeenStep, 'node'> = earlier ?? { event: entered, action: { kind: 'enters-term', term } };
  const { currentTerm, votedFor, log } = raftVariables(run);
  const isVote = earlier !== undefined && indices === undefined;
  const lacksChange = (step: RecordedStep): boolean => {
    const saved = stateAt(run, node, step.event).fields.get(isVote ? 'votedFor' : 'currentTerm');
    return isVote ? saved === null || Number(saved) < 0 : earlier === undefined && Number(saved) < term;
  };
  // A later save may have erased a change that was saved at first.
  const saving = stepsOf(run, node, change.event - 1, event - 1).filter(({ persists }) => persists !== undefined);
  if (![...saving.slice(0, STATES_MAX), ...saving.slice(-1)].every(lacksChange)) return undefined;
  if (run.step(change.event)?.node !== node) return undefined;
  const site = changeOf(run, change.event, isVote ? votedFor : earlier ? log : currentTerm)?.[2];
  const unsaved = mistake(
    run,
    change.event,
    { kind: 'without-persisting', action: change.action },
    'raft.persist-before-reply',
  );
  return site === undefined ? unsaved : { ...unsaved, site };
}

/** The step between two votes of a term that changed the record of the first, in the variables or on the disk. */
function clearedVote(run: RecordedRun, { node, event, term, basis: [first] = [] }: Suspicion): KeyEvent | undefined {
  if (first === undefined) return undefined;
  const between = stepsOf(run, node, first.event, event - 1);
  const { votedFor } = raftVariables(run);
  const changes = (at: number, name: string, was: unknown, is: unknown) =>
    was === is
      ? undefined
      : mistake(
          run,
          at,
          { kind: 'changes-vote', variable: name, from: String(was), to: String(is), term },
          'raft.one-vote-per-term',
        );
  if (votedFor !== undefined) {
    const step = between.find((each) => changeOf(run, each.event, votedFor) !== undefined);
    const [was, is] = [first, step].map((each) => each && valueAt(run, node, each.event, votedFor));
    if (was !== undefined && !(Number(was.text) >= 0)) {
      const what: Action = {
        kind: 'without-changing',
        action: first.action,
        variable: lastName(votedFor),
        value: was.text,
      };
      const field = raftCalls(run).find(({ replied }) => replied === first.event)?.names.yes;
      return { ...mistake(run, first.event, what, 'raft.one-vote-per-term'), unassigned: votedFor, field };
    }
    const found = step && changes(step.event, lastName(votedFor), was?.text, is?.text);
    return found && is && { ...found, site: is.writer.site };
  }
  const voteAt = (at: number) => JSON.stringify(stateAt(run, node, at).fields.get('votedFor') ?? null);
  const saving = between.filter(({ persists }) => persists !== undefined).slice(0, STATES_MAX);
  return firstOf(saving, (step) => changes(step.event, 'votedFor', voteAt(first.event), voteAt(step.event)));
}

/** The step in which a server that denies its vote has entered the term, if it still has the vote of an earlier one. */
function keptVote(run: RecordedRun, { node, event }: Suspicion): KeyEvent | undefined {
  const { currentTerm, votedFor } = raftVariables(run);
  const [term, vote] = [currentTerm, votedFor].map((path) => valueAt(run, node, event, path));
  const initial = valueAt(run, node, stepsOf(run, node)[0]?.event ?? 0, votedFor);
  if (!term || !vote || !votedFor || vote.text === initial?.text || vote.writer.event >= term.writer.event)
    return undefined;
  const what: Action = {
    kind: 'without-changing',
    action: { kind: 'enters-term', term: Number(term.text) },
    variable: lastName(votedFor),
    value: vote.text,
  };
  return {
    ...mistake(run, term.writer.event, what, 'raft.leader-election/grant-vote'),
    site: term.writer.site,
    unassigned: votedFor,
  };
}
