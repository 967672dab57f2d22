import { accept, type Model, reject } from 'porcupine-ts';
import { known } from '../base/assert.ts';

type Pair = readonly [number, number];

/** A program over its own input. */
export type BatchJob =
  | { readonly program: 'wordCount'; readonly input: { readonly lines: readonly string[] } }
  /** Labels every node of a graph with the smallest one from which links lead to it in so many steps. */
  | { readonly program: 'smallestBefore'; readonly input: { readonly links: readonly Pair[]; readonly steps: number } };

/** Jobs whose results are those of a single machine, whatever happens to the machines that share the work. */
export const batchJobModel: Model<null, BatchJob, unknown> = {
  name: 'batch job',
  init: () => null,
  step(state, job, output) {
    const expected = resultOf(job);
    if (output === undefined || JSON.stringify(output) === JSON.stringify(expected)) return accept(state);
    return reject(`one machine computes ${JSON.stringify(expected)}`);
  },
  isReadOnly: () => true,
  describeState: () => 'the result of a sequential run, which is different',
  describeOperation: ({ program }, output) => `${program}(…) → ${JSON.stringify(output) ?? '?'}`,
};

function resultOf(job: BatchJob): unknown {
  if (job.program === 'wordCount') {
    const counts = new Map<string, number>();
    for (const word of job.input.lines.flatMap((line) => line.split(/\s+/))) {
      if (word !== '') counts.set(word, (counts.get(word) ?? 0) + 1);
    }
    return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
  }
  const { links, steps } = job.input;
  let labels = new Map(links.flat().map((node) => [node, node]));
  for (let i = 0; i < steps; i++) {
    const next = new Map(labels);
    const labelIn = (of: ReadonlyMap<number, number>, node: number) =>
      known(of.get(node), () => `label of node ${node}`);
    for (const [from, to] of links) next.set(to, Math.min(labelIn(next, to), labelIn(labels, from)));
    labels = next;
  }
  return [...labels].sort(([a], [b]) => a - b);
}
