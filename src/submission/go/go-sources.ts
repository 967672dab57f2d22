import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { assert } from '../../base/assert.ts';
import { filesBelow } from '../../base/files-below.ts';
import { packagePath } from '../../base/package-path.ts';
import { remembered } from '../../base/remembered.ts';

/** Our Go code for the editions that have no archive. */
export const GO_SOURCES = packagePath('src', 'sdk', 'go');

/** The folder `src/sdk/go` of a release. */
interface GoArchive {
  /** The last edition that is built from it. */
  until: number;
  commit: string;
  /** Folder → the later commit from which it is added. */
  added?: Readonly<Record<string, string>>;
}

/** The oldest first. `npm run freeze -- EDITION` writes the archive of a row. */
export const GO_ARCHIVES: readonly GoArchive[] = [
  // Added prints are younger than this edition, and work for its runs, too.
  { until: 4, commit: '5b658618', added: { prints: 'fcf94cb7' } },
  { until: 5, commit: 'fcf94cb7' },
];

/** Path, with slashes → text. */
type Files = ReadonlyMap<string, string>;

/** The archive of an edition, or else {@link GO_SOURCES}. */
export function goSourcesPath(edition: number): string {
  const archive = GO_ARCHIVES.find(({ until }) => edition <= until);
  return archive === undefined ? GO_SOURCES : packagePath('editions', `go-${archive.until}.txtar.gz`);
}

/**
 * The files below a folder of an edition's Go code, relative to that folder.
 *
 * @throws if the edition lacks the folder. No other edition stands in for it.
 */
export function goSources(edition: number, folder = ''): Files {
  const top = goSourcesPath(edition);
  if (top === GO_SOURCES)
    return new Map(filesBelow(join(top, folder)).map((path) => [path, readFileSync(join(top, folder, path), 'utf8')]));
  const prefix = folder && `${folder}/`;
  const files = [...readArchive(top)].filter(([path]) => path.startsWith(prefix));
  assert(files.length > 0, `the Go code of edition ${edition} has no folder '${folder}'`);
  return new Map(files.map(([path, text]) => [path.slice(prefix.length), text]));
}

/** The line before each file in txtar, Go's format for archives of texts. `zless` and `zdiff` can show such an archive. */
const MARKER = /^-- (.+) --\n/m;

export function packArchive(files: Files): Buffer {
  const entries = [...files].map(([path, text]) => {
    assert(text.endsWith('\n') && !MARKER.test(text), `txtar cannot hold the text of ${path}`);
    return `-- ${path} --\n${text}`;
  });
  return gzipSync(entries.join(''));
}

const readArchive = remembered((path: string): Files => {
  const [, ...pieces] = String(gunzipSync(readFileSync(path))).split(MARKER);
  return new Map(pieces.flatMap((name, i) => (i % 2 === 0 ? [[name, pieces[i + 1] ?? '']] : [])));
});
