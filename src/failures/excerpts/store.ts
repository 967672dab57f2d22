import { groupsOf } from '../../base/group-by.ts';
import { showNumber, showTimes } from '../../base/show-number.ts';
import type { RecordedNode, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { attemptsOf, requestsOf } from '../record/requests.ts';
import { timeOf } from '../record/row.ts';
import { senderOf } from '../slice/messages.ts';
import { fieldsIn } from '../slice/state.ts';
import type { Trace } from '../slice/trace.ts';
import type { Effect } from '../source/effects.ts';
import { linkOf } from '../store/link-of.ts';
import { onlyAsks } from '../store/shard-groups.ts';
import { wrongRestoreOf } from '../store/wrong-restore.ts';
import { describeMismatch, mismatchOf } from '../trail/replicas.ts';
import { savingOf } from '../trail/saving-of.ts';
import type { Trail } from '../trail/trail.ts';
import { hasHangingCall } from '../waits/call-waits.ts';
import { ofLink } from './link-lines.ts';
import { type Passage, type PassagesByRole, subjectOf, type Traced } from './passage.ts';
import { hasDecisivePause } from './pause.ts';
import { mentions, refusalOf, serviceLinesIn } from './service-lines.ts';
import { ofStall } from './stall.ts';
import { ofKeyStory } from './wrong-value.ts';

const CLIENT_LEAD = 'The waiting client is here';
/** With these replies of the handouts, a clerk should return. */
const FINAL = /^(OK|ErrNoKey|ErrVersion|ErrMaybe)$/;

/** Adds what was seen in a store to the passages that any failure has. A broken rule, a stack and a pause know more. */
export function withStore(general: PassagesByRole, traced: Traced): PassagesByRole {
  const { full, cause, stack, failure, sources } = traced;
  const { trace } = sources;
  const { trail, story } = full.store ?? {};
  const { rule } = full.wrongStep ?? {};
  const isOfRestore = rule === 'services.linearizability/restore-snapshot';
  const mayBeRestore = trail?.question.kind === 'wrong-value' || trail?.question.kind === 'hang';
  const restore = mayBeRestore ? ofRestore(trace, trail, isOfRestore) : [];
  if (isOfRestore && trail?.key !== undefined && restore.length > 0) return { ...general, place: [], step: restore };
  // The run does not show whether the saving or the restoring has lost something.
  if (isOfRestore) {
    const coders = restore.flatMap(({ subjects, isAside }) => (isAside ? [] : { subjects }));
    return { ...general, [cause.place ? 'snapshot' : 'restore']: coders };
  }
  const hasOwnLines = failure.holds ?? (stack[0] && cause.place) ?? full.suspects.find(({ isProved }) => isProved);
  const link = trail && rule !== undefined ? linkOf(trail) : undefined;
  const ofBroken = trail && link && link.event === full.wrongStep?.event ? ofLink(trace, trail, link, story) : [];
  if (ofBroken.length > 0) return { ...general, place: [], step: ofBroken };
  if (rule !== undefined || hasOwnLines || hasDecisivePause(traced)) return general;
  const wait = mayBeSlow(traced) ? ofLongestWait(trace) : undefined;
  if (wait) return { ...general, [wait.isSleep ? 'sleep' : 'slowRpc']: [wait] };
  const own = story ? ofKeyStory(trace, story, trail?.answer) : [];
  const aside = own[0]?.isGuess ? [] : own.filter(({ isAside }) => isAside);
  if (own.length > 0)
    return { restore, row: own.filter((each) => !aside.includes(each)), symptom: general.place ?? [], aside };
  if (cause.place !== undefined) return { ...general, restore };
  const ofHang = trail ? ofRefusal(traced, trail) : [];
  // The table has the words of the client's wait.
  const told = full.table && full.waits[0]?.call && full.stall[0]?.text;
  const waits = (general.wait ?? []).map((each) =>
    told && each.lead === told ? { ...each, lead: CLIENT_LEAD } : each,
  );
  return { restore, row: ofHang.length > 0 ? ofHang : [...(general.step ?? []), ...waits] };
}

/** The condition under which a server refuses a client, or another server for which the client may be waiting. */
function ofRefusal(traced: Traced, { run }: Trail): Passage[] {
  const { waits } = traced.full;
  const { answers, text } = waits.findLast((each) => each.answers !== undefined) ?? {};
  const request = requestsOf(run).find(({ sent, to }) => sent === answers?.sent && to === answers.to);
  if (!request || FINAL.test(String(request.err)) || waits.some((each) => each.isOfRaft ?? each.isOfMove)) return [];
  const rest = ofWaits(traced, 'server').map((each, at) => (at === 0 ? { subjects: each.subjects } : each));
  const refusal = refusalOf(traced.sources.trace, request, `${run.name(request.to)} ${text}`);
  // Without the name of an error, the reply may be meant as a success, which the clerk fails to see.
  return [...refusal, ...rest, ...(request.err ? [] : ofWaits(traced, 'client'))];
}

function ofWaits(traced: Traced, kind: RecordedNode['kind']): Passage[] {
  const { stall, explanation } = traced.full;
  // The recorded waits are the last facts. A stack before them is that of the test's own call.
  const facts = traced.cause.stall?.slice(-stall.length) ?? [];
  const isOwn = (_: unknown, at: number) => onlyAsks(explanation.run, stall[at]?.node ?? -1) === (kind === 'client');
  return ofStall(traced, traced, facts.filter(isOwn));
}

/** A course's test says only in words that it was too slow, so any failure without a wrong result or a hanging call may be that. */
function mayBeSlow({ failure, full }: Traced): boolean {
  const { run } = full.explanation;
  if (run.record.original === undefined) return full.question?.isSlow === true;
  return !hasHangingCall(run) && (full.question?.kind === 'complaint' || failure.kind === 'liveness');
}

/** A line is worth quoting if a client has spent this share of the run there. */
const SHARE_MIN = 0.25;
/** Every busy client spends its time in RPCs. The course's tests of speed allow a little more than this for each. */
const SLOW_RPC_MS = 30;

/** The line at which a client has waited longest in all: a sleep, or an RPC. `isSleep` tells which. */
function ofLongestWait(trace: Trace): (Passage & { isSleep: boolean }) | undefined {
  const { run, program } = trace;
  const waits = groupsOf(attemptsOf(run), ({ node }) => node).flatMap(([{ node }]) =>
    trace.stepsOf(node).flatMap((step, at, steps) => {
      const before = steps[at - 1];
      if (before === undefined || before.returns) return [];
      const message = step.told === 'reply' ? run.messageOf(step) : undefined;
      const sleeps = step.told === 'timer' ? serviceLinesIn(trace, before) : [];
      const sleep = sleeps.find(({ stmt }) => program.does(stmt, 'sleep') || /\bsleep\(/.test(stmt.text));
      const { stmt } = (message ? senderOf(trace, message) : sleep) ?? {};
      return stmt ? { node, stmt, ms: step.atMs - before.atMs, isSleep: message === undefined } : [];
    }),
  );
  const [longest] = groupsOf(waits, ({ node, stmt }) => `${node} ${stmt.func.file}:${stmt.line}`)
    .map((alike) => ({ ...alike[0], times: alike.length, ms: alike.reduce((sum, { ms }) => sum + ms, 0) }))
    .sort((a, b) => b.ms - a.ms);
  const { endMs, runEndMs } = run.record;
  const tracedMs = run.step(run.record.code?.fullAt)?.atMs ?? endMs;
  if (longest === undefined || longest.ms < SHARE_MIN * tracedMs) return undefined;
  const { node, stmt, times, ms, isSleep } = longest;
  if (!isSleep && ms < times * SLOW_RPC_MS) return undefined;
  const whole = `${runEndMs === undefined && tracedMs === endMs ? 'the run’s' : 'the first'} ${showNumber(tracedMs / 1_000, 1)} s`;
  const lead = `${run.name(node)} waits here ${showTimes(times)}, for ${showNumber(ms / 1_000, 1)} s of ${whole}`;
  return { lead, subjects: [{ file: stmt.func.file, line: stmt.line }], isSleep };
}

/**
 * The first variable that differs after a restore, with the lines that have read and written the snapshot.
 *
 * @param isTold true if the wrong step's own words introduce the first passage.
 */
function ofRestore(trace: Trace, trail: Trail, isTold: boolean): Passage[] {
  const { run, code, program } = trace;
  const wrong = wrongRestoreOf(trail);
  if (wrong === undefined) return [];
  const { divergence, restore } = wrong;
  const mismatch = mismatchOf(code, divergence, trail.marks);
  const names = fieldsIn(divergence.variable.slice(divergence.variable.length > 1 ? 1 : 0)).map((each) =>
    each.slice(1),
  );
  const lineIn = (step: RecordedStep | undefined, effect: Effect) => {
    const all = serviceLinesIn(trace, step);
    const coder = all.findLast(({ stmt }) => program.does(stmt, effect));
    const own = all.filter(({ stmt }) => stmt.func === coder?.stmt.func);
    const naming = own.findLast(({ stmt }) => names.some((name) => mentions(stmt, name)));
    return { line: naming ?? coder, isNamed: naming !== undefined };
  };
  const read = lineIn(restore, 'decode');
  const saved = lineIn(savingOf(run, restore), 'encode');
  const what = `${run.name(restore.node)} ${restore.isRestart ? 'restarts' : 'gets a snapshot'} at ${timeOf(run, restore.event)}`;
  const sentence = `${what}; ${describeMismatch(divergence, mismatch)}`;
  const ran = serviceLinesIn(trace, restore);
  // A service may ignore the snapshot, or have an encoding of its own. Without a decoder, the encoder is no suspect.
  const other = read.line ? undefined : (ran.findLast(({ stmt }) => /snapshot/i.test(stmt.text)) ?? ran.at(-1));
  if (other && isTold) return [{ subjects: [subjectOf(other)], isAside: true }];
  if (other) return [{ lead: `${sentence}. That step runs this line`, subjects: [subjectOf(other)], isAside: true }];
  return (saved.isNamed ? [read, saved] : [saved, read])
    .flatMap(({ line }) => line ?? [])
    .map((line, at) => {
      const here = `The snapshot is ${line === read.line ? 'read' : 'written'} here`;
      return {
        lead: at > 0 ? here : isTold ? undefined : `${sentence}. ${here}`,
        // The values of these lines are whole snapshots.
        subjects: [{ ...subjectOf(line), execution: undefined }],
      };
    });
}
