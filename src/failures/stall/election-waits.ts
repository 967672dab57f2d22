import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { describeSeries, receiverOf, seriesOf } from './exchange.ts';
import { type Group, liveGroups, sending, sendingAppends, TIMEOUT_MS_MAX } from './group.ts';
import { type Effect, eventBeforeEnd, msAt, PATIENCE_MS, type Question, timeOf, type Wait } from './wait.ts';

const WINNING: Effect = {
  isIn: ({ role }) => role?.isLeader === true,
  statement: /[^=!<>]= *\S*leader'?;?$|\((\w+\.)?\w*leader\)$/i,
};
const RESETTING = /(reset|restart)\w*(timer|timeout|election)\w*\(|timer\w*\.(reset|restart)\(/i;
/** Heartbeats come more often than this. */
const SILENCE_MS = 300;

/** The reasons why a group has no lasting leader: nobody stands, the votes are denied, or they are not counted. */
export function electionWaits(group: Group): Wait[] {
  const { run, servers, present, calls, since } = group;
  const overdue = eventBeforeEnd(run, TIMEOUT_MS_MAX);
  const hasLed = (node: number) =>
    run.changesOf(node).some(({ at, isLeader }) => isLeader && at > Math.max(since, overdue));
  if (present.some(hasLed)) return interruption(group);
  const votes = calls.filter(({ kind }) => kind === 'vote');
  const waits: Wait[] = [];
  const idle = present.find((node) => !votes.some(({ from, sent }) => from === node && sent > overdue));
  if (idle !== undefined) {
    const effect = sending(run, ({ kind }) => kind === 'vote', /RequestVote['"]/);
    const quiet = votes.findLast(({ from }) => from === idle)?.sent ?? since;
    waits.push({
      node: idle,
      text: `has started no election since ${timeOf(run, quiet)}`,
      questions: [
        { kind: 'missing', effect, since: quiet },
        { kind: 'latest', statement: RESETTING },
      ],
    });
  }
  const won = [...groupBy(votes, ({ from, term }) => `${from} ${term}`).values()].findLast((election) => {
    const voters = election.filter(({ isAccepted, returned }) => isAccepted && returned !== undefined);
    return new Set([election[0]!.from, ...voters.map(({ to }) => to)]).size * 2 > servers.length;
  })?.[0];
  if (won !== undefined && won.sent > overdue) {
    const text = `got a majority of the votes for term ${won.term}, but did not become leader`;
    return [{ node: won.from, text, questions: [{ kind: 'missing', effect: WINNING, since: won.sent - 1 }] }];
  }
  const node = votes.at(-1)?.from;
  const own = votes.filter(({ from }) => from === node);
  const series = seriesOf(run, own);
  const [first] = series;
  if (node === undefined || first === undefined) return waits;
  const text = `has won no election since ${timeOf(run, own[0]!.sent)}: ${describeSeries(run, series)}`;
  const questions: Question[] = first.end === 'refused' ? [] : [{ kind: 'missing', effect: WINNING, since }];
  return [...waits, { node, text, questions }, ...(first.end === 'answered' ? [] : receiverOf(run, first))];
}

/** The last election that a follower has started although its leader was there. */
export function needlessElection(run: RecordedRun): Wait[] {
  return liveGroups(run).flatMap(interruption);
}

function interruption({ run, present, calls, since }: Group): Wait[] {
  const leaderBefore = ({ from, sent, term }: (typeof calls)[number]) =>
    present.find(
      (node) => node !== from && run.statusAt(node, sent).isLeader && run.statusAt(node, sent).term === term - 1,
    );
  // A server that has just been reconnected is right to stand.
  const call = calls.findLast(
    (each) =>
      each.kind === 'vote' && msAt(run, each.sent) > msAt(run, since) + PATIENCE_MS && leaderBefore(each) !== undefined,
  );
  const [leader, step] = [call && leaderBefore(call), run.step(call?.sent)];
  if (leader === undefined || step === undefined) return [];
  const heard = calls.findLast(
    ({ from, to, arrived = step.event }) => from === leader && to === step.node && arrived < step.event,
  );
  const silenceMs = step.atMs - msAt(run, heard?.arrived ?? since);
  const text = `started an election at ${timeOf(run, step.event)}, after ${showNumber(silenceMs, 0)} ms without an RPC from its leader`;
  const accepted = run.record.steps.filter(({ role }) => role === undefined);
  const candidate: Wait = { node: step.node, text, questions: [{ kind: 'refusal', step, accepted }] };
  if (silenceMs < SILENCE_MS) return [candidate];
  const quiet =
    calls.findLast(({ from, to, sent }) => from === leader && to === step.node && sent < step.event)?.sent ?? since;
  const missing: Question = { kind: 'missing', effect: sendingAppends(run), since: quiet, until: step.event };
  return [
    candidate,
    { node: leader, text: `was leader, and had last sent it an RPC at ${timeOf(run, quiet)}`, questions: [missing] },
  ];
}
