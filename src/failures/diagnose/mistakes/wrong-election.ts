import { nameOf } from '../../record/describe-step.ts';
import { answeredCalls, groupOf, raftCalls } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { stateAt } from '../../record/saved-state.ts';
import { firstOf, grouped, type MistakeDetector, mistake, restartOf, seen, stepsOf } from './detector.ts';

/** A leader takes a higher term, and stays leader without an election. */
export const leadsOn: MistakeDetector = (run) =>
  firstOf(run.record.steps, (step) => {
    const { node, event, role } = step;
    if (!role?.isLeader) return undefined;
    const [was, message] = [run.statusAt(node, event - 1), run.messageOf(step)];
    if (!was.isLeader || was.term >= role.term || message === undefined) return undefined;
    const source = step.told === 'rpc' ? nameOf(message) : `a reply to ${nameOf(message)}`;
    const what = `adopts term ${role.term} from ${source} but remains leader, although it was elected for term ${was.term}`;
    return [mistake(run, event, what, 'step-down')];
  });

/** The last leader of the run has too few votes of its term. */
export const tooFewVotes: MistakeDetector = (run) => {
  const elections = run.record.steps.filter(({ role }) => role?.isLeader);
  const term = elections.at(-1)?.role?.term ?? 0;
  return firstOf(
    elections.filter(({ role }) => role?.term === term),
    ({ node, event }) => {
      const asked = answeredCalls(run).filter(({ kind, from, to }) => kind === 'vote' && from === node && to !== node);
      if (asked.length === 0 || asked.some(({ isAccepted }) => isAccepted === undefined)) return undefined;
      const got = asked.filter(
        ({ isAccepted, returned = Number.NaN }) =>
          isAccepted && returned <= event && run.statusAt(node, returned).term === term,
      );
      const voters = grouped(
        got.filter((vote) => vote.term === term),
        ({ to }) => to,
      );
      const { length } = groupOf(run, node);
      if ((voters.length + 1) * 2 > length) return undefined;
      const late = got.findLast((vote) => vote.term < term);
      const twice = voters.find((votes) => votes.length > 1)?.[1];
      if (twice?.returned !== undefined && twice.returned > (late?.returned ?? 0)) {
        return [
          mistake(
            run,
            twice.returned,
            `counts the vote of ${run.name(twice.to)} twice in term ${term}`,
            'count-voters',
          ),
        ];
      }
      if (late?.returned === undefined) {
        return [
          mistake(
            run,
            event,
            `becomes leader in term ${term} with ${voters.length + 1} of ${length} votes`,
            'count-voters',
          ),
        ];
      }
      return [
        seen(run, late.replied, `votes for ${run.name(node)} in term ${late.term}`),
        mistake(
          run,
          late.returned,
          `counts a stale vote from term ${late.term} in the election for term ${term}`,
          'late-reply',
        ),
      ];
    },
  );
};

/** A server votes twice in one term. Its own candidacy is a vote, too. */
export const secondVote: MistakeDetector = (run, { evidence }) => {
  const granted = answeredCalls(run).filter(({ kind, isAccepted }) => kind === 'vote' && isAccepted);
  const votes = [
    ...raftCalls(run).flatMap((call) => (call.kind === 'vote' ? { voter: call.from, event: call.sent, call } : [])),
    ...granted.map((call) => ({ voter: call.to, event: call.replied, call })),
  ].sort((a, b) => a.event - b.event);
  const last = run.step(evidence.at(-1)?.event);
  const term = votes.find(({ event }) => event === last?.event)?.call.term ?? last?.role?.term;
  const byVoter = grouped(
    votes.filter(({ call }) => call.term === term),
    ({ voter }) => voter,
  );
  return firstOf(byVoter, ([first, ...later]) => {
    const second = later.findLast(({ call }) => call.from !== first.call.from);
    if (second === undefined) return undefined;
    const { voter, event, call } = second;
    const chosen = first.call.from === voter ? 'itself' : run.name(first.call.from);
    const isNamed = evidence.some((step) => step.event === first.event);
    const before = isNamed ? [] : [seen(run, first.event, `votes for ${chosen} in term ${term}`)];
    const own = run.statusAt(voter, event - 1).term;
    if (own > call.term)
      return [
        ...before,
        mistake(run, event, `grants a stale request from term ${term} while in term ${own}`, 'refuse-old-term'),
      ];
    const cleared = clearedVote(run, voter, first.event, event);
    if (cleared !== undefined)
      return [...before, mistake(run, cleared.event, `${cleared.what} within term ${term}`, 'one-vote')];
    const restart = restartOf(run, voter, first.event, event);
    if (restart !== undefined)
      return [...before, mistake(run, restart, `restarts, and has forgotten its vote for ${chosen}`, 'persist')];
    const named = evidence.find((step) => step.event === event);
    return [
      ...before,
      named === undefined
        ? mistake(run, event, `also votes for ${run.name(call.from)} in term ${term}`, 'one-vote')
        : { ...named, role: 'mistake', rule: 'one-vote' },
    ];
  });
};

/** So many saved states after a vote are read. */
const STATES_MAX = 50;

/** The step between two votes that changed what the server had saved with the first. */
function clearedVote(
  run: RecordedRun,
  node: number,
  first: number,
  second: number,
): { event: number; what: string } | undefined {
  const voteAt = (event: number) => [...stateAt(run, node, event).fields].find(([name]) => /^voted?For$/i.test(name));
  const [name, promised] = voteAt(first) ?? [];
  if (name === undefined || restartOf(run, node, first, second) !== undefined) return undefined;
  const saving = stepsOf(run, node, first, second - 1).filter(({ persists }) => persists !== undefined);
  return firstOf(saving.slice(0, STATES_MAX), ({ event }) => {
    const [was, is] = [JSON.stringify(promised), JSON.stringify(voteAt(event)?.[1] ?? null)];
    return was === is ? undefined : { event, what: `changes ${name} from ${was} to ${is}` };
  });
}

/** The term of a server falls: at its start, or because of a message. */
export const termFalls: MistakeDetector = (run, failure) => {
  const step = run.step(failure.event);
  if (step?.role === undefined) return undefined;
  const { node, event, role, isRestart } = step;
  const fall = `from term ${run.statusAt(node, event - 1).term} to term ${role.term}`;
  if (isRestart) return [mistake(run, event, `restarts, and is back in term ${role.term}`, 'persist')];
  const message = run.messageOf(step);
  if (message === undefined) return undefined;
  const source = `${step.told === 'reply' ? 'a reply to ' : ''}${nameOf(message)}`;
  return [mistake(run, event, `goes back ${fall} because of ${source}`, 'term-grows')];
};
