/** What a build for the native machine asks of the `go` command. */

import { spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import type { TestTarget } from '../go-target.ts';
import { findToolchain } from '../toolchain.ts';

/** With these, Go's library calls no C, and is the same with a C compiler and without one. */
export const NATIVE_TAGS = ['netgo', 'osusergo'] as const;

/** The path at which a native program finds its module, and which its stacks name (`src/languages/go/guest/prepare/file.go`). */
export const NATIVE_ROOT = '/src';

/** The flags that decide how Go's library is compiled. Nobody debugs these programs, and DWARF takes a tenth of the time. */
export function nativeFlags({ isRace, files }: { isRace: boolean; files?: { tags: readonly string[] } }): string[] {
  return [
    `-tags=${[...(files?.tags ?? []), ...NATIVE_TAGS]}`,
    '-gcflags=all=-dwarf=false',
    ...(isRace ? ['-race'] : []),
  ];
}

/** The further flags of a program. The race detector sees nothing of our package in it. */
export function programFlags({ isRace, binary }: TestTarget, module: string): string[] {
  return [
    ...(isRace ? [`-gcflags=${module}/labsnode=-race=false -d=checkptr=0 -l`] : []),
    ...(binary === 'plugin' ? ['-buildmode=plugin'] : []),
  ];
}

/** The compiler's errors with the real paths of the module's files. Go may have made the others relative. */
export function withRealPaths(output: string, root: string): string {
  const way = relative(root, NATIVE_ROOT) || '.';
  return output.replaceAll(/(?<=^|\s)\S+(?=\.go:\d)/g, (path) => {
    const prefix = [NATIVE_ROOT, way].find((each) => path.startsWith(`${each}/`));
    return prefix === undefined ? path : `.${path.slice(prefix.length)}`;
  });
}

let enablesCgo: boolean | undefined;

export function hasCCompiler(): boolean {
  const { environment, root } = findToolchain();
  const options = { cwd: root, env: { ...environment, CGO_ENABLED: '' }, encoding: 'utf8' } as const;
  enablesCgo ??= spawnSync('go', ['env', 'CGO_ENABLED'], options).stdout?.trim() === '1';
  return enablesCgo;
}

/** @throws LabsError that costs no points, if the build needs a C compiler, and Go finds none. */
export function requireCCompiler({ isRace, binary }: { isRace: boolean; binary: string }): void {
  if ((!isRace && binary !== 'plugin') || hasCCompiler()) return;
  throw new LabsError(
    'not-simulated',
    `${isRace ? 'Go’s race detector' : 'a Go plugin'} needs a C compiler, and Go finds none`,
    {
      hint: `install gcc${isRace ? ', or use --machine wasm' : ''}`,
    },
  );
}
