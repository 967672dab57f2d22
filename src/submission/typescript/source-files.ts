import { readFileSync, statSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import type { Loader, OnLoadResult, Plugin } from 'esbuild';
import { INPUT_BYTES_MAX, TOO_DEEP, tooDeepAt } from '../../base/read-input.ts';
import { type ProbedFile, withProbes } from '../probed-file.ts';
import { applyPatches, type SourcePatch } from '../source-patch.ts';
import { refuse } from './build-error.ts';

const SOURCE_BYTES_MAX = INPUT_BYTES_MAX['source file'];

const LOADERS: Readonly<Record<string, Loader>> = {
  '.ts': 'ts',
  '.mts': 'ts',
  '.cts': 'ts',
  '.tsx': 'tsx',
  '.js': 'js',
  '.mjs': 'js',
  '.cjs': 'js',
  '.jsx': 'jsx',
  '.json': 'json',
  '.txt': 'text',
};

/** A comment that names a source map. The bundler would read that file, wherever it is. */
const MAP_COMMENT = /([/][/*][#@][ \t]*sourceMappingURL)=/g;

/**
 * Reads the files of a submission for the bundler, with their patches: ordinary files of code or data, of a bounded size,
 * and no source maps but our own.
 */
export function sourceFiles(root: string, patches: readonly SourcePatch[], probed: readonly ProbedFile[] = []): Plugin {
  const patched = new Map(patches.map(({ file }) => [join(root, file), file]));
  return {
    name: 'labs-source-files',
    setup(build) {
      build.onLoad({ filter: /.*/, namespace: 'file' }, ({ path }): OnLoadResult => {
        const loader = LOADERS[extname(path)];
        if (loader === undefined) {
          return refuse(`${relative(root, path)} is not code`, `modules end in ${Object.keys(LOADERS).join(', ')}`);
        }
        const { size } = statSync(path);
        if (size > SOURCE_BYTES_MAX) {
          return refuse(
            `${relative(root, path)} is ${size} bytes long`,
            `a module of a submission has at most ${SOURCE_BYTES_MAX}`,
          );
        }
        const text = readFileSync(path, 'utf8');
        const source = (withProbes(text, probed) ?? text).replace(MAP_COMMENT, '$1 ');
        // The brackets in the regular expressions of a large package may add up.
        const deep = loader === 'text' || path.includes('node_modules') ? undefined : tooDeepAt(source);
        if (deep !== undefined) {
          const location = { file: relative(root, path), line: deep.line, column: deep.column - 1 };
          return { errors: [{ text: TOO_DEEP, location }] };
        }
        const file = patched.get(path);
        return { contents: file === undefined ? source : applyPatches(source, file, patches), loader };
      });
    },
  };
}
