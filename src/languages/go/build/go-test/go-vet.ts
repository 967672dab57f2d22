import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT, LabsError } from '../../../../base/errors.ts';
import { realPath } from '../../../../base/paths.ts';
import { readSource } from '../../../../runner/submission/glomers/find-programs.ts';
import { directivesIn, folderWith, localModules } from '../../glomers/go-module.ts';
import { callGo } from '../call-go.ts';
import { isIn } from '../module-file.ts';
import { libraryFlags } from '../native/library-flags.ts';
import { findToolchain, type Toolchain, userSetting } from '../toolchain.ts';
import { inWorkFolder } from '../work-folder.ts';
import { parsePackages } from './go-list.ts';
import { type Constraints, type GoPackage, tagsFlag } from './go-package.ts';

/** The analyzers of `-vet`. Undefined: those that `go test` chooses; empty: all. */
export type Analyzers = readonly string[] | 'off' | undefined;

export interface Vetted {
  /** The reason for which `go test` fails the package before any test. */
  failure?: LabsError;
  /** Go's complaint if it cannot load the package, such as one from before modules. Its tests still run here. */
  unloadable?: string;
}

const PLACE = /\.go:\d+(:\d+)?: /;
/** The beginning of a compile error, as opposed to a finding. */
const NOT_COMPILED = /^vet: /gm;

/**
 * Does what `go test` does beside building the tests, with the user's own files and for the user's system: it runs
 * `go vet`, and compiles a package without tests.
 */
export async function goVet(goPackage: GoPackage, constraints: Constraints, analyzers: Analyzers): Promise<Vetted> {
  if (analyzers === 'off' && goPackage.testFiles.length > 0) return {};
  const go = (...args: string[]) => complaintOnMachine(goPackage, args, constraints);
  const findings = await (analyzers === 'off'
    ? go('list', '-export')
    : go('vet', ...(analyzers?.map((name) => `-${name}`) ?? usualVetFlags(findToolchain()))));
  if (findings === undefined) return {};
  const unloadable = PLACE.test(findings) ? await go('list', '-test', '-deps') : findings;
  if (unloadable !== undefined && !(PLACE.test(unloadable) && (await hasBadImport(goPackage, constraints))))
    return { unloadable };
  const lines = findings.replaceAll(/^#.*\n/gm, '').replaceAll(NOT_COMPILED, '');
  const message = `go test would reject ${goPackage.importPath}\n${lines}`;
  const isFinding = analyzers !== 'off' && unloadable === undefined && findings.search(NOT_COMPILED) < 0;
  const hint = isFinding ? 'fix these findings of go vet, or run the tests with -vet=off' : 'fix the first error';
  return { failure: new LabsError('vet-error', message, { hint, exitCode: EXIT.failed }) };
}

/** For a package with tests, our own build finds that out. A module that `go test` would download is no bad import. */
async function hasBadImport(goPackage: GoPackage, constraints: Constraints): Promise<boolean> {
  const { root, folder, testFiles } = goPackage;
  if (testFiles.length > 0 || !existsSync(join(root, 'go.mod'))) return false;
  const list = async (...args: string[]) => parsePackages((await runIn(goPackage, ['list', '-e', ...args])).stdout);
  const failed = (await list('-deps', '-json=ImportPath,Error', tagsFlag(constraints), folder)).filter(
    (each) => each.Error,
  );
  // Go downloads a module only if it knows the checksum.
  const sums = [root, ...Object.values(localModules(root, undefined))].map((top) => readSource(join(top, 'go.sum')));
  const modules = new Set(sums.join('\n').match(/^\S+(?= [^\s/]+ )/gm));
  const forked = directivesIn(join(root, 'go.mod'), 'replace').filter((words) => modules.has(words.at(-2) ?? ''));
  for (const module of [...modules, ...forked.map(([name = '']) => name)]) {
    if (!failed.some(({ ImportPath = '' }) => isIn(module, ImportPath))) continue;
    const [listed] = await list('-m', '-json=Dir', module);
    if (listed?.Dir === undefined) return false;
  }
  return failed.length > 0;
}

/** Tells whether a package and its tests compile for the user's system; undefined if Go cannot load them. */
export async function compilesNatively(goPackage: GoPackage, constraints: Constraints): Promise<boolean | undefined> {
  const works = async (flag: string) =>
    (await complaintOf(goPackage, ['list', '-test', flag, tagsFlag(constraints)])) === undefined;
  return (await works('-deps')) ? works('-export') : undefined;
}

/**
 * Reads the value of `-vet`. Go judges it: any other word would reach `go vet` as a flag, and `-fix` rewrites files.
 *
 * @throws LabsError if Go does not accept it.
 */
export function parseAnalyzers(text = ''): Analyzers {
  if (text === '') return undefined;
  if (text === 'off' || text === 'all') return text === 'off' ? text : [];
  const options = { cwd: findToolchain().root, env: findToolchain().environment };
  if (spawnSync('go', ['test', '-n', `-vet=${text}`, 'unsafe'], options).status === 0) return text.split(',');
  throw new LabsError('bad-option', `-vet expects off, all or a list of analyzers, but got '${text}'`, {
    hint: '`go tool vet help` lists the analyzers',
  });
}

/** Releases of Go differ in this list, and only the source states all of it. */
export function usualVetFlags({ root }: Toolchain): string[] {
  const source = readSource(join(root, 'src', 'cmd', 'go', 'internal', 'test', 'test.go'));
  return /^var defaultVetFlags = [^}]*/m.exec(source)?.[0].match(/(?<=^\t")-\w+/gm) ?? ['-printf'];
}

/** The error output of a `go` command for a package; undefined if it succeeds. */
async function complaintOf(goPackage: GoPackage, args: readonly string[]): Promise<string | undefined> {
  const { stderr, error } = await runIn(goPackage, [...args, goPackage.folder]);
  return error === null ? undefined : stderr.trim() || error.message;
}

/** The same with the library that the native machine has compiled, if the tests run there. */
async function complaintOnMachine(
  goPackage: GoPackage,
  args: readonly string[],
  constraints: Constraints,
): Promise<string | undefined> {
  if (constraints.machine !== 'native') return complaintOf(goPackage, [...args, tagsFlag(constraints)]);
  return inWorkFolder(async (work) =>
    complaintOf(goPackage, [...args, ...libraryFlags(findToolchain(), work, constraints)]),
  );
}

/** Runs a `go` command in the module of a package. */
function runIn({ root, folder }: GoPackage, args: readonly string[]): ReturnType<typeof callGo> {
  // With the user's settings, Go finds what `go test` has left in its cache.
  const { environment, settingsFile } = findToolchain();
  const env = {
    ...environment,
    CGO_ENABLED: userSetting('CGO_ENABLED', settingsFile),
    GOWORK: userSetting('GOWORK', settingsFile),
  };
  // Go names files by their way from the working directory, which has to be in the module.
  const here = realPath('.');
  const cwd = folderWith('go.mod', here, undefined) === root ? here : folder;
  return callGo(args, { cwd, env });
}
