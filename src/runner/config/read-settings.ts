import { statSync } from 'node:fs';
import { readJsonText } from '../../base/read-input.ts';
import { parseJson } from './parse-json.ts';

export type Settings = Record<string, unknown>;

/** The object in a file such as package.json; undefined if that is absent or invalid. Reading a pipe would never end. */
export function readSettings(path: string): Settings | undefined {
  try {
    return statSync(path).isFile() ? asSettings(parseJson(readJsonText('config', path))) : undefined;
  } catch {
    return undefined;
  }
}

export function asSettings(value: unknown): Settings {
  return typeof value === 'object' && value !== null ? (value as Settings) : {};
}
