import { orElse } from '../../base/or-else.ts';
import { ProtocolViolation } from '../nodes/protocol.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { Observer } from '../observer.ts';

/** The operations on the files of a shared directory, and the number of their arguments. A write may have one more. */
const ARGUMENT_COUNTS = { read: 1, write: 2, rename: 2, link: 2, remove: 1, list: 0 } as const;
export type FileOperation = keyof typeof ARGUMENT_COUNTS;

/** One name of a directory, nothing that leads elsewhere. */
const FILE_NAME = /^(?!\.{1,2}$)[^/\\\0]{1,255}$/;

const PLACE = /^(end|\d{1,9})$/;

/** The request id of an operation that no node has sent as such: a device reports what a system call has done. */
export const REPORTED = -1;

/** The folder of a job's workers, as a test sees it. */
export interface SharedFolder extends Observer {
  /** Called at every operation. The function may end the node, and then a write or a rename does not happen. */
  onOperation: ((node: SimNode, operation: FileOperation, name: string, second: string) => void) | undefined;
  /** Puts a complete file there, at once. */
  put(name: string, content: string): void;
  /** The file's content at this moment; undefined when there is no such file. */
  read(name: string): string | undefined;
  /** The node that has last written to a file, under whatever name; undefined when no node has. */
  lastWriterOf(name: string): SimNode | undefined;
  /** The names of all files, sorted. */
  names(): string[];
}

export interface FileRequest {
  operation: FileOperation;
  /** The file's name. */
  first: string;
  /** The content of a write, the new name of a rename. */
  second: string;
  /** The place in the file at which a write begins, in UTF-16 units. Without one the write empties the file first. */
  at: number | 'end' | undefined;
}

/**
 * Reads a file operation as a node has sent it.
 *
 * @param json the arguments, an array of strings.
 * @throws ProtocolViolation for an operation that does not exist, and for arguments that it does not have.
 */
export function parseFileOperation(operation: string, json: string): FileRequest {
  if (!isOperation(operation)) throw new ProtocolViolation(`there is no file operation '${operation}'`);
  const args = parse(json);
  const place = operation === 'write' && Array.isArray(args) && args.length === 3 ? args.pop() : undefined;
  const isWellFormed =
    Array.isArray(args) &&
    args.length === ARGUMENT_COUNTS[operation] &&
    args.every((arg) => typeof arg === 'string') &&
    (place === undefined || PLACE.test(place));
  if (!isWellFormed) throw malformed(operation, json);
  const at = place === undefined || place === 'end' ? place : Number(place);
  return { operation, first: args[0] ?? '', second: args[1] ?? '', at };
}

/** The same for the directory of nodes in TypeScript, which has no folders, and only writes of whole files. */
export function parsePlainOperation(operation: string, json: string): FileRequest {
  const request = parseFileOperation(operation, json);
  const count = operation === 'write' ? 1 : ARGUMENT_COUNTS[request.operation];
  const names = [request.first, request.second].slice(0, count);
  if (request.at !== undefined || !names.every((name) => FILE_NAME.test(name))) throw malformed(operation, json);
  return request;
}

/** The arguments of a request; none unless they are a list. */
export function argumentsOf(json: string): unknown[] {
  const args = parse(json);
  return Array.isArray(args) ? args : [];
}

function malformed(operation: string, json: string): ProtocolViolation {
  return new ProtocolViolation(`malformed arguments of the file operation '${operation}': ${json.slice(0, 80)}`);
}

function isOperation(name: string): name is FileOperation {
  return Object.hasOwn(ARGUMENT_COUNTS, name);
}

function parse(json: string): unknown {
  return orElse(() => JSON.parse(json), undefined);
}
