import { createHash } from 'node:crypto';
import { groupBy } from '../../base/group-by.ts';

/** Longest stem of a file name. */
const STEM_MAX = 60;

/** Names that Windows reserves for devices, with any extension. */
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d|conin\$|conout\$)($|\.)/i;

/**
 * A map from id to the file name of its page. Names are safe on every file system: ASCII letters, digits, `-`, `_` and
 * inner dots, never the name of a device. An id that had to be changed, or that differs from another only in case, gets
 * a part of its hash in its name. So all names differ, even where case does not count.
 */
export function pageNames(ids: readonly string[]): Map<string, string> {
  const alike = groupBy(ids, (id) => id.toLowerCase());
  const isPlain = (id: string) => stemOf(id) === id && alike.get(id.toLowerCase())?.length === 1;
  const taken = new Set(ids.filter(isPlain).map((id) => id.toLowerCase()));
  const freeStem = (id: string, salt = ''): string => {
    const stem = `${stemOf(id)}-${hashOf(id + salt)}`;
    if (taken.has(stem.toLowerCase())) return freeStem(id, `${salt}\0`);
    taken.add(stem.toLowerCase());
    return stem;
  };
  return new Map(ids.map((id) => [id, `${isPlain(id) ? id : freeStem(id)}.html`]));
}

function stemOf(id: string): string {
  const stem = id
    .slice(0, STEM_MAX)
    .replaceAll(/[^A-Za-z0-9._-]+/g, '-')
    .replaceAll(/\.{2,}/g, '.')
    .replaceAll(/^[.-]+|[.-]+$/g, '');
  if (stem === '') return 'page';
  return DEVICE.test(stem) ? `page-${stem}` : stem;
}

function hashOf(id: string): string {
  return createHash('sha256').update(id, 'utf8').digest('hex').slice(0, 12);
}
