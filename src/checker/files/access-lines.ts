import { type Access, isValue, type Operation, type Value } from '../history.ts';
import { Unexpected } from './exact-json.ts';
import { isMap } from './jepsen-values.ts';
import { type JsonObject, type OtherMembers, parseInterval } from './json-lines.ts';

const MEMBERS = [
  'client',
  'call',
  'return',
  'aborted',
  'vector',
  'notified',
  'op',
  'key',
  'value',
  'watch',
  'transaction',
];
const EXPECTED_ACCESS = '"op": "read", "write" or "append", with "key" and "value"';

/** An operation of a consistency level's history: `docs/reference/check.md` describes the form. */
export function parseAccessLine(line: JsonObject, others: OtherMembers): Operation {
  others.note(line, MEMBERS, lacksValue(line, line));
  const { client, callAt, returnAt } = parseInterval(line);
  const { aborted, vector, notified } = line;
  if (aborted !== undefined && typeof aborted !== 'boolean') throw new Unexpected('"aborted": true or false');
  if (vector !== undefined && !isVector(vector))
    throw new Unexpected('"vector": an object with a whole number for every client');
  if (notified !== undefined && !isKeyList(notified)) throw new Unexpected('"notified": a list of keys');
  return { client, accesses: parseAccesses(line, others), callAt, returnAt, aborted, notified, vector };
}

function parseAccesses(line: JsonObject, others: OtherMembers): Access[] {
  if (line.transaction === undefined) return [parseAccess(line)];
  if (line.op !== undefined) throw new Unexpected('"op" or "transaction", not both');
  if (!Array.isArray(line.transaction)) throw new Unexpected('"transaction": a list of reads, writes and appends');
  return line.transaction.map((member) => {
    if (typeof member !== 'object' || member === null) throw new Unexpected(`in "transaction" ${EXPECTED_ACCESS}`);
    others.note(member, ['op', 'key', 'value', 'watch'], lacksValue(member, line));
    return parseAccess(member as JsonObject);
  });
}

function lacksValue({ op, value }: JsonObject, line: JsonObject): boolean {
  return op === 'read' && value === undefined && typeof line.return === 'number' && line.aborted !== true;
}

function parseAccess({ op, key, value, watch }: JsonObject): Access {
  if (op !== 'read' && op !== 'write' && op !== 'append') throw new Unexpected(EXPECTED_ACCESS);
  if (typeof key !== 'string') throw new Unexpected('"key": a string');
  if (op !== 'read') {
    if (!isValue(value)) throw new Unexpected(`"value" of the ${op}: a string, a number, true, false or null`);
    return { op, key, value };
  }
  if (watch !== undefined && typeof watch !== 'boolean') throw new Unexpected('"watch": true or false');
  if (value === undefined || isValue(value) || (Array.isArray(value) && value.every(isValue))) {
    return { op, key, value: value as Value | readonly Value[] | undefined, watch };
  }
  throw new Unexpected('"value" of the read: a value, or a list of values');
}

function isKeyList(keys: unknown): keys is string[] {
  return Array.isArray(keys) && keys.every((key) => typeof key === 'string');
}

function isVector(vector: unknown): vector is Record<string, number> {
  return isMap(vector) && Object.values(vector).every((count) => Number.isInteger(count) && Number(count) >= 0);
}
