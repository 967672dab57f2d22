/** The steps that a graded build of a hand-out's own tests adds to `compileGo`. They run in its sandbox. */

import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type ErrorPlace, LabsError } from '../../../../base/errors.ts';
import { shownPath } from '../../../../base/paths.ts';
import { exhaustedMachine } from '../build-error.ts';
import { callGo } from '../call-go.ts';
import { needsVet, type OriginalsTarget } from '../go-target.ts';
import type { Toolchain } from '../toolchain.ts';
import { goList, listModule, SYSTEMS } from './go-list.ts';
import { tagsFlag } from './go-package.ts';
import { usualVetFlags } from './go-vet.ts';

/** The flags and settings with which `go` finds a build's modules, and reads its unchanged files. */
export interface PlainBuild {
  target: OriginalsTarget;
  toolchain: Toolchain;
  flags: readonly string[];
  env: Readonly<Record<string, string>>;
}

const FINDING = /^(?!vet: )(.+?\.go):(\d+):(\d+): (.*)/gm;
const PLACES_MAX = 12;

/** The target with the files that Go chooses for a system. The tests are always those for Linux. */
export function withListedFiles(
  target: OriginalsTarget,
  toolchain: Toolchain,
  system: 'native' | 'linux' | 'wasm',
): OriginalsTarget {
  const { root, main, binary } = target;
  const { sources, others, tests } = listModule(root, tagsOf(target), system, toolchain);
  const listed = system === 'wasm' ? [] : tests.filter((path) => dirname(path) === join(root, main));
  const own = binary !== 'tests' ? [] : listed.length > 0 ? listed : testFilesOf(target, toolchain);
  return { ...target, files: { tags: [], chosen: [...sources, ...own], others } };
}

/** Asks Go for the tests of one package, which may be one that no pattern matches. */
function testFilesOf(target: OriginalsTarget, toolchain: Toolchain): string[] {
  const { root, main } = target;
  const tested = goList(root, ['-find', tagsOf(target), `./${main}`], systemOf(target), toolchain);
  const names = tested.flatMap(({ TestGoFiles = [], XTestGoFiles = [] }) => [...TestGoFiles, ...XTestGoFiles]);
  if (names.length === 0 && tested[0]?.Error === undefined)
    throw new LabsError('no-go-lab', `Go compiles no test file in ${shownPath(join(root, main))}`, {
      hint: 'look at the build constraints of the tests: they are built for Linux, without tags',
    });
  return names.map((name) => join(root, main, name));
}

/** Tells whether `go test` would compile the code on Linux. */
export async function testsCompileForLinux(build: PlainBuild): Promise<boolean> {
  const { root } = build.target;
  const command = ['list', '-export', '-test'];
  if (existsSync(join(root, 'go.mod'))) return (await complaintOf(build, command)) === undefined;
  // Before modules, imports count from a GOPATH. Relative ones work only outside of it.
  for (const GOPATH of [dirname(root), join(root, 'none')]) {
    const env = { ...build.env, GO111MODULE: 'off', GOPATH };
    if ((await complaintOf({ ...build, flags: ['-trimpath'], env }, command)) === undefined) return true;
  }
  return false;
}

/** @throws LabsError for the findings of `go vet` at which `go test` stops, unless they are all in the staff's files. */
export async function requireVetted(build: PlainBuild): Promise<void> {
  const { root, studentFiles } = build.target;
  if (!needsVet(build.target) || !existsSync(join(root, 'go.mod'))) return;
  const findings = (await complaintOf(build, ['vet', ...usualVetFlags(build.toolchain)])) ?? '';
  const places = [...findings.matchAll(FINDING)]
    .map(([, file = '', line, column, text = '']) => ({
      file: resolve(root, file),
      line: Number(line),
      column: Number(column),
      text,
    }))
    .filter(({ file }) => studentFiles?.includes(file) ?? true);
  if (places.length === 0) return;
  throw errorAt(places, 'vet-error', 'go test would reject the submission', 'fix these findings of go vet');
}

/**
 * @param unguarded the findings of `src/languages/go/guest/prepare/guards.go`, also in files that the build has not read.
 * @throws LabsError that gives no verdict, since honest code does such things, too.
 */
export function requireGuarded(unguarded: readonly ErrorPlace[], inputs: readonly string[]): void {
  const places = unguarded.filter(({ file }) => inputs.includes(file));
  if (places.length === 0) return;
  const hint = 'to get a verdict, do without it: your code shares a process with the tests';
  throw errorAt(places, 'unguarded-code', 'the submission could change or read its tests', hint);
}

function errorAt(all: readonly ErrorPlace[], code: string, headline: string, hint: string): LabsError {
  const places = all.slice(0, PLACES_MAX);
  const lines = places.map(({ file, line, text }) => `${shownPath(file)}:${line}: ${text}`);
  return new LabsError(code, [headline, '', ...lines].join('\n'), { hint, places });
}

function systemOf({ machine }: OriginalsTarget): Record<string, string> {
  return SYSTEMS[machine === 'native' ? machine : 'linux'];
}

function tagsOf({ isRace, machine }: OriginalsTarget): string {
  return tagsFlag({ tags: [], isRace, machine });
}

/** The error output of a `go` command for Linux; undefined if it succeeds. */
async function complaintOf(build: PlainBuild, command: readonly string[]): Promise<string | undefined> {
  const { target, flags, env } = build;
  const options = { cwd: target.root, env: { ...env, ...systemOf(target) } };
  const { stderr, error } = await callGo([...command, ...flags, `./${target.main}`], options);
  if (error === null) return undefined;
  const trouble = typeof error.code === 'string' ? error : exhaustedMachine(stderr);
  if (trouble !== undefined) throw trouble;
  return stderr;
}
