import { lostInJson } from '../../../sdk/programs/lost-in-json.ts';

const { stringify } = JSON;

/**
 * The JSON of an RPC's arguments or reply. A field that is undefined is left out, as always in JSON.
 *
 * @throws TypeError that names the first value that would arrive as something else.
 */
export function rpcJson(value: unknown, method: string, what: 'arguments' | 'reply'): string {
  if (value === undefined || value === null) return 'null';
  const text = stringify(value) ?? 'null';
  // Everything that changes becomes one of these two, which most texts do not contain.
  if (text.includes('null') || text.includes('{}')) {
    const lost = lostInJson(value, true);
    if (lost !== undefined) throw new TypeError(`${method}: the ${what} cannot be sent: ${lost}`);
  }
  return text;
}
