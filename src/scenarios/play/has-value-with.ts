import { orElse } from '../../base/or-else.ts';
import { textOfBytes, unpackedBytes } from '../../base/packed-text.ts';

/** Such a text looks the same in a message of any language. */
const NEVER_ESCAPED = /^[\w -]*$/;

const parseJson = (text: string): unknown => orElse(() => JSON.parse(text), undefined);

/** Searches the strings in a message, but not the names of its fields. A string may be JSON itself, as a snapshot is. */
export function hasValueWith(json: string, text: string): boolean {
  if (NEVER_ESCAPED.test(text) && !json.includes(text)) return false;
  const values = [parseJson(json)];
  for (const value of values) {
    if (typeof value === 'object') for (const each of Object.values(value ?? {})) values.push(each);
    if (typeof value !== 'string') continue;
    const ofGo = textOfBytes(unpackedBytes(value));
    const inner = /^["[{]/.test(ofGo) && ofGo !== text ? parseJson(ofGo) : undefined;
    if (inner !== undefined) values.push(inner);
    else if (value.includes(text) || ofGo.includes(text)) return true;
  }
  return false;
}

/** Also finds a number or the name of a field, but no part of one. */
export function hasWord(json: string, text: string): boolean {
  const escaped = JSON.stringify(text).slice(1, -1);
  for (let at = json.indexOf(escaped); at >= 0 && at < json.length; at = json.indexOf(escaped, at + 1))
    if (!/\w/.test(json.charAt(at - 1) + json.charAt(at + escaped.length))) return true;
  return false;
}
