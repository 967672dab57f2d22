import { posix } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { archiveEnding } from './archive/extract-archive.ts';
import type { HandoutLayout } from './student-files.ts';

/** Tells whether a file of an upload is read, by its path with slashes. */
export type IsWanted = (path: string) => boolean;

/** Whatever Go or the bundler may open. */
const SOURCE = /\.(go|[cm]?[jt]sx?|json|[sSch]|syso)$|(^|\/)(go\.(mod|sum|work)|modules\.txt)$/;
/** The output of MIT's tests of MapReduce, which may be JSON, and of Maelstrom. */
const OUTPUT = /(^|\/)(mr-tmp[^/]*\/|mr-[^/]*\.json$|store\/[^/]+\/\d{8}T[^/]*\/)/;

/**
 * The ways to read an upload that is too large as a whole, in the order in which they are tried. A clone may be so only by its
 * logs, programs and old output. Archives are left out last, because the code may be in one.
 */
export function withoutLitter(layout: HandoutLayout | undefined): IsWanted[] {
  const isRead = layout === undefined ? (path: string) => SOURCE.test(path) && !OUTPUT.test(path) : takenBy(layout);
  return [(path) => isRead(path) || archiveEnding(path) !== undefined, isRead];
}

/** The upload may have the handout in any subfolder, so only the end of a path counts. */
function takenBy({ studentFiles }: HandoutLayout): IsWanted {
  const wanted = studentFiles.filter((glob) => !glob.startsWith('!')).map((glob) => glob.replace(/^\.\//, ''));
  const anywhere = wanted.flatMap((glob) => [
    `**/${glob}`,
    ...(/\.\w+\}?$/.test(glob) ? [`**/${posix.basename(glob)}`] : []),
  ]);
  const takesVendor = wanted.some((glob) => glob.includes('vendor'));
  return (path) => {
    if (OUTPUT.test(path) || (!takesVendor && isVendored(path))) return false;
    return path.endsWith('.go') || matchesGlobs(anywhere, path);
  };
}

/** Tells whether a build of these files may read others, whose names do not show it. */
export function embedsFiles(files: ReadonlyMap<string, Buffer>): boolean {
  return [...files].some(([path, content]) => path.endsWith('.go') && content.includes('//go:embed'));
}

/** Classroom 50 puts these into each clone. The results change with every download, and differ between equal solutions. */
const OF_PLATFORM = ['result.json', 'results.json', '.classroom50.yaml'];

/** A file that the code mentions is the student's own. */
export function withoutPlatformFiles(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const code = [...files].filter(([path]) => /\.(go|[cm]?[jt]sx?)$/.test(path));
  const isMentioned = (name: string): boolean => code.some(([, content]) => content.includes(name));
  return new Map([...files].filter(([path]) => !OF_PLATFORM.includes(path) || isMentioned(path)));
}
