import { describeStep } from '../../failures/record/describe-step.ts';
import { groupName } from '../../failures/record/requests.ts';
import { groupLabel } from '../../failures/store/shard-groups.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { isInPeriod, type LogView, namesNode } from '../log/log-view.ts';

/** One item of a list about a recorded run. */
export interface Row {
  step: RecordedStep;
  /** The other steps that the row tells of, such as the arrival of an RPC and its reply. */
  laterSteps?: readonly RecordedStep[];
  /** True for a call that never ends. It belongs to every later period. */
  isOpen?: boolean;
  receiver?: number;
  /** A row can repeat only the last row of its node that has the same subject. */
  subject: string;
  /** It does so if this is the same, too. */
  outcome: string;
  /** The ids in which repeats may differ. */
  ids?: string;
  /** True if the other servers of the group may do the very same. */
  isReplicated?: boolean;
  /** A list may have far more rows than it shows, so their words and data are made on demand. */
  text(isWhole: boolean): string;
  data(): object;
}

/** A row that says what happens in a step. @param outcomes those of a condition in it. */
export function stepRow(run: RecordedRun, step: RecordedStep, outcomes: readonly boolean[] = []): Row {
  const ways = [...new Set(outcomes)].map((holds) => (holds ? 'yes' : 'no')).join(' and ');
  const text = `${ways && `${ways}: `}${describeStep(run, step).text}`;
  return {
    step,
    subject: '',
    outcome: text,
    isReplicated: step.applies !== undefined,
    text: () => text,
    data: () => ({ kind: 'step', outcomes }),
  };
}

/** The nodes that a word of `--server` means. A number is that of a group only if no server has it. */
export function nodesCalled(word: string, run: RecordedRun): number[] {
  const all = [...run.record.nodes.keys()];
  const aliasOf = (node: number) => run.record.nodes[node]?.alias;
  const named = all.filter((node) => namesNode(word, run.name(node)) || word === aliasOf(node));
  const group = /^\d+$/.test(word) ? `group ${word}` : word;
  const isInGroup = (node: number) =>
    [groupLabel(run, node), groupName(run, node)].some((name) => namesNode(group, name));
  const hasGid = (node: number) => namesNode(group, `group ${/\d+/.exec(aliasOf(node) ?? '')?.[0]}`);
  return [named, all.filter(isInGroup), all.filter(hasGid)].find(({ length }) => length > 0) ?? [];
}

/** The rows that `--server`, `--from` and `--to` leave. */
export function rowsInView<Each extends Row>(rows: readonly Each[], view: LogView, run: RecordedRun): Each[] {
  const nodes = view.servers?.flatMap((word) => nodesCalled(word, run));
  return rows.filter(
    ({ step, laterSteps = [], receiver, isOpen }) =>
      (nodes?.some((node) => node === step.node || node === receiver) ?? true) &&
      [step, ...laterSteps].some(({ atMs }) => isInPeriod(atMs, isOpen ? { toMs: view.toMs } : view)),
  );
}
