import { groupBy } from '../../base/group-by.ts';
import type { Change } from '../../harness/nodes/variables/changes.ts';
import { showChange, showPath, UNREAD } from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import {
  applyChange,
  asValue,
  noVariables,
  overlaps,
  type Path,
  type Variable,
  variableAt,
  type Writer,
} from '../own-code/variable.ts';
import { hasAllChanges } from '../record/completeness.ts';
import { groupName } from '../record/requests.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { serviceChanges } from './holdings.ts';

/** A server at a moment at which its service has taken all entries up to an index, and no others. */
export interface Replica {
  node: number;
  event: number;
  /** Its last start from its disk, or its last snapshot from Raft, if it has not agreed with another server since. */
  restore: RecordedStep | undefined;
}

/** Two servers of a group have applied the same entries, and have different values of a variable. */
export interface Divergence {
  variable: Path;
  index: number;
  /** The one that has been restored, if either has. */
  odd: Replica;
  other: Replica;
}

/** The smallest part of a variable in which two replicas differ. */
interface Mismatch {
  path: Path;
  has: string;
  due: string;
}

/** These values say nothing about a state machine, or are what gob leaves out. */
const BLANK = /^(nil|null|undefined|0|false|""|chan.*|at .* ms|→.*|a promise)$/;
const VALUE_CHARS = 48;

/**
 * The variables of the state machine: those that get values when entries are applied. The tables of waiting requests are filled
 * on the leader before that, and tables by log index are no part of the state.
 */
export function replicatedVariables(run: RecordedRun, code: ParsedCode): Path[] {
  const writes = run.record.steps.flatMap((step) =>
    step.told === 'boot' || step.installs !== undefined
      ? []
      : serviceChanges(code, step).flatMap((change) =>
          change[1] === null || change[1] === UNREAD ? [] : { step, change },
        ),
  );
  const variableOf = ([path]: Change) => {
    const end = path.findIndex((segment) => segment.startsWith('['));
    return end < 0 ? path : path.slice(0, end);
  };
  const ofRaft = groupBy(
    run.record.steps.flatMap(({ changes = [] }) => changes.filter(([, , site]) => isOfRaft(code.statementAt(site)))),
    (change) => variableOf(change).join(''),
  );
  return [...groupBy(writes, ({ change }) => variableOf(change).join('')).values()].flatMap((own) => {
    const variable = variableOf(own[0]!.change);
    // Some changes of Raft's variables have no line, or that of a service which runs in the same step.
    if ((ofRaft.get(variable.join(''))?.length ?? 0) >= own.length) return [];
    const applying = own.filter(({ step }) => step.applies !== undefined);
    const isShared =
      applying.length === own.length ||
      applying.some(({ step }) => !run.statusAt(step.node, step.event).role?.isLeader);
    const nodes = new Set(own.map(({ step }) => step.node));
    const appliedSteps = run.record.steps.filter(({ node, applies }) => applies && nodes.has(node)).length;
    // Other numbers count entries, bytes or time, and so change with most entries, with a snapshot, or without an entry.
    const isNumbering =
      applying.length === own.length &&
      applying.length * 2 < appliedSteps &&
      applying.every(({ step }) => !step.persists?.some(({ snapshot }) => snapshot));
    const isState = applying.some(({ step, change: [path, value] }) => {
      const key = path[variable.length];
      if (key !== undefined) return !step.applies?.some(({ index }) => key === `[${index}]`);
      return typeof value !== 'string' || isNumbering;
    });
    return isShared && isState ? [variable] : [];
  });
}

