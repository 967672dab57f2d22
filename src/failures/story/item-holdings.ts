import { groupsOf } from '../../base/group-by.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { applyChange, noVariables, type Variable } from '../own-code/variable.ts';
import { leavesOf } from './story.ts';

/** A step after which a variable holds an item more or less often. */
export interface ItemChange {
  step: RecordedStep;
  /** As `--var` takes it. */
  variable: string;
  before: number;
  after: number;
  site: number | undefined;
}

/** The record has only both ends of a longer string. */
const CUT_STRING = /" \(length \d+\)$/;

/** An argument of an operation as JSON, and the events between which it is followed. */
interface Followed {
  item: string;
  from: number;
  until: number;
}

/**
 * Follows an item through the servers' variable that stores it. Others hold it only on its way, or as a cached result. So the store
 * is the variable in which most servers still have the item. If none has, it is the one from which the wrong result can come.
 */
export function storedChanges(
  run: RecordedRun,
  code: ParsedCode,
  { result, ...followed }: Followed & { result: Json },
): ItemChange[] {
  const servers = [...run.record.nodes.keys()].filter((node) => !run.isClient(node));
  const all = servers
    .flatMap((node) => changesOn(run, code, node, followed))
    .sort((a, b) => a.step.event - b.step.event);
  const holders = (own: readonly ItemChange[]) =>
    groupsOf(own, ({ step }) => step.node).filter((ofNode) => ofNode.at(-1)?.after).length;
  const shown = leavesOf(result).filter((leaf) => leaf !== '""');
  const roots = servers.map((node) => code.variables.at(node, followed.until));
  const hasResult = (name: string) =>
    shown.length === 0 ||
    roots.some(({ parts = [] }) =>
      [...parts].some(
        ([segment, part]) => showPath([segment]) === name && shown.some((leaf) => countIn(part, leaf) > 0),
      ),
    );
  const stores = groupsOf(all, ({ variable }) => variable)
    .filter((own) => own.some(({ step, before, after }) => step.told !== 'boot' && after > before))
    .filter((own) => holders(own) > 0 || hasResult(own[0].variable));
  return stores.sort((a, b) => holders(b) - holders(a))[0] ?? [];
}

function changesOn(run: RecordedRun, code: ParsedCode, node: number, { item, from, until }: Followed): ItemChange[] {
  let root = code.variables.at(node, from);
  const counts = new Map([...(root.parts ?? [])].map(([name, variable]) => [name, countIn(variable, item)]));
  const steps = run.record.steps.filter((step) => step.node === node && step.event > from && step.event <= until);
  return steps.flatMap((step) => {
    const { changes = [], told, event } = step;
    if (told === 'boot') root = noVariables();
    for (const change of changes) applyChange(root, code.variables.shown(change), event);
    const names = new Set([...(told === 'boot' ? counts.keys() : []), ...changes.flatMap(([[name]]) => name ?? [])]);
    return [...names].flatMap((name) => {
      const variable = root.parts?.get(name);
      const before = counts.get(name) ?? 0;
      const after = variable ? countIn(variable, item) : 0;
      if (after === before || (after < before && variable && hasCutString(variable))) return [];
      counts.set(name, after);
      const own = changes.filter(([path]) => path[0] === name);
      const [, , site] =
        own.find(([, value]) => JSON.stringify(value).includes(item.replaceAll('"', ''))) ?? own[0] ?? [];
      return { step, variable: showPath([name]), before, after, site };
    });
  });
}

function countIn({ text, parts }: Variable, item: string): number {
  if (parts !== undefined) return [...parts.values()].reduce((sum, part) => sum + countIn(part, item), 0);
  if (!item.startsWith('"') || !text.startsWith('"')) return Number(text === item);
  return text.replace(CUT_STRING, '').split(item.slice(1, -1)).length - 1;
}

function hasCutString({ text, parts }: Variable): boolean {
  return parts === undefined ? CUT_STRING.test(text) : [...parts.values()].some(hasCutString);
}
