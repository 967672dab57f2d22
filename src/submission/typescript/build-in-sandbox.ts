import { existsSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { packagePath } from '../../base/package-path.ts';
import { ProgramFailed } from '../../sandbox/run-program.ts';
import type { Mount, Sandbox } from '../../sandbox/sandbox.ts';
import { askScript } from '../../sandbox/sandboxed-script.ts';
import { unfinishedBuild } from '../unfinished-build.ts';
import type { BuildRequest } from './build.ts';
import type { BuiltBundle } from './bundle.ts';
import { bundlerPath } from './bundler-path.ts';
import { foldersAbove } from './folders-above.ts';
import { OUR_PACKAGES } from './npm-packages.ts';

/** A bundle and its source map, as JSON. */
const ANSWER_BYTES_MAX = 100_000_000;

const bundleSchema = z.object({
  code: z.string(),
  map: z.string(),
  inputs: z.array(z.string()),
  tried: z.array(z.string()),
});

/**
 * Builds a lab's module of a submission where nothing of this machine is in reach but the submission, the packages that
 * it may import, the SDK and the stubs.
 *
 * @throws LabsError when it does not build, also when it makes the bundler crash or work for ever.
 */
export async function buildInSandbox(request: BuildRequest, sandbox: Sandbox): Promise<BuiltBundle> {
  const bundler = bundlerPath();
  const script = {
    name: 'sandboxed-build.cjs',
    mounts: [
      ...mountsOf(request),
      ...readable(packagePath('src', 'sdk'), packagePath('templates', 'workspace'), bundler),
    ],
    environment: { ESBUILD_BINARY_PATH: bundler },
    answerBytes: ANSWER_BYTES_MAX,
  };
  return askScript(sandbox, script, request, bundleSchema).catch((error: unknown) => {
    throw error instanceof ProgramFailed ? unfinishedBuild('bundler', error) : error;
  });
}

/** Everything that a build may see: the folders with code, and the course's packages in grading, or else those above. */
function mountsOf({ folder, substitutes, grading }: BuildRequest): Mount[] {
  const folders = [folder, ...substitutes.map(([, other]) => other)];
  const packages = [...new Set(grading ? [grading.packages ?? []].flat() : folders.flatMap(foldersAbove))]
    .map((each) => join(each, 'node_modules'))
    .filter((path) => existsSync(path))
    .sort((a, b) => a.length - b.length);
  const own = folders.map((each) => join(each, 'node_modules'));
  return [
    ...readable(...packages),
    ...hidden(packages),
    // Over what is hidden: a reference is a submission as well.
    ...readable(...folders),
    ...hidden(own),
  ];
}

function readable(...paths: string[]): Mount[] {
  return paths.map((path) => ({ path, as: 'readable' }));
}

/** Links need no hiding: what they lead to is not there. */
function hidden(packageFolders: readonly string[]): Mount[] {
  return packageFolders
    .flatMap((folder) => OUR_PACKAGES.map((name) => join(folder, name)))
    .filter((path) => lstatSync(path, { throwIfNoEntry: false })?.isDirectory())
    .map((path) => ({ path, as: 'empty' }));
}
