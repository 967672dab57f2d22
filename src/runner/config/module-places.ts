import { statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { CONFIG_NAME } from './config-name.ts';
import { asSettings, readSettings } from './read-settings.ts';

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
  const config = readSettings(join(folder, CONFIG_NAME)) ?? {};
  const inside = isInside(config.submission) ? join(folder, config.submission) : folder;
  const own = Object.entries(asSettings(config.entries)).filter((entry): entry is [string, string] =>
    isInside(entry[1]),
  );
  return {
    folder: statSync(inside, { throwIfNoEntry: false })?.isDirectory() ? inside : folder,
    entries: { ...courseEntries, ...Object.fromEntries(own) },
  };
}

function isInside(path: unknown): path is string {
  return typeof path === 'string' && path !== '' && !isAbsolute(path) && !path.split(/[\\/]/).includes('..');
}
