import { existsSync } from 'node:fs';
import { LabsError, orError } from '../../base/errors.ts';
import { openConfig } from '../../plan/open-config.ts';
import { lacksCode } from '../../plan/workspace.ts';
import { printWait } from '../../round/load-code.ts';
import { limitsThatDiffer } from '../../sandbox/host-limits.ts';
import { handoutsBelow } from '../../submission/code-folders.ts';
import { findSubmission } from '../../submission/find-submission.ts';
import { chooseMachine, wantedMachine, whyNoNativeMachine } from '../../submission/go/go-test/machines.ts';
import { howToGetGo, isTested } from '../../submission/go/go-versions.ts';
import { findLabTree } from '../../submission/go/lab-tree.ts';
import { probeToolchain } from '../../submission/go/probe.ts';
import { findToolchain } from '../../submission/go/toolchain.ts';
import type { Check } from './check.ts';

/**
 * Tells whether the code or the config of the working directory is for Go. A folder without code of its own may have
 * Go code below it, such as a class's submissions.
 */
export function hasGoCodeNearby(): boolean {
  const config = orError(openConfig);
  // The check of the config reports its error.
  if (config instanceof LabsError) return findSubmission('.').language === 'Go' || existsSync('go.mod');
  const submission = findSubmission(config.submissionFolder, config);
  if (submission.language === 'Go' || findLabTree('.') !== undefined) return true;
  return lacksCode({ config, submission }) && (existsSync('go.mod') || handoutsBelow(process.cwd()).length > 0);
}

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
  try {
    if (chooseMachine(wantedMachine(undefined, openConfig())) === 'native') {
      const warnings = limitsThatDiffer().map((warning) => `; in grading, ${warning}`);
      return {
        name,
        state: warnings.length === 0 ? 'good' : 'poor',
        detail: `run on the native machine${warnings.join('')}`,
      };
    }
  } catch (error) {
    if (!(error instanceof LabsError)) throw error;
    return { name, state: 'poor', detail: error.message.replace(/:?\n.*/s, '') };
  }
  return reason === undefined
    ? { name, state: 'good', detail: 'run on the WebAssembly machine, because of LABS_MACHINE or the config' }
    : { name, state: 'poor', detail: `run on the WebAssembly machine; the native one is absent, because ${reason}` };
}
