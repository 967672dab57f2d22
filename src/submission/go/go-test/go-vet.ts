import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { EXIT } from '../../../base/exit-code.ts';
import { realPath } from '../../../base/real-path.ts';
import { readSource } from '../../glomers/find-programs.ts';
import { folderWith } from '../../glomers/go-module.ts';
import { findToolchain } from '../toolchain.ts';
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
const UNKNOWN_FLAG = /^flag provided but not defined: -(.*)/m;

/**
 * Does what `go test` does beside building the tests, with the user's own files and for the user's system: it runs
 * `go vet`, and compiles a package without tests.
 *
 * @throws LabsError for an analyzer that Go does not have.
 */
export async function goVet(goPackage: GoPackage, constraints: Constraints, analyzers: Analyzers): Promise<Vetted> {
  if (analyzers === 'off' && goPackage.testFiles.length > 0) return {};
  const go = (...args: string[]) => complaintOf(goPackage, [...args, tagsFlag(constraints)]);
  const findings = await (analyzers === 'off'
    ? go('list', '-export')
    : go('vet', ...(analyzers ?? usualAnalyzers()).map((name) => `-${name}`)));
  if (findings === undefined) return {};
  const [, unknown] = UNKNOWN_FLAG.exec(findings) ?? [];
  if (unknown !== undefined) throw unknownAnalyzer(unknown);
  const unloadable = PLACE.test(findings) ? await go('list', '-test', '-deps') : findings;
  if (unloadable !== undefined) return { unloadable };
  const message = `go test would reject ${goPackage.importPath}\n${findings.replaceAll(/^#.*\n/gm, '')}`;
  const hint = `fix these lines${analyzers === 'off' ? '' : '; -vet=off ignores the findings of go vet'}`;
  return { failure: new LabsError('vet-error', message, { hint, exitCode: EXIT.failed }) };
}

export function unknownAnalyzer(text: string): LabsError {
  return new LabsError('bad-option', `-vet expects off, all or a list of analyzers, but got '${text}'`, {
    hint: '`go tool vet help` lists the analyzers',
  });
}

/** Releases of Go differ in this list, and only the source states all of it. */
function usualAnalyzers(): string[] {
  const source = readSource(join(findToolchain().root, 'src', 'cmd', 'go', 'internal', 'test', 'test.go'));
  return /^var defaultVetFlags = [^}]*/m.exec(source)?.[0].match(/(?<=^\t"-)\w+/gm) ?? ['printf'];
}

/** The error output of a `go` command for a package; undefined if it succeeds. */
function complaintOf({ root, folder }: GoPackage, args: readonly string[]): Promise<string | undefined> {
  // With the user's settings, Go finds what `go test` has left in its cache.
  const { CGO_ENABLED = '', GOWORK = '' } = process.env;
  const env = { ...findToolchain().environment, CGO_ENABLED, GOWORK };
  // Go names files by their way from the working directory, which has to be in the module.
  const here = realPath('.');
  const cwd = folderWith('go.mod', here, undefined) === root ? here : folder;
  return new Promise((resolve) => {
    execFile('go', [...args, folder], { cwd, env, maxBuffer: Number.POSITIVE_INFINITY }, (error, _, stderr) =>
      resolve(error === null ? undefined : stderr.trim() || error.message),
    );
  });
}
