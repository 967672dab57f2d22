import { uniqueBy } from '../../base/group-by.ts';
import { isFirstBoot, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { keyEventOf } from '../obligations/key-event.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf, showCall } from '../record/describe-step.ts';
import type { Row } from '../record/row.ts';
import { describeStateChange, stateChangesOf } from '../record/shown-states.ts';
import { itemOf, type StateDifference } from '../record/state-differences.ts';
import { leavesOf, type Story } from './story.ts';

const CHANGES_MAX = 6;

/**
 * The changes of the nodes' states before a check has failed. An invariant has held until its last step. So if that step changes
 * items of a list, such as a slot, the story is that of these items.
 *
 * @param checked the `mistake` is the step after which an invariant fails. Any other step has given a test its latest result.
 */
export function stateStory(run: RecordedRun, code: ParsedCode | undefined, checked: KeyEvent): Story | undefined {
  const step = run.step(checked.event);
  if (step === undefined) return undefined;
  const isOfInvariant = checked.role === 'mistake';
  const isPast = (each: RecordedStep) => each === step || (each.event < step.event && !isFirstBoot(each));
  const items = isOfInvariant ? itemsWithHistory(run, step) : [];
  const differencesIn = (each: RecordedStep) =>
    (stateChangesOf(run).get(each) ?? []).filter((one) => items.length === 0 || items.includes(itemOf(one) ?? ''));
  const told = latestChanges(run, (each) => isPast(each) && differencesIn(each).length > 0);
  const ending = isOfInvariant ? 'and the invariant fails' : 'and then the test fails';
  const changes = told
    .slice(0, CHANGES_MAX)
    .map((each) =>
      stateChangeRow(
        run,
        code,
        each,
        each === step ? { outcome: `, ${ending}` } : { differences: differencesIn(each) },
      ),
    );
  const own = changes.find(({ event }) => event === step.event);
  const last = own ?? { event: step.event, node: step.node, text: `${checked.text}, ${ending}` };
  const earlier = changes.filter((row) => row !== own);
  const ofNode = changes.filter(({ node }) => node === step.node);
  // A result of a node that shows its state comes from that state.
  const source = isOfInvariant || own ? undefined : ofNode[0];
  const behind = isOfInvariant ? [...ofNode.slice(0, 2), ...earlier] : ofNode;
  const [item, other] = items;
  const subject = item !== undefined && other === undefined ? item.replace(/^\./, '') : 'state';
  return {
    title: changes.length > 0 ? `The latest changes of ${subject}` : 'The last result that the test has got',
    rows: [last, ...earlier],
    keyEvents: [
      ...(source ? [{ ...keyEventOf(source, 'before'), isCause: true } as const] : []),
      keyEventOf(last, 'consequence'),
    ],
    quoted: [...new Set(behind)],
    holdsUnderAnyFaults: isOfInvariant,
  };
}

/** The items of lists that a step changes, and that an earlier step on any node has changed, too. */
function itemsWithHistory(run: RecordedRun, step: RecordedStep): string[] {
  const own = new Set((stateChangesOf(run).get(step) ?? []).map(itemOf));
  const earlier = [...stateChangesOf(run)].flatMap(([{ event }, differences]) =>
    event < step.event ? differences : [],
  );
  return [...new Set(earlier.flatMap((each) => itemOf(each) ?? []))].filter((item) => own.has(item));
}

/** The steps that have changed a state, the latest first. A check may compare the nodes, so each one's last step comes before any earlier one. */
export function latestChanges(run: RecordedRun, isWanted: (step: RecordedStep) => boolean): RecordedStep[] {
  const latestFirst = [...stateChangesOf(run).keys()].filter(isWanted).reverse();
  return [...new Set([...uniqueBy(latestFirst, ({ node }) => node), ...latestFirst])];
}

interface Told {
  /** The words after the step's occasion. */
  outcome?: string;
  /** By default, all that the step has made. */
  differences?: readonly StateDifference[];
}

export function stateChangeRow(
  run: RecordedRun,
  code: ParsedCode | undefined,
  step: RecordedStep,
  { outcome = '', differences = stateChangesOf(run).get(step) ?? [] }: Told = {},
): Row {
  const text = `${occasionOf(run, step)}${outcome}: ${describeStateChange(differences)}`;
  return { event: step.event, node: step.node, text, site: code && writerOf(code, step, differences) };
}

/** `gets Finish from coordinator 0`. */
export function occasionOf(run: RecordedRun, step: RecordedStep): string {
  const message = run.messageOf(step);
  if (step.call) return `handles ${showCall(step.call.method, run.value(step.call.args))}`;
  if (step.told === 'boot') return step.isRestart ? 'restarts' : 'starts';
  if (message === undefined) return 'wakes on a timer';
  if (step.told === 'rpc')
    return `gets ${message.isCopy ? 'a duplicate of ' : ''}${nameOf(message)} from ${run.name(message.from)}`;
  return `gets ${message.returned === step.event ? 'the' : 'no'} reply to ${nameOf(message)}`;
}

/**
 * A state is computed from variables with any names, so they are recognized by their values. This is the write that shares most
 * of these with the change of state.
 */
function writerOf(code: ParsedCode, step: RecordedStep, differences: readonly StateDifference[]): number | undefined {
  const leaves = new Set(differences.flatMap(({ before, after }) => [...leavesOf(before), ...leavesOf(after)]));
  const writes = code.variables.differencesIn(step).filter(({ site }) => code.statementAt(site) !== undefined);
  const scores = new Map<number, number>();
  for (const { path, before, after, site } of writes) {
    const texts = [...path.slice(1), before, after];
    const shared = [...leaves].filter((leaf) =>
      texts.some((text) => (leaf.startsWith('"') ? text?.includes(leaf) : text === leaf)),
    );
    const isNamed = differences.some((each) => path.some((segment) => each.path.includes(segment)));
    scores.set(site, (scores.get(site) ?? 0) + shared.length + Number(isNamed));
  }
  const [best] = [...scores].sort(([, a], [, b]) => b - a);
  return best && (best[1] > 0 || scores.size === 1) ? best[0] : undefined;
}
