import type { Bundle } from '../bundle.ts';
import { type BundleError, readBundleError } from '../bundle-error.ts';
import type { Hosting } from '../host.ts';
import type { ChildPool } from './child.ts';
import { BrokenChannel } from './frames.ts';
import { type Death, describeDeath } from './nodes-died.ts';
import { REQUEST } from './request.ts';

/** The error of code that failed while its module was loaded. */
export interface LoadError extends BundleError {
  entry: string;
  /** The end of the process; absent: the code threw. */
  death?: Death;
}

/** Runs the top level of a submission's bundles in a child of their own; returns the errors. */
export async function checkBundles(
  pool: ChildPool,
  bundles: ReadonlyMap<string, Bundle>,
  hostingOf: (bundle: Bundle) => Hosting,
): Promise<LoadError[]> {
  const child = pool.take();
  const errors: LoadError[] = [];
  for (const [entry, bundle] of bundles) {
    try {
      child.requestFor(REQUEST.check, bundle);
      const { notes } = child.exchange();
      if (notes !== '') errors.push({ entry, ...readBundleError(notes) });
    } catch (error) {
      if (!(error instanceof BrokenChannel)) throw error;
      const death = await child.death(error);
      return [...errors, { entry, message: describeDeath(death, 'its top level'), stack: '', death }];
    }
  }
  // Without a check, no code of the submission has run.
  if ([...bundles.values()].every((bundle) => hostingOf(bundle).check === undefined)) pool.putBackUnused(child);
  else child.close();
  return errors;
}
