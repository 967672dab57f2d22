import { statSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { known } from '../../../base/assert.ts';
import { buildId } from '../../../base/build-id.ts';
import { LabsError } from '../../../base/errors.ts';
import { groupsOf } from '../../../base/group-by.ts';
import { realPath, shownPath } from '../../../base/paths.ts';
import { shownText } from '../../../base/shown-text.ts';
import type { LoadedScenarios } from '../../../runner/config/load-config.ts';
import { digestOf, readCachedJson, writeCached } from '../../../runner/submission/cache.ts';
import { stateOf } from '../../../runner/submission/cached-build.ts';
import type { BundledFile, LoadProblem } from '../../../scenarios/compile/bundle-scenarios.ts';
import { sourceOf } from '../../../scenarios/realms/load-script.ts';
import type { ScenarioFile, ScenarioLine } from '../../../testkit/lab-test/user-scenario.ts';
import { bundleFiles, type Confinement, listScripts } from './run-steps.ts';

/** A new file with such a name may change what an import means. */
const IMPORTABLE = /\.[cm]?[jt]sx?$/;

const GUIDES = {
  lab: '`labs help own-lab` shows how to write a lab',
  scenario: '`labs help scenarios` shows how to write a scenario',
};

type CompiledFile = BundledFile & ScenarioFile;

/**
 * Compiles files of scenarios, unless the cache has them. Files with different confinements never share a process.
 *
 * @param showFrom the folder to which the paths of their lines are relative.
 * @param confinementOf undefined outside of the sandbox.
 * @throws LabsError for a file that does not load.
 */
export function loadScenarioFiles(
  paths: readonly string[],
  showFrom: string,
  confinementOf: (path: string) => Confinement | undefined = () => undefined,
): LoadedScenarios[] {
  const cached = new Map(paths.map((path) => [path, findCompiled(entryOf(path, confinementOf(path)))]));
  const stale = paths.filter((path) => cached.get(path) === undefined);
  const groups = groupsOf(stale, (path) => JSON.stringify(confinementOf(path)));
  const fresh = new Map(groups.flatMap((alike) => compile(alike, confinementOf(alike[0]))));
  return paths.map((path) => {
    const { script, scenarios, inputs, lab } = known(cached.get(path) ?? fresh.get(path), `script of ${path}`);
    const shown = (line: ScenarioLine): ScenarioLine => ({
      ...line,
      file: relative(realPath(showFrom), resolve(dirname(path), line.file)).replaceAll(sep, '/'),
    });
    return {
      path,
      inputs,
      ...(lab && { lab }),
      script: { ...script, lines: script.lines.map((line) => line && shown(line)) },
      scenarios: scenarios.map((each) => ({ ...each, at: shown(each.at) })),
    };
  });
}

function entryOf(path: string, confinement: Confinement | undefined): string {
  return `scenarios-${digestOf(buildId(), JSON.stringify([path, confinement]))}`;
}

function stateOfAll(inputs: readonly string[]): string {
  return digestOf(...[...new Set([...inputs, ...inputs.map(dirname)])].map((path) => stateOf(path, IMPORTABLE)));
}

function findCompiled(entry: string): CompiledFile | undefined {
  const kept = readCachedJson(entry) as (CompiledFile & { state: string }) | undefined;
  return kept && kept.state === stateOfAll(kept.inputs) ? kept : undefined;
}

function compile(paths: readonly string[], confinement: Confinement | undefined): [string, CompiledFile][] {
  const startedAtMs = Date.now();
  const bundled = bundleFiles(paths, confinement).map((file, at) => {
    const path = known(paths[at], 'path of a bundle');
    if ('message' in file) throw doesNotLoad(path, file);
    return { path, ...file };
  });
  const listings = listScripts(
    paths,
    bundled.map(({ script }) => script),
    confinement !== undefined,
  );
  // A file that was saved meanwhile may not be the one that the bundler has read.
  const isOlder = (input: string): boolean =>
    (statSync(input, { throwIfNoEntry: false })?.ctimeMs ?? startedAtMs) < startedAtMs;
  return bundled.map(({ path, script, inputs }, at) => {
    const listing = known(listings[at], `scenarios of ${path}`);
    if ('message' in listing) throw doesNotLoad(path, { ...listing, at: sourceOf(script, listing.line) });
    const top = { file: basename(path), line: 1, column: 1, text: '' };
    const scenarios = listing.scenarios.map(({ name, options, line }) => ({
      name,
      options,
      at: sourceOf(script, line) ?? top,
    }));
    const file = { script, inputs, scenarios, lab: listing.lab, state: stateOfAll(inputs) };
    if (inputs.every(isOlder)) writeCached(entryOf(path, confinement), JSON.stringify(file));
    return [path, file];
  });
}

function doesNotLoad(path: string, { message, hint, at }: LoadProblem): LabsError {
  const place = at && `${shownPath(resolve(dirname(path), at.file))}:${at.line}:${at.column}`;
  return new LabsError(
    'bad-scenario',
    shownText(`${place ?? shownPath(path)}: ${message}${at ? `\n    ${at.text}` : ''}`),
    {
      hint: shownText(hint) || GUIDES[['lab.ts', 'hidden.ts'].includes(basename(path)) ? 'lab' : 'scenario'],
    },
  );
}
