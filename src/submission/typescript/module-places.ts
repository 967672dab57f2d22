import { statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { readJsonText } from '../../base/read-input.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { parseJson } from '../../config/parse-json.ts';

/** The places of a submission's modules. */
export interface ModulePlaces {
  /** The folder that they are in, absolute. */
  folder: string;
  /** Lab → its module, relative to the folder. */
  entries: Record<string, string>;
}

/**
 * Finds a submission's modules. A config inside the submission decides only `submission` and `entries`. Points, seeds,
 * limits and hints are the course's. An invalid config is ignored.
 *
 * @param courseEntries entries of the course's config.
 */
export function modulePlaces(folder: string, courseEntries: Readonly<Record<string, string>>): ModulePlaces {
  const config = readOwnConfig(join(folder, CONFIG_NAME));
  const inside = isInside(config.submission) ? join(folder, config.submission) : folder;
  const own = Object.entries(config.entries ?? {}).filter((entry): entry is [string, string] => isInside(entry[1]));
  return {
    folder: statSync(inside, { throwIfNoEntry: false })?.isDirectory() ? inside : folder,
    entries: { ...courseEntries, ...Object.fromEntries(own) },
  };
}

function readOwnConfig(path: string): { submission?: unknown; entries?: object } {
  try {
    const { submission, entries } = parseJson(readJsonText('config', path)) as {
      submission?: unknown;
      entries?: unknown;
    };
    return { submission, ...(typeof entries === 'object' && entries !== null ? { entries } : {}) };
  } catch {
    return {};
  }
}

function isInside(path: unknown): path is string {
  return typeof path === 'string' && path !== '' && !isAbsolute(path) && !path.split(/[\\/]/).includes('..');
}
