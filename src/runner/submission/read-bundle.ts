import type { Bundle } from '../../harness/nodes/bundle.ts';
import { BUNDLE_NAME } from '../../harness/nodes/bundle.ts';
import { readCached } from './cache.ts';
import type { BundleFiles } from './loaded-submission.ts';

/** Reads a bundle for a host. A module in WebAssembly is bytes, one for each character. @throws LabsError as {@link readCached} does. */
export function readBundle({ codePath }: BundleFiles): Bundle {
  return { code: readCached(codePath).toString(codePath.endsWith('.wasm') ? 'latin1' : 'utf8'), fileName: BUNDLE_NAME };
}
