import { type FileOperation, fileOperationsOf } from '../../../../failures/record/file-operations.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';

/**
 * The backward slice of some events: they, and all events that can have influenced them. These are the earlier steps of their
 * nodes, the steps that sent what arrived in those, and the steps that wrote the files which were read.
 *
 * @see Lamport 1978, happened-before.
 */
export function sliceOf(run: RecordedRun, events: readonly number[]): ReadonlySet<number> {
  const wanted = new Set(events);
  const [slice, nodes, files] = [new Set<number>(), new Set<number>(), new Set<string>()];
  const operations = fileOperationsOf(run);
  let last = operations.length - 1;
  for (const step of run.record.steps.toReversed()) {
    const own: FileOperation[] = [];
    for (; operations[last]?.event === step.event; last--) own.push(operations[last]!);
    const hasWritten = own.some(({ isChange, name, target }) => isChange && (files.has(name) || files.has(target)));
    if (!wanted.has(step.event) && !nodes.has(step.node) && !hasWritten) continue;
    slice.add(step.event);
    nodes.add(step.node);
    wanted.add(run.causeOf(step) ?? step.event);
    for (const { name } of own) files.add(name);
  }
  return slice;
}
