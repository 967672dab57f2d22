import { textOfBytes, unpackedBytes } from '../../base/packed-text.ts';
import { parseJson } from './raft-methods.ts';

/** Such a text looks the same in a message of any language. */
const NEVER_ESCAPED = /^[\w -]*$/;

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
