import { known } from '../base/assert.ts';
import type { Bundle } from '../harness/nodes/bundle.ts';
import type { Host, Hosting } from '../harness/nodes/host.ts';
import type { Language } from '../sdk/lab.ts';
import { GO_HOSTING } from './go/hosting.ts';
import { TYPESCRIPT_HOSTING } from './typescript/hosting.ts';

/** A worker and a sandboxed node start often, and must not load the builders. So the hosts are listed apart from these. */
const HOSTINGS: readonly Hosting[] = Object.values({
  go: GO_HOSTING,
  typescript: TYPESCRIPT_HOSTING,
} satisfies Record<Language, Hosting>);

export function hostingOf(bundle: Bundle): Hosting {
  return known(
    HOSTINGS.find((hosting) => hosting.runs(bundle)),
    'language of a bundle',
  );
}

/** A host in this process for the language that a bundle is in. */
export function hostFor(bundle: Bundle): Host {
  return hostingOf(bundle).open(bundle);
}
