import { createHash } from 'node:crypto';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { basename, dirname, resolve } from 'node:path';
import { type BuildFailure, build, type Plugin } from 'esbuild';
import { known } from '../../base/assert.ts';
import { quoteLine } from '../../testkit/lab-test/root-cause.ts';
import type { ScenarioFile, ScenarioLine, ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import { evaluate, lineOf } from '../evaluate.ts';
import { asMistake } from '../mistake.ts';
import { instrument } from './instrument.ts';

/** The paths of its lines are relative to the file's folder. */
export interface CompiledFile extends ScenarioFile {
  /** The file and its imports, absolute. */
  inputs: string[];
}

export type BundledFile = Omit<CompiledFile, 'scenarios'>;

export interface LoadProblem {
  message: string;
  hint: string;
  at: ScenarioLine | undefined;
}

const MODULES = /^(labs\/scenario|(node:)?assert(\/strict)?)$/;

/** Packages are refused, because a pull request decides what is installed, and an autograder has none. */
const IMPORT_RULES: Plugin = {
  name: 'labs-scenario-imports',
  setup({ onResolve }) {
    onResolve({ filter: /^[^.]/ }, ({ path }) => {
      if (MODULES.test(path)) return { external: true };
      const notes = [{ text: 'it can import labs/scenario, node:assert, and your own files by relative paths' }];
      return { errors: [{ text: `a scenario cannot import '${path}'`, notes }] };
    });
  },
};

/** Bundles a file with its imports, and runs none of them. */
export function bundleScenarios(path: string): Promise<BundledFile | LoadProblem> {
  return bundle(path).catch(buildProblem);
}

/** Runs the top level of a file to list its scenarios. */
export function listScenarios(bundled: BundledFile): CompiledFile | LoadProblem {
  try {
    return { ...bundled, scenarios: evaluate(bundled.script).map(({ name, options, at }) => ({ name, options, at })) };
  } catch (error) {
    const { message, hint } = asMistake(error);
    return { message, hint, at: lineOf(error, bundled.script) };
  }
}

async function bundle(path: string): Promise<BundledFile> {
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
    plugins: [IMPORT_RULES],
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
  return {
    script: { code: instrument(code), lines, digest },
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
    message: text.replace(/ is currently not supported with .*/, ' is not allowed in a file of scenarios'),
    hint: notes[0]?.text ?? '',
    at: location ? { file: location.file, ...quoteLine(location.lineText, location.line) } : undefined,
  };
}
