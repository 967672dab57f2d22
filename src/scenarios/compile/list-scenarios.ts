import { setImmediate } from 'node:timers/promises';
import type { DeclaredLab, ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import type { Complaint } from '../protocol.ts';
import { Bridge } from '../realms/bridge.ts';
import { type LoadedScript, loadScript } from '../realms/load-script.ts';
import { openVmRealm } from '../realms/vm-realm.ts';

export type Listing = { scenarios: LoadedScript['scenarios']; lab: DeclaredLab | undefined } | Complaint;

/** Runs the top level of a script in this process, to list its scenarios. */
export async function listScenarios(script: ScenarioScript): Promise<Listing> {
  const complaints: Complaint[] = [];
  const bridge = new Bridge({
    nowMs: () => 0,
    onError: (error) => complaints.push({ message: (error as Error).message, hint: '', line: undefined }),
  });
  bridge.open(openVmRealm, script.code);
  const { scenarios, lab } = loadScript(bridge, script, { complain: (complaint) => void complaints.push(complaint) });
  // A promise of the top level may still be rejected.
  await setImmediate();
  await bridge.close();
  return complaints[0] ?? { scenarios: scenarios.map(({ body: _, ...listed }) => listed), lab: lab?.declared };
}
