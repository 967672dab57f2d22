import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { known } from '../../base/assert.ts';
import { buildId } from '../../base/build-id.ts';
import { childEnvironment } from '../../base/child-environment.ts';
import { LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { realPath } from '../../base/real-path.ts';
import { shownPath } from '../../base/shown-path.ts';
import { shownText } from '../../base/shown-text.ts';
import type { LoadedScenarios } from '../../config/load-config.ts';
import type { BundledFile, CompiledFile, LoadProblem } from '../../scenarios/compile/compile-scenarios.ts';
import { digestOf, readCachedJson, writeCached } from '../../submission/cache.ts';
import { stateOf } from '../../submission/cached-build.ts';
import type { ScenarioLine } from '../../testkit/lab-test/user-scenario.ts';

const COMPILE_MS_MAX = 120_000;
/** A new file with such a name may change what an import means. */
const IMPORTABLE = /\.[cm]?[jt]sx?$/;

/** An uncaught error as Node prints it. Its message may begin on the next line. */
const THROWN = /^\w*(Error|Mistake)\b(:\s*)?.*/m;

/** For a step whose process fails. Bundling runs none of the user's code. */
const HINTS = {
  bundle: '`labs doctor` checks whether the bundler works',
  list: 'code outside of a scenario must end quickly, and must not throw',
};

/** Decides whether a file of scenarios may import another file. */
type ImportTrust = (input: string, file: string) => boolean;

/**
 * Compiles files of scenarios, unless the cache has them. This runs their code, so they must be trusted.
 *
 * @param showFrom the folder to which the paths of their lines are relative.
 * @throws LabsError for a file that does not load, or imports an untrusted one.
 */
export function loadScenarioFiles(paths: readonly string[], showFrom: string, trusts: ImportTrust): LoadedScenarios[] {
  const cached = new Map(paths.map((path) => [path, findCompiled(path)]));
  for (const [path, file] of cached) requireTrustedInputs(path, file?.inputs ?? [], trusts);
  const fresh = compile(
    paths.filter((path) => cached.get(path) === undefined),
    trusts,
  );
  return paths.map((path) => {
    const { script, scenarios, inputs } = known(cached.get(path) ?? fresh.get(path), `script of ${path}`);
    const shown = (line: ScenarioLine): ScenarioLine => ({
      ...line,
      file: relative(realPath(showFrom), resolve(dirname(path), line.file)).replaceAll(sep, '/'),
    });
    return {
      path,
      inputs,
      script: { ...script, lines: script.lines.map((line) => line && shown(line)) },
      scenarios: scenarios.map((each) => ({ ...each, at: shown(each.at) })),
    };
  });
}

function entryOf(path: string): string {
  return `scenarios-${digestOf(buildId(), path)}`;
}

function stateOfAll(inputs: readonly string[]): string {
  return digestOf(...[...new Set([...inputs, ...inputs.map(dirname)])].map((path) => stateOf(path, IMPORTABLE)));
}

function findCompiled(path: string): CompiledFile | undefined {
  const kept = readCachedJson(entryOf(path)) as (CompiledFile & { state: string }) | undefined;
  return kept && kept.state === stateOfAll(kept.inputs) ? kept : undefined;
}

function requireTrustedInputs(path: string, inputs: readonly string[], trusts: ImportTrust): void {
  const input = inputs.find((each) => !trusts(each, path));
  if (input === undefined) return;
  const message = `${shownPath(path)} imports ${shownPath(input)}, which comes with the code under test`;
  throw new LabsError('untrusted-scenario', shownText(message), {
    hint: 'imports run outside of the sandbox, too: copy what the scenario needs into its own folder',
  });
}

function compile(paths: readonly string[], trusts: ImportTrust): Map<string, CompiledFile> {
  if (paths.length === 0) return new Map();
  const startedAtMs = Date.now();
  const bundled = runStep<BundledFile>('bundle', paths, paths);
  for (const [path, { inputs }] of bundled) requireTrustedInputs(path, inputs, trusts);
  const compiled = runStep<CompiledFile>('list', paths, [...bundled.values()]);
  // A file that was saved meanwhile may not be the one that the bundler has read.
  const isOlder = (input: string): boolean =>
    (statSync(input, { throwIfNoEntry: false })?.ctimeMs ?? startedAtMs) < startedAtMs;
  for (const [path, file] of compiled) {
    const state = stateOfAll(file.inputs);
    if (file.inputs.every(isOlder)) writeCached(entryOf(path), JSON.stringify({ ...file, state }));
  }
  return compiled;
}

/** @param items what the step needs for each path. */
function runStep<Result extends BundledFile>(
  step: 'bundle' | 'list',
  paths: readonly string[],
  items: readonly unknown[],
): Map<string, Result> {
  const program = packagePath('dist', 'program', 'scenarios', 'compile', 'compile-main.js');
  const { status, stdout, stderr, error } = spawnSync(process.execPath, [program, step], {
    input: JSON.stringify(items),
    env: childEnvironment(),
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
    timeout: COMPILE_MS_MAX,
  });
  if (status !== 0 || !stdout) {
    const reason = error?.message ?? THROWN.exec(stderr)?.[0].replaceAll(/\s+/g, ' ') ?? 'the process has ended';
    throw new LabsError(
      'bad-scenario',
      `cannot load ${paths.map((path) => shownPath(path)).join(', ')}: ${shownText(reason)}`,
      { hint: HINTS[step] },
    );
  }
  const results = JSON.parse(stdout) as (Result | LoadProblem)[];
  return new Map(
    paths.map((path, at) => {
      const result = known(results[at], `result for ${path}`);
      if ('message' in result) throw doesNotLoad(path, result);
      return [path, result];
    }),
  );
}

function doesNotLoad(path: string, { message, hint, at }: LoadProblem): LabsError {
  const place = at && `${shownPath(resolve(dirname(path), at.file))}:${at.line}:${at.column}`;
  return new LabsError(
    'bad-scenario',
    shownText(`${place ?? shownPath(path)}: ${message}${at ? `\n    ${at.text}` : ''}`),
    {
      hint: hint || '`labs help scenarios` shows how to write a scenario',
    },
  );
}
