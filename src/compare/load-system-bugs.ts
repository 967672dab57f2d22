import { loadReference } from '../selfcheck/load-reference.ts';
import type { SystemBug } from './system-bug.ts';

/** All planted bugs of systems, loaded from `reference/planted-bugs/systems`. */
export async function loadSystemBugs(): Promise<readonly SystemBug[]> {
  const { SYSTEM_BUGS } = await loadReference<{ SYSTEM_BUGS: readonly SystemBug[] }>(
    'planted-bugs',
    'systems',
    'index.ts',
  );
  return SYSTEM_BUGS;
}
