import { join, relative, sep } from 'node:path';
import { known } from '../../../base/assert.ts';
import { LabsError } from '../../../base/errors.ts';
import { errorAtHome, stacksAtHome } from '../../../runner/submission/home-paths.ts';
import type { LabBundle } from '../../../runner/submission/loaded-submission.ts';
import type { LoadOptions } from '../../../runner/submission/submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';
import { chooseMachine } from '../build/go-test/machines.ts';
import { Originals, type OriginalsRequest } from '../build/go-test/originals.ts';
import type { LaidOver } from './lay-over.ts';
import { isBuilt, listTests } from './list-tests.ts';
import { proveBuildError } from './prove-build-error.ts';
import { testBuild } from './test-build.ts';

type BundleOptions = LoadOptions & Pick<OriginalsRequest, 'defersHooks'>;

/**
 * Builds the tests of a package.
 *
 * @param from the top of the handout, or a copy of it.
 * @throws LabsError when they do not build.
 */
export function buildOriginals(
  from: string | LaidOver,
  entry: LabEntry,
  options: BundleOptions & { provesErrors?: boolean },
): Promise<Originals> {
  const { isInstrumented: looks, provesErrors = true, ...form } = options;
  const [top, copy] = typeof from === 'string' ? [from] : [from.top, from];
  return Originals.build({
    ...form,
    top,
    folder: known(entry.goPackage, `package of ${entry.name}`),
    machine: chooseMachine(entry.machine ?? 'wasm'),
    looks,
    // A copy never changes.
    snapshot: copy ? undefined : options.snapshot,
    studentFiles: copy?.changed,
    ownFiles: copy?.own,
    staffTop: copy?.handout.folder,
    judgeError: copy && provesErrors ? (error, rebuild) => proveBuildError(error, copy, rebuild) : undefined,
  });
}

/** The same as a bundle. Nothing in it or in an error names a copy, which is gone when the command ends. */
export async function originalsBundle(
  from: string | LaidOver,
  entry: LabEntry,
  options: BundleOptions,
): Promise<LabBundle> {
  const { showFrom = process.cwd(), isRace = false } = options;
  const folder = known(entry.goPackage, `package of ${entry.name}`);
  const [top, copy] = typeof from === 'string' ? [from] : [from.top, from];
  const home = (file: string) =>
    copy && file.startsWith(top + sep) ? copy.homeOf(relative(top, file).replaceAll(sep, '/')) : file;
  const { playable } = await import('../go-test/original-player.ts');
  try {
    const originals = await buildOriginals(from, entry, options);
    const { codePath, inputs, machine, listedTests: built = [] } = originals;
    const listed =
      built.length === 0 ? [] : listTests(join(top, folder), testBuild(machine, isRace), 0).filter(isBuilt);
    return {
      codePath,
      inputs: inputs.map(home),
      originals: playable(originals),
      unlistedTests: built.filter((name) => name.startsWith('Test') && !listed.some((test) => test.name === name)),
      readMap: () => stacksAtHome(originals.stackMap(showFrom), home, showFrom),
    };
  } catch (error) {
    if (copy === undefined || !(error instanceof LabsError)) throw error;
    throw errorAtHome(error, top, home);
  }
}
