import { type Compound, showValue, type Value } from '../../../../harness/nodes/variables/value.ts';
import { GoVariables } from '../variables/go-variables.ts';
import type { GoProcess } from './go-process.ts';

/** The variables of a server at the end of its process. */
export interface ServerVariables {
  /** Undefined for the first process. */
  process: string | undefined;
  /** `rf`, `kv`. */
  name: string;
  /** Name and value of each field. */
  fields: string[];
}

/** The roots that are servers, and not parts of the tester. A number tells several of one process apart. */
const SERVER_VARIABLE = /^(rf|kv|sc|sm)\d*$/;
/** The fields by which a restarted server is the same as before. */
const IDENTITY_FIELDS = ['gid', 'me'];
const VALUE_CHARS = 60;

/**
 * The servers that a process has registered with a function named `MakeService` (`src/languages/go/guest/prepare/go-test.go`).
 *
 * @returns each with a key that its later incarnations share.
 */
export function lastVariables(program: GoProcess, process: string | undefined): [string, ServerVariables][] {
  return program.roots === 0 ? [] : serversAmong(new GoVariables(program.instance, program.roots).read(), process);
}

/** The same for roots that have been read. */
export function serversAmong({ keys, items }: Compound, process: string | undefined): [string, ServerVariables][] {
  return items.flatMap((server: Value, index) => {
    const [, name] = SERVER_VARIABLE.exec(keys[index] ?? '') ?? [];
    if (name === undefined || typeof server === 'string') return [];
    const identity = IDENTITY_FIELDS.map((field) => server.items[server.keys.indexOf(field)]);
    const fields = server.items.map((item, at) => `${server.keys[at]}: ${showValue(item, VALUE_CHARS)}`);
    return [[JSON.stringify([name, identity]), { process, name, fields }]];
  });
}