/** The first divergence of each variable of the state machine at each server, in the order of time. */
export function divergencesOf(run: RecordedRun, variables: readonly Path[]): Divergence[] {
  const { nodes, steps, stops } = run.record;
  const groups = nodes.map((_, node) => groupName(run, node));
  const roots = nodes.map(noVariables);
  const restores = nodes.map((): (RecordedStep | undefined)[] => []);
  /** By node and variable: is it known to be wrong? Then it is no measure for others. */
  const spoiled = nodes.map(() => new Set<number>());
  const firsts = new Map<string, Replica & { digest: number }>();
  const digests = new WeakMap<Variable, readonly [Writer, number]>();
  const found: Divergence[] = [];
  const compare = (node: number, event: number, index: number) => {
    for (const [place, variable] of variables.entries()) {
      if (spoiled[node]!.has(place)) continue;
      const digest = digestOf(variableAt(roots[node]!, variable), digests);
      const own = { node, event, digest, restore: restores[node]![place] };
      const name = `${groups[node]} ${place} ${index}`;
      const first = firsts.get(name);
      if (Number.isNaN(digest)) continue;
      if (first === undefined || spoiled[first.node]!.has(place)) firsts.set(name, own);
      else if (first.digest !== digest) {
        const [odd, other] = first.restore !== undefined && own.restore === undefined ? [first, own] : [own, first];
        found.push({ variable, index, odd, other });
        spoiled[odd.node]!.add(place);
      } else if (first.restore === undefined) restores[node]![place] = undefined;
    }
  };
  // A server that is stopped in a step of its own may be halfway through that.
  const compareLast = (node: number, event: number) => {
    const index = run.appliedAt(node, event);
    if (index > 0 && run.step(event)?.node !== node) compare(node, event, index);
  };
  const lagging = new Set<Path>();
  /** The sites that execute entries. A leader's service, too, may be busy when Raft delivers one. */
  const applying = new Set<number>();
  const isRead = ({ event }: RecordedStep) => hasAllChanges(run, event);
  for (const step of variables.length === 0 ? [] : steps.filter(isRead)) {
    const { node, event, told, applies, installs, isRestart } = step;
    if (isRestart) compareLast(node, stops.findLast((stop) => stop.node === node && stop.event < event)?.event ?? 0);
    if (told === 'boot') roots[node] = noVariables();
    if (isRestart || installs !== undefined) restores[node] = variables.map(() => step);
    else if (applies !== undefined && told !== 'boot') compare(node, event - 1, applies[0]!.index - 1);
    const changes = step.changes?.filter(([path]) => variables.some((variable) => overlaps(variable, path))) ?? [];
    for (const change of changes) applyChange(roots[node]!, change, event);
    for (const [path, , site] of told === 'timer' && !applies && !installs ? changes : []) {
      if (!applying.has(site) && run.statusAt(node, event).role?.isLeader) continue;
      for (const variable of variables) if (overlaps(variable, path)) lagging.add(variable);
    }
    for (const [, , site] of applies ? changes : []) applying.add(site);
  }
  const end = steps.at(-1)?.event ?? 0;
  for (const node of hasAllChanges(run, end) ? nodes.keys() : [])
    if (run.statusAt(node, Number.POSITIVE_INFINITY).isUp) compareLast(node, end);
  // A service that takes its entries some time after Raft has delivered them is at an unknown index.
  // A restore can still be judged by a variable that has never changed late.
  return lagging.size === 0 ? found : found.filter(({ variable, odd }) => odd.restore && !lagging.has(variable));
}

/** Equal values have equal digests. Blank values have 0, and those that were not read completely NaN. */
function digestOf(variable: Variable | undefined, known = new WeakMap<Variable, readonly [Writer, number]>()): number {
  if (variable === undefined) return 0;
  const { text, parts, writer } = variable;
  const [at, last = 0] = known.get(variable) ?? [];
  if (at === writer) return last;
  let digest = parts !== undefined || BLANK.test(text) ? 0 : hash(text, 1);
  if (text === UNREAD) digest = Number.NaN;
  for (const [segment, part] of parts ?? []) {
    const own = digestOf(part, known);
    if (Number.isNaN(own)) return own;
    // A list of things may have been filled in the order of a map.
    const place = text === 'list' && part.parts !== undefined ? '' : segment;
    if (own !== 0 || (text === 'map' && part.parts !== undefined)) digest = (digest + hash(`${place}=`, own)) | 0;
  }
  known.set(variable, [writer, digest]);
  return digest;
}

/** @see Fowler, Noll & Vo, FNV-1a. */
function hash(text: string, seed: number): number {
  let sum = seed ^ 0x811c9dc5;
  for (let place = 0; place < text.length; place++) sum = Math.imul(sum ^ text.charCodeAt(place), 0x01000193);
  return sum ^ (sum >>> 15);
}

/** @param marks segments that are followed if the replicas differ there, such as that of the key which failed. */
export function mismatchOf(code: ParsedCode, { variable, odd, other }: Divergence, marks: readonly string[]): Mismatch {
  let path = variable;
  let pair = [odd, other].map(({ node, event }) => variableAt(code.variables.at(node, event), variable));
  while (pair.every((each) => each?.parts !== undefined)) {
    const segments = [...new Set(pair.flatMap((each) => [...(each?.parts?.keys() ?? [])]))];
    const partsAt = (segment: string) => pair.map((each) => each?.parts?.get(segment));
    const different = segments.filter((segment) => {
      const [own, due] = partsAt(segment);
      return digestOf(own) !== digestOf(due) || (own?.parts === undefined) !== (due?.parts === undefined);
    });
    const marked = different.find((segment) => marks.includes(segment));
    const isPlain = different.every((segment) => partsAt(segment).every((each) => each?.parts === undefined));
    const isWhole = (isPlain && (different.length > 1 || pair[0]?.text !== 'map')) || pair[0]?.parts?.size === 0;
    const segment = marked ?? different[0];
    if (segment === undefined || path.at(-1)?.startsWith('["') || (isWhole && marked === undefined)) break;
    [path, pair] = [[...path, segment], partsAt(segment)];
  }
  const [own, others] = pair.map((each) => each && asValue(each));
  const [has = 'absent', due = 'absent'] = showChange(own, others, VALUE_CHARS);
  return { path, has, due };
}

/** `at index 7, kv.table is {} instead of {…}` */
export function describeMismatch({ index }: Divergence, { path, has, due }: Mismatch): string {
  return `at index ${index}, ${showPath(path)} is ${has} instead of ${due}`;
}
