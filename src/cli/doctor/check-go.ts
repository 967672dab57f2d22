import { LabsError, orError } from '../../base/errors.ts';
import { limitsThatDiffer } from '../../base/sandbox/host-limits.ts';
import { findLabTree } from '../../languages/go/build/go-target.ts';
import { chooseMachine, wantedMachine, whyNoNativeMachine } from '../../languages/go/build/go-test/machines.ts';
import { probeToolchain } from '../../languages/go/build/probe.ts';
import { findToolchain } from '../../languages/go/build/toolchain.ts';
import { howToGetGo, isTested } from '../../languages/go/release/versions.ts';
import { printWait } from '../../round/load-code.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import type { Check } from './check.ts';

/** A check of Go that only looks for its command. */
export function untriedGo(name: string): Check {
  const toolchain = orError(findToolchain);
  if (toolchain instanceof LabsError)
    return { name, state: 'poor', detail: `needed only for code in Go; ${toolchain.message}` };
  const detail = `go${toolchain.version} is installed, but not tried without Go code; \`labs doctor --go\` tries it`;
  return { name, state: isTested(toolchain.version) ? 'good' : 'poor', detail };
}

/** Builds and runs a program. The first time, that compiles Go's library, which takes a minute or more. */
export async function checkGo(): Promise<Check> {
  let worksWithoutFiles = false;
  try {
    const toolchain = findToolchain();
    const { version } = toolchain;
    await probeToolchain(toolchain, { usesFiles: true, onWait: printWait }).catch(async (error: unknown) => {
      await probeToolchain(toolchain, { usesFiles: false, onWait: printWait });
      worksWithoutFiles = true;
      throw error;
    });
    if (isTested(version)) return { name: 'go', state: 'good', detail: `go${version}, which built and ran a program` };
    const detail = `go${version} built and ran a program, but is untested and slower; ${howToGetGo(version)}`;
    return { name: 'go', state: 'poor', detail };
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    const neededBy = worksWithoutFiles ? 'MapReduce and Gossip Glomers in Go' : 'code in Go';
    const state = worksWithoutFiles || findLabTree('.') === undefined ? 'poor' : 'bad';
    const detail = `needed only for ${neededBy}; ${error.message.replaceAll(/:?\n+/g, ': ')}; ${error.hint}`;
    return { name: 'go', state, detail };
  }
}

/** The machine on which a handout's own tests run. */
export function checkGoMachine(): Check {
  const name = 'go tests';
  const reason = whyNoNativeMachine();
  const machine = orError(() => chooseMachine(wantedMachine(undefined, openConfig({ runsNoTest: true }))));
  if (machine instanceof LabsError) return { name, state: 'poor', detail: machine.message.replace(/:?\n.*/s, '') };
  if (machine === 'native') {
    const warnings = limitsThatDiffer()
      .map((warning) => `; in grading, ${warning}`)
      .join('');
    return { name, state: warnings === '' ? 'good' : 'poor', detail: `run on the native machine${warnings}` };
  }
  return reason === undefined
    ? { name, state: 'good', detail: 'run on the WebAssembly machine, because of LABS_MACHINE or the config' }
    : { name, state: 'poor', detail: `run on the WebAssembly machine; the native one is absent, because ${reason}` };
}
