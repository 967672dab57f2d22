import { nameOf } from '../../record/describe-step.ts';
import { type AnsweredCall, answeredCalls, raftCalls, termAt } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { stateAt } from '../../record/saved-state.ts';
import type { KeyEvent } from '../key-event.ts';
import { firstOf, grouped, type MistakeDetector, mistake, restartOf, seen, stepsOf } from './detector.ts';

/** So many characters of saved states are read in search of one mistake. */
const READ_CHARS_MAX = 3_000_000;

/** A follower is found to lack an entry that it has confirmed, and that no other leader has replaced. */
export const confirmedEntryGone: MistakeDetector = (run) => {
  const calls = answeredCalls(run).filter(({ kind, term, replyTerm }) => kind !== 'vote' && !(replyTerm > term));
  const budget = { chars: READ_CHARS_MAX };
  return firstOf(grouped(calls, ({ to, term }) => `${to} ${term}`).reverse(), (series) => {
    let confirmed: AnsweredCall | undefined;
    /** The calls since then that end before the confirmed entry. */
    let shorter: AnsweredCall[] = [];
    return firstOf(series, (call) => {
      if (call.isAccepted && call.kind === 'append' && call.lastIndex >= (confirmed?.lastIndex ?? 1))
        [confirmed, shorter] = [call, []];
      if (confirmed === undefined) return undefined;
      if (call.isAccepted !== false && call.lastIndex < confirmed.lastIndex) {
        shorter.push(call);
        return shrinks(run, call, confirmed.lastIndex, budget) ? removal(run, confirmed, call) : undefined;
      }
      // Without a saved state, only a refusal shows the loss. A server may also refuse what lies within its snapshot.
      const isDenied =
        call.isAccepted === false &&
        call.index === confirmed.lastIndex &&
        call.logTerm === termAt(confirmed, call.index);
      if (!isDenied || run.savedAt(call.to, call.replied) !== '') return undefined;
      const restart = restartOf(run, call.to, confirmed.replied, call.replied);
      if (restart !== undefined)
        return [mistake(run, restart, `restarts without index ${call.index}, which it had acknowledged`, 'persist')];
      const [cut] = shorter;
      confirmed = cut === undefined ? undefined : confirmed;
      return confirmed && cut && removal(run, confirmed, cut);
    });
  });
};

/** Did the saved log reach an index before a call, and no longer after it? */
function shrinks(
  run: RecordedRun,
  { to, arrived, replied, lastIndex }: AnsweredCall,
  index: number,
  budget: { chars: number },
): boolean {
  if (run.step(arrived)?.persists === undefined && arrived === replied) return false;
  const [before, after] = [run.savedAt(to, arrived - 1), run.savedAt(to, replied)];
  if (after.length >= before.length || budget.chars < 0) return false;
  budget.chars -= before.length + after.length;
  const endAt = (event: number) => {
    const { log, logName, snapshotIndex } = stateAt(run, to, event);
    return logName === undefined ? Number.NaN : snapshotIndex + log.length;
  };
  return endAt(arrived - 1) >= index && endAt(replied) === lastIndex;
}

function removal(run: RecordedRun, confirmed: AnsweredCall, cut: AnsweredCall): KeyEvent[] {
  const what = `removes index ${confirmed.lastIndex} from its log, because an ${nameOf(cut)} of the same leader ends at index ${cut.lastIndex}`;
  return [
    seen(run, confirmed.replied, `acknowledges index ${confirmed.lastIndex} to ${run.name(confirmed.from)}`),
    mistake(run, cut.arrived, what, cut.kind === 'snapshot' ? 'keep-after-snapshot' : 'truncate-on-conflict'),
  ];
}

