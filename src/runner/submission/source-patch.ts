import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';

/** A small change of a submission's source, made for one build. The submission's own files stay as they are. */
export interface SourcePatch {
  /** Relative to the submission's folder. */
  readonly file: string;
  /** Occurs exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}

/** A patch that does not fit: the source has changed since it was written. */
export class PatchMismatch extends Error {
  override name = 'PatchMismatch';
}

/** @throws PatchMismatch */
export function applyPatches(source: string, file: string, patches: readonly SourcePatch[]): string {
  let text = source;
  for (const { find, replace } of patches.filter((patch) => patch.file === file)) {
    const occurrences = text.split(find).length - 1;
    if (occurrences !== 1) {
      throw new PatchMismatch(`${file} contains ${JSON.stringify(find)} ${occurrences} times, not once`);
    }
    text = text.replace(find, () => replace);
  }
  return text;
}

/**
 * Patches the files of a folder, which is a copy.
 *
 * @returns what restores the files.
 * @throws PatchMismatch
 */
export function writePatched(folder: string, patches: readonly SourcePatch[]): () => void {
  const originals = new Map(patches.map(({ file }) => [file, readFileSync(join(folder, file), 'utf8')]));
  for (const [file, text] of originals) writeFileSync(join(folder, file), applyPatches(text, file, patches));
  return () => {
    for (const [file, text] of originals) writeFileSync(join(folder, file), text);
  };
}

/** Lets the bundler see patched files of our own, which need no further care. */
export function patchedSources(root: string, patches: readonly SourcePatch[]): Plugin {
  const files = new Map(patches.map(({ file }) => [join(root, file), file]));
  return {
    name: 'labs-patched-sources',
    setup(build) {
      build.onLoad({ filter: /[.]ts$/, namespace: 'file' }, ({ path }) => {
        const file = files.get(path);
        if (file === undefined) return undefined;
        return { contents: applyPatches(readFileSync(path, 'utf8'), file, patches), loader: 'ts' };
      });
    },
  };
}
