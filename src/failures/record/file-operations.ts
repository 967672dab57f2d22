import type { TextId } from '../../labs/lab-test/observed-run/run-record.ts';
import { oncePerRun } from './once-per-run.ts';

/** A request of a node to the shared files of MapReduce. */
export interface FileOperation {
  event: number;
  node: number;
  /** `read`, `write`, `append`, `rename`, `remove` or `list`. */
  operation: string;
  name: string;
  /** The name that the file has afterwards. */
  target: string;
  isChange: boolean;
  /** Was there no such file? */
  isMissing: boolean;
  /** JSON: the list of all arguments, with the text that is written. */
  args: TextId;
}

/** The first two texts of a list in JSON. The content of a file is long, and may have been cut off. */
const NAMES = /^\["([^"]*)"(?:,"([^"]{0,200})"\])?/;

/** All operations on files, in the order of time. The inputs of a job are there from the start, and count as missing. */
export const fileOperationsOf = oncePerRun(({ record: { steps, texts } }): readonly FileOperation[] => {
  const present = new Set<string>();
  return steps.flatMap(({ event, node, requests = [] }) =>
    requests.map(({ operation, args }) => {
      const [, name = '', second = ''] = NAMES.exec(texts[args] ?? '') ?? [];
      const target = operation === 'rename' ? second : name;
      const isChange = operation !== 'read' && operation !== 'list';
      const isMissing = !present.has(name);
      if (operation === 'remove' || operation === 'rename') present.delete(name);
      if (isChange && operation !== 'remove' && !(operation === 'rename' && isMissing)) present.add(target);
      return { event, node, operation, name, target, isChange, isMissing, args };
    }),
  );
});
