import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { stepsOf } from '../obligations/obligation.ts';
import { endOfText, stringsIn, type Write } from '../trail/find-variables.ts';
import { type Holding, QUEUED_MS_MAX, VALUE_END_CHARS } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import { acknowledgmentOf } from './acknowledgments.ts';
import { type Entry, isPlainWrite } from './entries.ts';
import { type KeyChange, keyChangesOf } from './key-changes.ts';
import type { Link } from './link.ts';

/** A text that every language spells alike in a variable. */
const PLAIN = /^[\w .,;:()-]*$/;
/** Within a step with more entries, the record may join the changes of a variable. */
const ENTRIES_MAX = 8;

/** An acknowledged write whose entries have all left the key as it was. */
export function withoutEffect(trail: Trail, write: Write): Link | undefined {
  const { run, key = '' } = trail;
  const { writes, log, isWhole, ofKey } = keyChangesOf(trail);
  const { end = 0, text } = write;
  if (!isWhole || !PLAIN.test(key + text)) return undefined;
  const isStored = ({ write: own, step }: KeyChange) => own === write && step.event <= end;
  if (ofKey.some(isStored) && writes.every((other) => other === write || other.text !== text)) return undefined;
  const committed = log.committedFor(write).filter(({ step }) => step.event <= end);
  const isSure = ({ isShared, command }: (typeof committed)[number]) =>
    !isShared && isPlainWrite(run.value(command), text);
  if (!committed.every(isSure)) return undefined;
  const answer = acknowledgmentOf(run, write);
  const isAtAnswer = ({ node, event }: RecordedStep) => node === answer?.to && event <= answer.replied;
  const entries = committed.map((entry): Entry => ({ ...entry, step: entry.steps.findLast(isAtAnswer) ?? entry.step }));
  const [entry, earlier] = entries.toReversed();
  if (entry === undefined || !entries.every((each) => isSkipped(trail, write, each))) return undefined;
  if (answer === undefined) return { kind: 'unanswered', event: end, write };
  return { kind: 'no-effect', event: entry.step.event, write, answer, entry, earlier };
}

/** Should an entry have changed the key on a server, and has it surely not? */
function isSkipped(trail: Trail, write: Write, { step, index }: Entry): boolean {
  const { run, holdings } = trail;
  const own = holdings.filter((each) => each.step.node === step.node);
  const soon = own.filter((each) => each.step.event >= step.event && each.step.atMs <= step.atMs + QUEUED_MS_MAX);
  const before = own.findLast((each) => each.step.event < step.event);
  if (write.method === 'put' && (stringsIn(before?.value)[0] ?? '') === write.text) return false;
  if (soon.some((each) => each.step.event <= (write.end ?? 0) && mayStore(each, write))) return false;
  const [next] = soon;
  if (next === undefined) return true;
  const handed = stepsOf(run, step.node, step.event - 1, next.step.event).flatMap(({ applies = [] }) => applies);
  // A change that only this entry can have made is its effect, however wrong the value is.
  if (handed.length === 1) return false;
  const isOvertaken = keyChangesOf(trail).log.writing.some(
    (other) =>
      other.index > index &&
      other.steps.some((each) => each.node === step.node && each.event <= Math.min(next.step.event, write.end ?? 0)),
  );
  return !isOvertaken || (handed.length <= ENTRIES_MAX && tellsWritesApart(holdings));
}

function mayStore({ old, value }: Holding, { text }: Write): boolean {
  const begins = (each: string) => each.includes(text.slice(0, VALUE_END_CHARS));
  if (text === '') return stringsIn(value).every((each) => each === '');
  return (
    stringsIn(value).some((each) => each.endsWith(endOfText(text))) ||
    (stringsIn(value).some(begins) && !stringsIn(old).some(begins))
  );
}

/** Otherwise a later write in the same step may hide this one. */
function tellsWritesApart(holdings: readonly Holding[]): boolean {
  return holdings.some(({ step, path }, at) => holdings[at + 1]?.step === step && holdings[at + 1]?.path === path);
}
