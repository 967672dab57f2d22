import { createHash } from 'node:crypto';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { basename, dirname, resolve } from 'node:path';
import { type BuildFailure, build, type Plugin } from 'esbuild';
import { known } from '../../base/assert.ts';
import { isOutside } from '../../base/paths.ts';
import { quoteLine } from '../../testkit/lab-test/root-cause.ts';
import type { ScenarioLine, ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import { instrument } from './instrument.ts';
import { keyLinesIn } from './key-lines.ts';
import { measuringLinesIn } from './measuring-lines.ts';

/** The paths of its lines are relative to the file's folder. */
export interface BundledFile {
  script: ScenarioScript;
  /** The file and its imports, absolute. */
  inputs: string[];
}

export interface LoadProblem {
  message: string;
  hint: string;
  at?: ScenarioLine | undefined;
}

const MODULES = /^(labs\/(scenario|lab)|(node:)?assert(\/strict)?)$/;

/** Packages are refused, because a pull request decides what is installed, and an autograder has none. */
const IMPORT_RULES: Plugin = {
  name: 'labs-scenario-imports',
  setup({ onResolve }) {
    onResolve({ filter: /^[^.]/ }, ({ path }) => {
      if (MODULES.test(path)) return { external: true };
      const notes = [
        { text: 'it can import labs/scenario, labs/lab, node:assert, and your own files by relative paths' },
      ];
      return { errors: [{ text: `a test cannot import '${path}'`, notes }] };
    });
  },
};

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

/** Any other file of this computer may hold a secret. */
function dataOnlyIn(folders: readonly string[]): Plugin {
  return {
    name: 'labs-scenario-data',
    setup({ onLoad }) {
      onLoad({ filter: /./ }, ({ path }) => {
        if (SOURCE_FILE.test(path) || folders.some((folder) => !isOutside(folder, path))) return undefined;
        const notes = [{ text: 'copy the file into the test’s folder' }];
        return { errors: [{ text: `in the sandbox, a test cannot import ${basename(path)} from there`, notes }] };
      });
    },
  };
}

/**
 * Bundles a file with its imports, and runs none of them.
 *
 * @param dataFolders where imports other than source files may lie; absent: anywhere.
 */
export function bundleScenarios(path: string, dataFolders?: readonly string[]): Promise<BundledFile | LoadProblem> {
  return bundle(path, [IMPORT_RULES, ...(dataFolders ? [dataOnlyIn(dataFolders)] : [])]).catch(buildProblem);
}

async function bundle(path: string, plugins: Plugin[]): Promise<BundledFile> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: dirname(path),
    entryPoints: [`./${basename(path)}`],
    outfile: 'scenario.out.js',
    bundle: true,
    write: false,
    metafile: true,
    sourcemap: 'external',
    format: 'cjs',
    platform: 'neutral',
    target: 'es2022',
    supported: { 'dynamic-import': false },
    // The same files give the same script, whatever settings lie around them.
    tsconfigRaw: {},
    ignoreAnnotations: true,
    logLevel: 'silent',
    plugins,
  });
  const output = (end: string): string =>
    known(
      outputFiles.find((each) => each.path.endsWith(end)),
      `${end} file`,
    ).text;
  const code = output('.js').replace(/^#!.*/, '');
  const map = JSON.parse(output('.map')) as SourceMapPayload;
  const lines = sourceLines(code, map);
  // The code would also depend on the bundler's version.
  const sources = map.sourcesContent.join('\0').replaceAll('\r', '');
  const digest = createHash('sha256').update(sources).digest('hex').slice(0, 8);
  const keyLines = keyLinesIn(code);
  return {
    script: {
      code: instrument(code),
      lines,
      digest,
      ...(keyLines && { keyLines, measuringLines: measuringLinesIn(code) }),
    },
    inputs: Object.keys(metafile.inputs).map((input) => resolve(dirname(path), input)),
  };
}

function sourceLines(code: string, payload: SourceMapPayload): ScenarioScript['lines'] {
  const map = new SourceMap(payload);
  const texts = new Map(payload.sources.map((file, at) => [file, payload.sourcesContent[at]?.split(/\r?\n/)]));
  return code.split('\n').map((text, line) => {
    // Up to its first word, a line may still be mapped to the one before.
    const entry = map.findEntry(line, Math.max(0, text.search(/[a-z_$]/i)));
    if (!('originalSource' in entry) || entry.generatedLine !== line) return null;
    const { originalSource: file, originalLine } = entry;
    return { file, ...quoteLine(texts.get(file)?.[originalLine] ?? '', originalLine + 1) };
  });
}

function buildProblem(error: Partial<BuildFailure>): LoadProblem {
  const [first] = error.errors ?? [];
  if (first === undefined) throw error;
  const { text, notes, location } = first;
  return {
    message: text.replace(/ is currently not supported with .*/, ' is not allowed in a file of tests'),
    hint: notes[0]?.text ?? '',
    at: location ? { file: location.file, ...quoteLine(location.lineText, location.line) } : undefined,
  };
}
