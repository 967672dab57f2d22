import { type Diagnostic, NAN_DELAY } from '../../harness/nodes/diagnostic.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { noDeadlock } from '../contract/all-labs.ts';
import { naming } from './failure.ts';
import type { HeldUp } from './lab-test.ts';
import { endedBy } from './observations/endings.ts';
import { remark } from './remarks.ts';
import type { RunFailure } from './test-run.ts';
import { withRemark } from './worded.ts';

/** The state of a test when it failed. */
export interface Circumstances {
  heldUp?: readonly HeldUp[] | undefined;
  /** Number of the commands that have been applied. */
  commits?: number;
  /** True for a service on Raft, where no operation may complete for many reasons that a warning has nothing to do with. */
  isService?: boolean | undefined;
}

/** The property of a program that the simulator has ended because it cannot go on. It has neither panicked nor exited. */
const NO_DEADLOCK = naming(noDeadlock);

/** Warnings shown of a failure: all servers run the same code. */
const WARNINGS_MAX = 3;
const STACK_CHARS_MAX = 4_000;

type NodesDiagnostic = Diagnostic & { node: SimNode };

/** @returns a list that gets the run's first timer with the delay NaN. It fires at once, so the failure is usually a storm somewhere else. */
export function watchNanDelays(world: World): NodesDiagnostic[] {
  const diagnostics: NodesDiagnostic[] = [];
  world.observers.add({
    onNotice(node, text) {
      if (diagnostics.length > 0 || !text.startsWith(NAN_DELAY)) return;
      diagnostics.push({
        node,
        kind: 'warning',
        message: `${node.spec.name} set a timer with the delay NaN, which counts as 1 ms`,
        actual: '',
        hint: 'a timer has the delay NaN, and fires at once; look for an undefined operand, such as a constant that a circular import reads too early',
        stack: text.slice(NAN_DELAY.length, STACK_CHARS_MAX),
      });
    },
  });
  return diagnostics;
}

/**
 * A failure with what the nodes' programs know to be wrong with themselves. A program that cannot go on is the reason why
 * nothing happens; a warning may be the reason for anything, or harmless, so it is only a remark.
 */
export function withDiagnostics(
  failure: RunFailure,
  diagnostics: readonly NodesDiagnostic[],
  { heldUp = [], commits = 0, isService = false }: Circumstances = {},
): RunFailure {
  const standstills = diagnostics.filter(({ kind }) => kind === 'standstill');
  const locked = failure.kind === 'liveness' ? diagnostics.filter(({ kind }) => kind === 'locked') : [];
  const excuseOf = (node: SimNode) => heldUp.find((held) => held.node === node)?.text;
  const trouble = [...standstills, ...locked].find(({ node }) => excuseOf(node) === undefined);
  if (trouble !== undefined && (failure.kind === 'liveness' || failure.kind === 'crash')) {
    const { node, message, actual, hint, stack, loop } = trouble;
    const ending = endedBy({ kind: 'stuck', node: node.spec.name, how: message, details: actual, hint });
    const effect = failure.kind === 'liveness' ? `\nmeanwhile, ${failure.message}; ${failure.actual}` : '';
    return {
      ...failure,
      ...(failure.kind === 'crash' && NO_DEADLOCK),
      // Verdicts read the cause, so a short wait changes only the words.
      ...(trouble.kind === 'standstill' && { cause: 'deadlock' }),
      stuck: { node: node.id, how: message, ...(loop && { loop }) },
      ...ending,
      actual: `${ending.actual}${effect}`,
      usualCauses: undefined,
      stack,
    };
  }
  const [excused] = failure.kind === 'liveness' ? standstills : [];
  if (excused !== undefined) {
    const { node, message } = excused;
    const seen = { heldUp: excuseOf(node) ?? '', node: node.spec.name, how: message };
    return withRemark(failure, remark({ kind: 'excused-standstill', ...seen }));
  }
  const ignored = failure.kind === 'liveness' ? diagnostics.find(({ kind }) => kind === 'ignored') : undefined;
  // Some solutions mark their no-op entries as invalid on purpose. Their commands are applied.
  if (ignored !== undefined && commits === 0)
    return { ...failure, cause: 'ignored-value', actual: `${failure.actual}\n${ignored.message}`, hint: ignored.hint };
  const unsent = diagnostics.find(({ kind }) => kind === 'unsent');
  // The lost value is a warning of its own, which says more than labgob's warnings about types.
  if (unsent !== undefined && failure.kind !== 'harness') return { ...failure, unsentField: unsent.field ?? '' };
  const warnings = diagnostics.filter((each) => each.kind === 'warning' || each === ignored);
  const first = warnings.find(({ kind, hint }) => kind === 'warning' && hint) ?? warnings[0];
  if (first === undefined || failure.kind === 'crash' || failure.kind === 'harness') return failure;
  const messages = [...new Set(warnings.map(({ message }) => message))].slice(0, WARNINGS_MAX);
  if (first === ignored || !first.hint) return withRemark(failure, remark({ kind: 'warnings', messages }));
  // A program that has got work done may well live with what it was warned of.
  const kind = commits > 0 || isService || failure.stack !== '' ? 'unrelated-warnings' : 'suspect-warnings';
  return withRemark(failure, remark({ kind, messages, hint: first.hint, stack: first.stack }));
}
