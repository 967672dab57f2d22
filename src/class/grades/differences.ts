import { shortenPair } from '../../base/shorten-pair.ts';

const CHARS_MAX = 80;

/**
 * The differences between two JSON values, one line each, as in `rule.kind: "all", now "proportional"`, in the order of
 * the first value.
 */
export function differencesOf(before: unknown, after: unknown, path = ''): string[] {
  if (isRecord(before) && isRecord(after)) {
    const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
    return [...keys].flatMap((key) => differencesOf(before[key], after[key], path === '' ? key : `${path}.${key}`));
  }
  const [was = 'absent', is = 'absent'] = [before, after].map((each): string | undefined => JSON.stringify(each));
  return was === is ? [] : [`${path}: ${shortenPair(was, is, CHARS_MAX).join(', now ')}`];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && (!Array.isArray(value) || value.some(isRecord));
}
