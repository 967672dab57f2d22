import type { Hosting } from '../../harness/nodes/host.ts';
import { loadBundle, VmHost } from './vm-host.ts';

export const TYPESCRIPT_HOSTING: Hosting = {
  // A script has no mark of its own, so this language is asked last.
  runs: () => true,
  open: (bundle) => new VmHost(bundle),
  check: loadBundle,
};
