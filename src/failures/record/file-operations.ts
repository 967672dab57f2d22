import type { TextId } from '../../labs/lab-test/observed-run/run-record.ts';
import { oncePerRun } from './once-per-run.ts';

/** A request of a node to the shared files of MapReduce. */
export interface FileOperation {
  event: number;
  node: number;
  /** `read`, `write`, `rename`, `remove` or `list`. */
  operation: string;
  name: string;
  /** The name that the file has afterwards. */
  target: string;
  isChange: boolean;
  /** Does it write at the end of the file? */
  isAppend: boolean;
  /** Was there no such file? */
  isMissing: boolean;
  /** JSON: the list of all arguments, with the text that is written. */
  args: TextId;
}

/** The first two texts of a list in JSON. The content of a file is long, and may have been cut off. */
const NAMES = /^\["([^"]*)"(?:,"([^"]{0,200})"\])?/;

/** All operations on files, in the order of time. */
export const fileOperationsOf = oncePerRun(({ record: { steps, texts } }): readonly FileOperation[] => {
  // The inputs of a job are there from the start.
  const mapped = steps.flatMap(({ observes = [] }) => observes.filter(({ topic }) => topic === 'map-begin'));
  const present = new Set(mapped.map(({ value }) => texts[value]?.slice(1, -1)));
  return steps.flatMap(({ event, node, requests = [] }) =>
    requests.map(({ operation, args }) => {
      const [, name = '', second = ''] = NAMES.exec(texts[args] ?? '') ?? [];
      const target = operation === 'rename' ? second : name;
      const isChange = operation !== 'read' && operation !== 'list';
      const isMissing = operation !== 'list' && !present.has(name);
      const isAppend = operation === 'write' && texts[args]?.endsWith(',"end"]') === true;
      if (operation === 'remove' || operation === 'rename') present.delete(name);
      if (isChange && operation !== 'remove' && !(operation === 'rename' && isMissing)) present.add(target);
      return { event, node, operation, name, target, isChange, isAppend, isMissing, args };
    }),
  );
});

/** `renames tmp-1 to mr-out-1` */
export function showFileOperation({ operation, name, target, isMissing, isAppend }: FileOperation): string {
  if (operation === 'list') return 'lists the files';
  if (operation === 'write') return `${isAppend && !isMissing ? 'appends to' : 'writes'} ${name}`;
  const what = operation === 'rename' ? `${name} to ${target}` : name;
  return isMissing ? `tries to ${operation} ${what}, which does not exist` : `${operation}s ${what}`;
}
