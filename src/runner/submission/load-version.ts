import { LabsError } from '../../base/errors.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { errorAtHome, stacksAtHome } from './home-paths.ts';
import { type LabBundle, LoadedSubmission } from './loaded-submission.ts';
import { type Copy, Snapshot } from './snapshot.ts';
import type { LoadOptions, Submission } from './submission.ts';

/** Reads the sources of a submission. */
export function snapshotOf({ folder, top = folder, sources }: Submission): Snapshot {
  return new Snapshot(top, sources);
}

/**
 * Builds the version of a submission that a snapshot has, whatever is saved meanwhile. Without a snapshot, one is taken now.
 *
 * @throws as {@link Submission.load} does, or the reason of the signal if the code has changed and is no longer wanted.
 */
export async function loadVersion(
  submission: Submission,
  labs: readonly LabEntry[],
  options: LoadOptions,
): Promise<LoadedSubmission> {
  const { snapshot = snapshotOf(submission), signal } = options;
  const code = await snapshot.use(
    () => submission.load(labs, { ...options, snapshot }),
    (copy) => {
      signal?.throwIfAborted();
      return loadCopy(submission, labs, { ...options, snapshot: undefined }, copy);
    },
  );
  return code.with({ snapshot });
}

async function loadCopy(
  submission: Submission,
  labs: readonly LabEntry[],
  options: LoadOptions,
  { there, home }: Copy,
): Promise<LoadedSubmission> {
  const { showFrom = process.cwd() } = options;
  const code = await submission
    .movedTo(there)
    .load(labs, options)
    .catch((error: unknown) => {
      throw error instanceof LabsError ? errorAtHome(error, there(submission.folder), home) : error;
    });
  const bundles = labs.map(({ name }): [string, LabBundle] => {
    const bundle = code.bundleOf(name);
    const maps = bundle.mapsAtHome?.(home, showFrom) ?? {
      readMap: () => stacksAtHome(bundle.readMap(), home, showFrom),
    };
    return [name, { ...bundle, inputs: bundle.inputs.map(home), ...maps }];
  });
  return new LoadedSubmission(home(code.folder), labs, new Map(bundles), code.wording);
}
