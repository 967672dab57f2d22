import type { RecordedNode } from '../../testkit/lab-test/observed-run/run-record.ts';
import { isOfSpeed } from '../explain/record-for.ts';
import { requestsOf } from '../record/requests.ts';
import { onlyAsks } from '../store/shard-groups.ts';
import type { Trail } from '../trail/trail.ts';
import { hasHangingCall } from '../waits/call-waits.ts';
import { ofLongestWait } from './longest-wait.ts';
import type { Passage, PassagesByRole, Traced } from './passage.ts';
import { ofRestore } from './restore.ts';
import { refusalOf } from './service-lines.ts';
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
  const restore = trail && trail.failure.kind !== 'performance' ? ofRestore(trace, trail) : [];
  const { rule } = full.wrongStep ?? {};
  // The run does not show whether the saving or the restoring has lost something.
  if (rule === 'restore-snapshot') {
    const coders = restore.flatMap(({ subjects, isAside }) => (isAside ? [] : { subjects }));
    return { ...general, [cause.place ? 'snapshot' : 'restore']: coders };
  }
  const hasOwnLines = failure.holds ?? (stack[0] && cause.place) ?? full.suspects.find(({ isProved }) => isProved);
  if (rule !== undefined || hasOwnLines) return general;
  const wait = mayBeSlow(traced) ? ofLongestWait(trace) : undefined;
  if (wait) return { ...general, [wait.isSleep ? 'sleep' : 'slowRpc']: [wait] };
  const own = story ? ofKeyStory(trace, story, trail?.answer) : [];
  const aside = own[0]?.isGuess ? [] : own.filter(({ isAside }) => isAside);
  if (own.length > 0)
    return { restore, row: own.filter((each) => !aside.includes(each)), symptom: general.place ?? [], aside };
  if (cause.place !== undefined) return { ...general, restore };
  const ofHang = trail ? ofRefusal(traced, trail) : [];
  // The table has the words of the client's wait.
  const told = full.store?.table && full.waits[0]?.call && full.stall[0]?.text;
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
  if (!request || FINAL.test(String(request.err)) || waits.some(({ isOfRaft }) => isOfRaft)) return [];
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
  if (run.record.original === undefined) return isOfSpeed(failure);
  return !hasHangingCall(run) && (full.failure?.kind === 'performance' || failure.kind === 'liveness');
}
