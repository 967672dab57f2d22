import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep, TextId } from '../../testkit/lab-test/observed-run/run-record.ts';

/** A request of a node to the shared files of MapReduce. */
export interface FileOperation {
  event: number;
  node: number;
  /** `read`, `write`, `rename`, `link`, `remove` or `list`. */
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
  /** The last write to the file before this operation, under whichever name. */
  lastWrite: FileOperation | undefined;
  /** The last write to the file that this operation empties, removes or replaces. */
  destroys: FileOperation | undefined;
}

/** The first two texts of a list in JSON. The content of a file is long, and may have been cut off. */
const NAMES = /^\["([^"]*)"(?:,"([^"]{0,200})"\])?/;

/** The third argument of a write that keeps the file: the place at which it begins. */
const PLACE = /^\["[^"]*",".*[^\\]","(end|\d+)"\]$|","","(end|\d+)"\]$/s;

/** All operations on files, in the order of time. */
export const fileOperationsOf = oncePerRun(({ record: { steps, texts } }): readonly FileOperation[] => {
  const inputs = inputsIn(steps, texts);
  /** Name → the last write to the file that has it. */
  const files = new Map<string, FileOperation>();
  return steps.flatMap(({ event, node, requests = [] }) =>
    requests.map(({ operation, args }) => {
      const text = texts[args] ?? '';
      const [, name = '', second = ''] = NAMES.exec(text) ?? [];
      const target = givesName(operation) ? second : name;
      const isChange = operation !== 'read' && operation !== 'list';
      const isMissing = operation !== 'list' && !files.has(name) && !inputs.has(name);
      const isAppend = operation === 'write' && text.endsWith(',"end"]');
      const isEmptied = operation === 'write' && !PLACE.test(text);
      const isMoved = givesName(operation) && !isMissing && name !== target;
      const lastWrite = isEmptied ? undefined : files.get(name);
      const destroys = isEmptied || isMoved || operation === 'remove' ? files.get(target) : undefined;
      const made = { event, node, operation, name, target, isChange, isAppend, isMissing, args, lastWrite, destroys };
      if (operation === 'remove' || (isMoved && operation !== 'link')) files.delete(name);
      if (operation === 'write' || (isMoved && lastWrite)) files.set(target, (isMoved && lastWrite) || made);
      return made;
    }),
  );
});

function givesName(operation: string): boolean {
  return operation === 'rename' || operation === 'link';
}

/** The inputs of a job are there from the start. A worker reads one just before it calls the map function. */
function inputsIn(steps: readonly RecordedStep[], texts: readonly string[]): Set<string | undefined> {
  const inputs = new Set<string | undefined>();
  const read = new Map<number, TextId>();
  for (const { node, requests = [], observes = [] } of steps) {
    for (const { topic, value } of observes)
      if (topic === 'map-begin')
        inputs.add(texts[value]?.slice(1, -1)).add(NAMES.exec(texts[read.get(node) ?? -1] ?? '')?.[1]);
    for (const { operation, args } of requests) if (operation === 'read') read.set(node, args);
  }
  return inputs;
}

/** The writes that make up a file, up to one of them, in the order of time. */
export function writesUpTo(last: FileOperation | undefined): FileOperation[] {
  const writes: FileOperation[] = [];
  for (let write = last; write !== undefined; write = write.lastWrite) writes.push(write);
  return writes.reverse();
}

/** The text of a write; empty if the record has cut it off. */
export function textOf(run: RecordedRun, { operation, args }: FileOperation): string {
  const list = operation === 'write' ? run.value(args) : undefined;
  return Array.isArray(list) && typeof list[1] === 'string' ? list[1] : '';
}

/** `renames tmp-1 to mr-out-1` */
export function showFileOperation({ operation, name, target, isMissing, isAppend }: FileOperation): string {
  if (operation === 'list') return 'lists the files';
  if (operation === 'write') return `${isAppend && !isMissing ? 'appends to' : 'writes'} ${name}`;
  const to = givesName(operation) ? ` to ${target}` : '';
  return isMissing
    ? `tries to ${operation} ${name}, which does not exist${to && `,${to}`}`
    : `${operation}s ${name}${to}`;
}
