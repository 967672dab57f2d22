import { areEqual, showPath, showValue } from '../../harness/nodes/variables/value.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { firstOf } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import {
  applyChange,
  asValue,
  type Difference,
  fieldsOf,
  noVariables,
  overlaps,
  type Path,
  type Variable,
  variableAt,
} from '../own-code/variable.ts';
import { numberIn, raftCalls } from '../record/raft-calls.ts';
import { accessOf } from '../source/syntax.ts';
import { raftVariables } from './raft-variables.ts';

const ENTRY_CHARS = 56;

/** The log index that a failure is about: one that is named, disputed, wrongly applied, or never agreed on. */
export function indexOf(run: RecordedRun, { kind }: Question, keyEvents: readonly KeyEvent[]): number | undefined {
  const steps = keyEvents.flatMap(({ event, role }) => (role !== 'before' && run.step(event)) || []).reverse();
  const chosen = new Map(
    run.record.steps.toReversed().flatMap(({ applies = [] }) => applies.map(({ index, command }) => [index, command])),
  );
  const applies = steps.flatMap((step) => step.applies ?? []);
  const started = run.record.steps
    .flatMap(({ node, event, returns }) => (returns && run.statusAt(node, event).role?.isLeader ? returns : []))
    .findLast(({ method }) => method === 'start');
  return [
    keyEvents.findLast(({ index }) => index !== undefined)?.index,
    applies.find(({ index, command }) => chosen.get(index) !== command)?.index,
    kind === 'hang' ? numberIn(run.value(started?.value), 'index') : applies[0]?.index,
    raftCalls(run).find(({ entries, arrived }) => entries.length > 0 && arrived === steps.at(-1)?.event)?.lastIndex,
  ].find((index = 0) => index > 0);
}

/** The changes of the entry at an index, and those that take `commitIndex` or `matchIndex` past it in either direction. */
export function changesOfIndex(run: RecordedRun, code: ParsedCode, index: number): Difference[] {
  const { commitIndex, matchIndex } = raftVariables(run);
  const own = index + (raftCalls(run).find(({ entries }) => entries.length > 0)?.zero ?? 0);
  const passes = ({ before, after }: Difference) =>
    Math.min(Number(before), Number(after)) < own && Math.max(Number(before), Number(after)) >= own;
  return [
    ...changesOfEntry(run, code, index),
    ...[matchIndex, commitIndex].flatMap((path) => (path ? code.variables.of(path).filter(passes) : [])),
  ];
}

/** An entry is known by its position in the log. A snapshot moves it, so from then on it is known by its content. */
function changesOfEntry(run: RecordedRun, code: ParsedCode, index: number): Difference[] {
  const { steps, texts, nodes } = run.record;
  const log = logOf(run, code);
  if (log === undefined) return [];
  const commands = steps.flatMap(({ applies = [] }) =>
    applies.flatMap((each) => (each.index === index && texts[each.command]) || []),
  );
  const [roots, trimmed, last] = [nodes.map(noVariables), new Set<number>(), new Map<number, Difference>()];
  const held = new Map<number, Variable | undefined>();
  return steps.flatMap((step) => {
    const { node, event, told, persists } = step;
    if (told === 'boot') roots[node] = noVariables();
    const isTrim = step.installs || persists?.some(({ snapshot = -1 }) => texts[snapshot]);
    if (isTrim) trimmed.add(node);
    const changes = step.changes?.filter(([path]) => overlaps(path, log.path)) ?? [];
    if (changes.length === 0) return [];
    for (const change of changes) applyChange(roots[node]!, change, event);
    const entries = variableAt(roots[node]!, log.path)?.parts;
    const segment = trimmed.has(node)
      ? [...(entries ?? [])].find(([, each]) => holds(each, commands))?.[0]
      : `[${index - log.firstIndex}]`;
    const [entry, earlier] = [entries?.get(segment ?? ''), last.get(node)];
    const before = held.get(node);
    held.set(node, entry && structuredClone(entry));
    const after = entry && showValue(asValue(entry), ENTRY_CHARS);
    const isKept = entry && before && areEqual(asValue(before), asValue(entry));
    // The log may still have an entry whose command nobody has applied, or that is no plain value.
    const isUnknown = trimmed.has(node) && !entry && !holds(before, commands);
    if (after === earlier?.after || isKept || isUnknown) return [];
    const path = segment === undefined ? earlier!.path : [...log.path, segment];
    const site = (earlier?.after && cutterIn(code, step, log.path)) || (entry?.writer.site ?? changes[0]![2]);
    const change = { step, path, before: earlier?.after, after, site, isLoss: earlier?.after !== undefined && !isTrim };
    last.set(node, change);
    return change;
  });
}

/** A record names only a step's last writer of the log. An entry is lost to the first one, which cuts before another appends. */
function cutterIn(code: ParsedCode, step: RecordedStep, log: Path): number | undefined {
  const first = code.ranIn(step).find(({ statement }) => {
    const stmt = step.isRestart ? undefined : code.stmtOf(statement);
    return stmt && code.program.writesOf(stmt).some(({ target }) => accessOf(target).path.includes(log.at(-1) ?? ''));
  });
  return first && code.siteOf(first.statement);
}

/** The list that holds the first command when that is applied, and the index of its first element. */
function logOf(run: RecordedRun, code: ParsedCode): { path: Path; firstIndex: number } | undefined {
  const { log } = raftVariables(run);
  const { node = 0, event = 0, applies: [first] = [] } = run.record.steps.find(({ applies }) => applies) ?? {};
  const found = firstOf(first ? fieldsOf(code.variables.at(node, event)) : [], ([path, { parts }]) => {
    const isThere = (firstIndex: number) =>
      holds(parts?.get(`[${first!.index - firstIndex}]`), [run.record.texts[first!.command]]);
    const firstIndex = showPath(path) === showPath(log ?? path) ? [1, 0].find(isThere) : undefined;
    return firstIndex === undefined ? undefined : { path, firstIndex };
  });
  if (found !== undefined || log === undefined) return found;
  const boot = run.record.steps.find((step) => step.node === node && step.told === 'boot')?.event ?? 0;
  const size = variableAt(code.variables.at(node, boot), log)?.parts?.size ?? 0;
  return size > 1 ? undefined : { path: log, firstIndex: 1 - size };
}

function holds(entry: Variable | undefined, commands: readonly (string | undefined)[]): boolean {
  return [...(entry?.parts?.values() ?? [])].some((part) => commands.includes(part.text) || holds(part, commands));
}
