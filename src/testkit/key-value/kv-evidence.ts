import { versionedKvModel } from 'porcupine-ts';
import type { KvOperation, VersionedOperation } from '../../checker/kv-history.ts';
import { abbreviate } from '../../harness/trace/abbreviate.ts';
import { type Evidence, evidence, type Sighting } from '../lab-test/failure.ts';
import { showEnd } from '../lab-test/observations/anomalies.ts';
import type { Answer } from '../servers/answer-log.ts';
import type { AppliedLog } from '../servers/applied-log.ts';

/** The events of an operation that has returned, as its history keeps them. */
export interface OperationEvents {
  /** The client, and the event in which its operation returned. */
  returned: Sighting;
  answer: Answer | undefined;
}

/** People do not follow more steps than this. */
const SHOWN_MAX = 3;

/**
 * The steps that show why a history is not linearizable: writes that were acknowledged, and the get that missed them or
 * saw too much.
 *
 * @param culprits the operations that conflict, the surprising one last.
 * @param logs where the operations were applied, as far as the harness sees it.
 */
export function kvEvidence(
  culprits: readonly KvOperation[],
  { logs, isTwice }: { logs: readonly AppliedLog[]; isTwice: boolean },
): Evidence[] {
  const clashing = culprits.slice(-SHOWN_MAX);
  const read = clashing.findLast(({ input }) => input.op === 'get')?.output ?? '';
  const missed = clashing.filter(({ input }) => input.op === 'get' || !read.includes(input.value));
  const isMissing = !isTwice && missed.some(({ input }) => input.op !== 'get');
  // A write that the get shows is no evidence against it.
  const steps = (isMissing ? missed : clashing).flatMap((operation) => {
    const events = operation.metadata as OperationEvents | undefined;
    if (operation.input.op !== 'get') {
      const copies = isTwice ? twoCopiesOf(operation.input.value, logs) : undefined;
      return copies ?? (events === undefined ? [] : [acknowledged(operation, events.returned)]);
    }
    const value = `${callOf(operation.input)} with ${showEnd(operation.output ?? '')}`;
    return events === undefined ? [] : [answered(isTwice ? 'consequence' : 'mistake', events, value)];
  });
  return steps.sort((a, b) => a.event - b.event).slice(-SHOWN_MAX);
}

function acknowledged({ input }: KvOperation, returned: Sighting): Evidence {
  return evidence('before', returned, { kind: 'learns-of-write', call: callOf(input) });
}

/**
 * The same for a store with versions: the returns of the operations that clash.
 *
 * @param culprits the surprising one comes last.
 * @param isEither true if any of them may be the wrong one.
 */
export function versionedEvidence(culprits: readonly VersionedOperation[], isEither: boolean): Evidence[] {
  const steps = culprits.flatMap(({ input, output, metadata }, at) => {
    const events = metadata as OperationEvents | undefined;
    if (events === undefined) return [];
    const what = `${versionedKvModel.describeOperation?.(input, output)}`;
    if (!isEither && at === culprits.length - 1) return [answered('mistake', events, what)];
    return [evidence(isEither ? 'consequence' : 'before', events.returned, { kind: 'returns-from', call: what })];
  });
  return steps.sort((a, b) => a.event - b.event);
}

function answered(role: Evidence['role'], { returned, answer }: OperationEvents, value: string): Evidence {
  if (answer === undefined) return evidence(role, returned, { kind: 'returns-from', call: value });
  return evidence(role, answer, {
    kind: 'answers-call',
    client: returned.node.spec.name,
    call: value,
    applied: answer.applied,
  });
}

/**
 * The two entries that hold a text, each where it was first applied: a retry is in the log, too, and must change nothing.
 * Undefined for more than two, because any later one may be the one that took effect.
 */
function twoCopiesOf(text: string, logs: readonly AppliedLog[]): Evidence[] | undefined {
  const command = JSON.stringify(text);
  const copies = logs.flatMap((log) => log.entriesWith(command));
  if (copies.length !== 2) return undefined;
  return copies.map(({ index, ...sighting }, copy) =>
    copy === 0
      ? { ...evidence('before', sighting, { kind: 'applies-command', command, index }), index }
      : { ...evidence('mistake', sighting, { kind: 'receives-command-again', command, index }), index },
  );
}

function callOf(input: KvOperation['input']): string {
  const args = input.op === 'get' ? [input.key] : [input.key, input.value];
  return `${input.op}(${args.map((arg) => abbreviate(JSON.stringify(arg))).join(', ')})`;
}
