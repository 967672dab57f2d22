import { compareRanks } from '../../base/compare-ranks.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { READING, READING_LEVEL, READINGS_MAX } from '../../harness/nodes/variables/reading.ts';
import { UNREAD } from '../../harness/nodes/variables/value.ts';
import { languageOf } from '../../languages/readers.ts';
import type { ExpressionValue } from '../../testkit/lab-test/excerpt.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Expr } from '../source/syntax.ts';
import { decidingOperands, leavesOf } from './deciding-operands.ts';
import type { AddedPrint, Probe } from './probe-plan.ts';

/** One time that a node has come to an added print. */
export interface Pass {
  print: AddedPrint;
  /** The position of its first reading among the step's prints. */
  position: number;
  condition: Expr | undefined;
  readings: Map<Probe, { kind: string; text: string }>;
  /** True if it stands for all further passes of its millisecond, and has no readings. */
  isTooMany: boolean;
}

/** A longer value of a line comes after its others. */
const SHORT_CHARS = 24;

/** Groups the readings of a step. A node may log anything, so a reading of no probe counts as none. */
export function passesIn({ prints = [] }: RecordedStep, probes: readonly Probe[]): Pass[] {
  const passes: Pass[] = [];
  const open = new Map<AddedPrint, Pass>();
  for (const [position, line] of prints.entries()) {
    const [, number, kind = '', text = ''] = (line.level === READING_LEVEL && /^(\d+)(.)(.*)$/s.exec(line.text)) || [];
    const probe = probes[Number(number)];
    if (probe === undefined) continue;
    const { print } = probe;
    const pass = open.get(print);
    if (probe.kind === 'begin') {
      const isTooMany = kind === READING.tooMany;
      const next: Pass = { print, position, condition: probe.condition, readings: new Map(), isTooMany };
      passes.push(next);
      open.set(print, next);
    } else if (pass?.readings.has(probe) || kind === READING.tooMany) {
      // Another pass goes on, which an operand has interrupted.
      open.delete(print);
    } else pass?.readings.set(probe, { kind, text });
  }
  return passes;
}

/** The outcome of a pass's condition, and its values in words. Those that have decided come first. */
export function describePass(pass: Pass): { holds?: boolean; values: string[] } {
  const { print, readings, isTooMany } = pass;
  if (isTooMany)
    return { values: [`runs more than ${READINGS_MAX.perMs} times in this millisecond; the rest is left out`] };
  if (print.expressions.length > 0) {
    const { fails } = languageOf(print.file).probes;
    const values = [...readings].flatMap(([probe, { kind, text }]) => {
      if (probe.kind !== 'value') return [];
      return kind === READING.value
        ? `${probe.text} = ${text}`
        : `${probe.text} ${fails}: ${text.replace(/^"(.*)"$/, '$1')}`;
    });
    return { values };
  }
  const { holds, operands, values } = readPass(pass);
  const texts = [
    ...operands.map(({ expression, value }) => `${expression} is ${value}`),
    ...values.map(({ expression, value }) => `${expression} = ${value}`),
  ];
  return { ...(holds !== undefined && { holds }), values: texts };
}

/** The values on which all passes with an outcome agree. Any other value might be that of another round or goroutine. */
export function sharedValues(passes: readonly Pass[], outcome: boolean | undefined): ExpressionValue[] {
  if (passes.some(({ isTooMany }) => isTooMany)) return [];
  const [first = [], ...others] = passes
    .map(readPass)
    .filter(({ holds }) => (holds ?? outcome) === (outcome ?? holds))
    .map(({ operands, values }) => [...operands, ...values]);
  return first.filter(({ expression, value }) =>
    others.every((values) => values.some((each) => each.expression === expression && each.value === value)),
  );
}

/** The outcome of a pass's condition, the operands that have decided it, and the variables that it has read. */
function readPass({ condition, readings }: Pass): {
  holds: boolean | undefined;
  operands: ExpressionValue[];
  values: ExpressionValue[];
} {
  const truths = new Map<Expr, string>();
  for (const [probe, { text }] of readings)
    if (probe.kind === 'operand') truths.set(probe.operand, text.replaceAll('"', ''));
  const known = new Map([...truths].map(([operand, truth]) => [operand, truth === 'true' || truth === 'truthy']));
  const decision = condition && decidingOperands(condition, known);
  // If every operand has a part in the outcome, naming them would only repeat the line.
  const deciding =
    condition && decision && decision.operands.length < leavesOf(condition).length ? decision.operands : [];
  const exists = (expression: string) =>
    [...readings].some(
      ([probe, { kind, text }]) =>
        probe.kind === 'value' && probe.text.startsWith(expression) && kind === READING.value && text !== 'undefined',
    );
  const values = [...readings].flatMap(([probe, { kind, text }]) => {
    if (probe.kind !== 'value' || kind !== READING.value || text === UNREAD) return [];
    if (probe.nullTest !== undefined && text === '0') return [];
    if (deciding.some((operand) => operand.text === probe.text && text === String(known.get(operand)))) return [];
    const isAside = deciding.length > 0 && !deciding.some((operand) => operand === probe.operand);
    const ranks = [Number(text.length > SHORT_CHARS), Number(isAside), probe.rank];
    // A length tells nothing about an element that is there.
    return probe.bounds && (exists(probe.bounds) || !exists(probe.text))
      ? []
      : { expression: probe.text, value: text, ranks };
  });
  const once = (all: readonly ExpressionValue[]) => uniqueBy(all, ({ expression, value }) => `${expression} ${value}`);
  return {
    holds: decision?.holds,
    operands: once(
      // `votedFor = 0` says more than that it is falsy.
      deciding
        .filter(({ text }) => values.every(({ expression }) => expression !== text))
        .map((operand) => ({
          expression: operand.text.replaceAll(/\s+/g, ' '),
          value: String(truths.get(operand)),
        })),
    ),
    values: once(values.sort((a, b) => compareRanks(a.ranks, b.ranks)).map(({ ranks: _, ...each }) => each)),
  };
}