/** A follower accepts a call although its entry at prevLogIndex is of another term. */
export const acceptsMismatch: MistakeDetector = (run) => {
  const sightings = raftCalls(run)
    .filter(({ kind }) => kind !== 'vote')
    .flatMap((call) => [
      // A call that is repeated by a deposed leader says nothing about its log.
      ...(run.statusAt(call.from, call.sent).term === call.term ? [{ node: call.from, event: call.sent, call }] : []),
      ...(call.arrived === undefined || call.replyTerm > call.term
        ? []
        : [{ node: call.to, event: call.arrived, call }]),
    ])
    .sort((a, b) => a.event - b.event);
  return firstOf(
    grouped(sightings, ({ node }) => node),
    (own) => {
      /** Index → term, as far as the messages of the server show its log. */
      const terms = new Map<number, number>();
      return firstOf(own, ({ node, event, call }) => {
        const { kind, index, logTerm, lastIndex, to } = call;
        // A run ends in the middle of the step that applies a wrong entry, before the reply.
        const isAccepted = call.isAccepted ?? (run.step(event)?.applies === undefined ? undefined : true);
        if (kind === 'snapshot' || (node === to && isAccepted === undefined)) terms.clear();
        if (kind === 'snapshot' || (node === to && !isAccepted) || !Number.isSafeInteger(lastIndex)) return undefined;
        const had = terms.get(index);
        if (node === to && had !== undefined && logTerm > 0 && had !== logTerm) {
          const what = `accepts ${nameOf(call)} with prevLogTerm ${logTerm}, although its entry at index ${index} has term ${had}`;
          return [mistake(run, event, what, 'match-previous')];
        }
        for (let at = index; at <= lastIndex; at++) {
          const term = termAt(call, at);
          if ((terms.get(at) ?? term) !== term) for (const later of terms.keys()) if (later >= at) terms.delete(later);
          if (term > 0) terms.set(at, term);
        }
        return undefined;
      });
    },
  );
};

/** A server takes an entry of a later term and keeps older ones behind it. */
export const keptTail: MistakeDetector = (run) => {
  let chars = READ_CHARS_MAX;
  const storing = answeredCalls(run).filter(({ isAccepted, entries }) => isAccepted && entries.length > 0);
  return firstOf(
    grouped(storing, ({ to, term }) => `${to} ${term}`),
    ([{ to, replied, lastIndex }]) => {
      chars -= run.savedAt(to, replied).length;
      const log = chars < 0 ? [] : stateAt(run, to, replied).log;
      const place = log.findIndex(({ term }, at) => at > 0 && term < log[at - 1]!.term);
      // Before the end of the call, such a step in the terms comes from accepting a call that does not match.
      if (log[place]?.index !== lastIndex + 1) return undefined;
      const what = `keeps index ${log[place]?.index} of term ${log[place]?.term} after an entry of term ${log[place - 1]?.term}`;
      return [mistake(run, replied, what, 'truncate-all')];
    },
  );
};

/** An entry is applied out of order next to a snapshot. */
export const snapshotOutOfTurn: MistakeDetector = (run, failure) => {
  const step = run.step(failure.event);
  const index = step?.applies?.at(-1)?.index;
  if (step === undefined || index === undefined) return undefined;
  const { node, event } = step;
  const boot = stepsOf(run, node, 0, event).findLast(({ told }) => told === 'boot')?.event ?? 0;
  const handed = stepsOf(run, node, boot - 1, event).flatMap(({ installs = [], applies = [] }) => [
    ...installs,
    ...applies,
  ]);
  const before = handed.slice(0, -1).reduce((most, each) => Math.max(most, each.index), 0);
  const snapshot = raftCalls(run).findLast(
    (call) =>
      call.kind === 'snapshot' &&
      call.to === node &&
      (call.arrived ?? 0) > boot &&
      call.index === (index > before ? index - 1 : before),
  );
  if (snapshot?.arrived !== undefined) {
    const what = `applies index ${index} ${index > before ? 'before' : 'after'} delivering the snapshot up to index ${snapshot.index}`;
    return [
      seen(run, snapshot.arrived, `gets a snapshot up to index ${snapshot.index}`),
      mistake(run, event, what, 'snapshot-in-turn'),
    ];
  }
  const hasSnapshot = stepsOf(run, node, 0, boot).some(({ persists }) =>
    persists?.some((saved) => saved.snapshot !== undefined),
  );
  if (handed.length > 1 || !hasSnapshot) return undefined;
  return [
    seen(run, boot, 'restarts from a snapshot'),
    mistake(run, event, `applies index ${index} first, which does not follow its snapshot`, 'snapshot-at-start'),
  ];
};
