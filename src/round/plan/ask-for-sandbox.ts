import { findSandbox } from '../../base/sandbox/find-sandbox.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { describeMissing } from '../../runner/execution/isolation.ts';

/** The best sandbox of this machine, after a warning if it is not complete. */
export function askForSandbox(): Sandbox {
  const { sandbox, missing } = findSandbox();
  if (missing.length > 0)
    console.error(`warning: the sandbox is not complete here (\`labs doctor\`):\n${describeMissing(missing)}`);
  return sandbox;
}
