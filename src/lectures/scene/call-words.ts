import { orElse } from '../../base/or-else.ts';
import type { DoneAccess, Outcome, Request, Step } from '../../sdk/baseline.ts';

/** Calls with which a script looks into a node or prepares something. They are no part of the explanation. */
const PROBES = new Set([
  'poll',
  'getState',
  'address',
  'ownKey',
  'keyOf',
  'zoneHash',
  'waiting',
  'outcome',
  'open',
  'lookup',
  'payment',
  'tree',
]);
const VALUE_CHARS_MAX = 48;

/** A value without the punctuation of JSON. Hashes and keys say nothing to people, and keep their first digits only. */
export function plain(value: unknown): string {
  if (value === null || value === undefined) return 'nothing';
  const data = typeof value === 'string' ? parsed(value) : value;
  const text = typeof data === 'object' ? partsOf(data).join(', ') : withoutNoise(String(data));
  return text.length > VALUE_CHARS_MAX ? `${text.slice(0, VALUE_CHARS_MAX - 1)}…` : text;
}

/** A text that holds JSON, such as a file, counts as the value in it. */
function parsed(text: string): string | object {
  return orElse(() => (/^[[{]/.test(text) ? (JSON.parse(text) as object) : text), text);
}

/** Removes the tags that make written numbers unique, and shortens hashes and fractions. */
export function withoutNoise(text: string): string {
  return text
    .replaceAll(/ #r\d+/g, '')
    .replaceAll(/\d+\.\d{7,}/g, (number) => String(Number(Number(number).toFixed(3))))
    .replaceAll(/(?:0x)?([\da-f]{4})[\da-f]{28,}/g, '$1…');
}

function partsOf(value: object): string[] {
  if (Array.isArray(value)) return value.map(plain).filter((part) => part !== '');
  if ('name' in value && 'address' in value) return [plain(value.name)];
  if ('returned' in value && 'error' in value) return [plain(value.error ?? value.returned) || 'ok'];
  if ('signatures' in value || 'signature' in value) return ['payment'];
  return Object.entries(value).flatMap(([name, part]) =>
    part === null || plain(part) === '' ? [] : `${name} ${plain(part)}`,
  );
}

/** A client's operation in a few words: `write x = 1`. Undefined for a probe. */
export function callWords(method: string, args: readonly unknown[]): string | undefined {
  if (PROBES.has(method)) return undefined;
  if (method === 'request')
    return (args as readonly Request[])
      .flatMap(({ steps }) => steps)
      .map(stepWords)
      .join(', ');
  // The first argument of `txRead` and its like is the number of the transaction.
  if (/^tx[A-Z]/.test(method)) return `${method.slice(2).toLowerCase()} ${args.slice(1).map(plain).join(' = ')}`.trim();
  return `${method}(${plain(args)})`;
}

/** The result of a client's operation in a few words: `x = 1`. */
export function resultWords(method: string, value: unknown): string {
  if (method === 'txCommit') return value ? 'committed' : 'aborted';
  if (value === null) return /read/i.test(method) ? 'nothing' : 'done';
  if (method !== 'request') return plain(value) || 'nothing';
  const outcome = value as Outcome;
  if (outcome.status !== 'done') return `refused: ${outcome.reason}`;
  return outcome.accesses.every(({ op }) => op === 'read') ? outcome.accesses.map(accessWords).join(', ') : 'done';
}

function stepWords(step: Step): string {
  if (step.op === 'add') return `add ${step.amount} to ${step.key}`;
  if (!('key' in step)) return step.op;
  return step.op !== 'read' && 'value' in step ? `${step.op} ${accessWords(step)}` : `${step.op} ${step.key}`;
}

function accessWords(access: DoneAccess | Step): string {
  return 'value' in access ? `${access.key} = ${plain(access.value)}` : access.op;
}
