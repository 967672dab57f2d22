import { BUNDLE_NAME } from '../../languages/typescript/build/bundle-source-map.ts';
import type { Bundle } from '../../languages/typescript/vm-host.ts';
import { readCached } from './cache.ts';
import type { BundleFiles } from './loaded-submission.ts';

/** Reads a bundle for a host. A module in WebAssembly is bytes, one for each character. @throws LabsError as {@link readCached} does. */
export function readBundle({ codePath }: BundleFiles): Bundle {
  return { code: readCached(codePath).toString(codePath.endsWith('.wasm') ? 'latin1' : 'utf8'), fileName: BUNDLE_NAME };
}
