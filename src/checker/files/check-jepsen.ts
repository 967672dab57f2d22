import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { Value } from '../history.ts';
import { linearizability } from '../levels/linearizability.ts';
import type { CheckOptions } from '../verdict.ts';
import { type CheckedFile, checkLevel, checkObject, notingNoSuccess, toldVerdict } from './check-subject.ts';
import { canonicalText } from './edn.ts';
import { type OpenedFile, readOperations } from './history-file.ts';
import { type JepsenHistory, JepsenParser } from './jepsen.ts';
import { asAccesses, asObjectOperations, subjectOfJepsen, withInitial } from './jepsen-workloads.ts';
import { findSubject, isLevel, isSharedObject, type Subject } from './subjects.ts';
import { eventualSet } from './workloads/eventual-set.ts';
import { JEPSEN_WORKLOADS } from './workloads/registry.ts';
import { checkWorkload, type WorkloadOptions } from './workloads/workload.ts';

/** The question about a file, as far as the user has put it. */
export interface CheckRequest extends WorkloadOptions {
  named: Subject | undefined;
  /** The value of all registers before their first write. */
  initial: Value | undefined;
  budgets: CheckOptions;
}

/** Judges a history of Jepsen. @throws ParseError for an operation that does not fit the subject. */
export async function checkJepsen(file: OpenedFile, request: CheckRequest): Promise<[Subject, CheckedFile]> {
  const { named, initial } = request;
  const recorded = await readOperations(file, new JepsenParser(file.start));
  const subject = subjectOf(recorded, named);
  // Under a level that ignores real time, the writes that stand for the initial value could come last.
  if (initial !== undefined && !['register', 'cas-register', 'strict-serializability'].includes(subject.id)) {
    throw new LabsError('bad-option', `--initial cannot be used with ${subject.id}`, {
      hint: '--initial sets the initial value of registers that are checked for linearizability or strict serializability',
    });
  }
  const history = initial === undefined ? recorded : withInitial(recorded, asInHistory(initial, recorded));
  const checked = notingNoSuccess(judge(file, history, subject, request), recorded);
  const remarks = subject.id.endsWith('register') && checked.anomaly === 'stale-read' ? aboutNil(checked) : [];
  if (checked.anomaly === 'phantom' && initial === undefined && subject.id.endsWith('register')) {
    remarks.push('registers begin with nil here; --initial VALUE names another value');
  }
  const reason = checked.reason && [checked.reason, ...remarks].join('\n');
  return [subject, { ...checked, reason, operations: recorded.length }];
}

function subjectOf(history: JepsenHistory, named: Subject | undefined): Subject {
  // Jepsen's set only grows, and promises no order.
  if (named?.id === 'set') return eventualSet;
  if (named !== undefined && named !== linearizability) return named;
  const workload = JEPSEN_WORKLOADS.find(({ recognizes }) => recognizes(history));
  return workload === undefined ? findSubject(subjectOfJepsen(history)) : (named ?? workload);
}

/** `--initial empty` also means the keyword `:empty`. */
function asInHistory(initial: Value, history: JepsenHistory): Value {
  const keyword = `:${initial}`;
  return typeof initial === 'string' && history.some(({ value }) => [value].flat(2).includes(keyword))
    ? keyword
    : initial;
}

function judge(
  file: OpenedFile,
  history: JepsenHistory,
  subject: Subject,
  { budgets, ...options }: CheckRequest,
): CheckedFile {
  if (isLevel(subject)) return checkLevel(file, subject, asAccesses(history), budgets);
  if (isSharedObject(subject)) {
    const model = { ...subject.model, partitionKey: (input: unknown) => (input as { key?: string }).key ?? '' };
    return checkObject(file, model, asObjectOperations(history, subject.id), budgets);
  }
  return toldVerdict(checkWorkload(subject, history, options), history.length, (place) => {
    const { line, f, value, process } = history[place]!;
    return { line, operation: `${f} ${shownLine(canonicalText(value), 80)} by client ${process}` };
  });
}

/** The reason why Knossos may accept a history that is illegal. */
function aboutNil({ witness }: CheckedFile): string[] {
  const hasNil = witness.some(({ operation }) => operation.startsWith('read() → null'));
  return hasNil ? ['Knossos accepts every read of nil, so it overlooks a value that has vanished'] : [];
}
