import { LabsError } from '../../base/errors.ts';
import { HANDOUTS } from '../../languages/list.ts';
import { type ConfigRequest, type LoadedConfig, loadConfig } from '../../runner/config/load-config.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import { machineFor } from './machine-for.ts';
import type { ScenarioOrigins } from './options.ts';
import { loadLabs } from './scenarios/load-labs.ts';
import { submittedIn } from './scenarios/origins.ts';

export interface OpenRequest extends Omit<ConfigRequest, 'handoutReader' | 'labsOf'> {
  /** Absent: the config's labs count, and are loaded in the sandbox. */
  origins?: ScenarioOrigins;
  /** The folder to which the paths in labs are relative; absent: that of the config. */
  showFrom?: string;
  /** Absent: the working directory. */
  cwd?: string | undefined;
  /** The machine of a handout's own tests, whatever the environment and the file say. */
  machine?: MachineName | undefined;
  /** The machine where nobody names one. */
  savedMachine?: MachineName | undefined;
  /** True if the code is going to run in the sandbox. */
  isSandboxed?: boolean | undefined;
  /** True if no test of the config's labs is going to run. Their solutions then need no survey. */
  runsNoTest?: boolean;
}

/** Loads the config of the working directory. The Go of this computer decides which tests a handout has, and where they run. */
export function openConfig({
  cwd = process.cwd(),
  machine: asked,
  savedMachine,
  isSandboxed,
  runsNoTest,
  origins = { ...submittedIn([]), ...(runsNoTest && { tested: false }) },
  showFrom,
  ...request
}: OpenRequest = {}): LoadedConfig {
  const machine = machineWithClock(asked, request.realClock);
  return loadConfig(cwd, {
    ...request,
    labsOf: (config) => loadLabs(config, origins, showFrom),
    handoutReader: HANDOUTS.readerFor((config) =>
      machineFor(machine, { ...config, machine: config.machine ?? savedMachine }, isSandboxed),
    ),
  });
}

/** The machine that `--machine` and `--real-clock` ask for together. @throws LabsError if they contradict each other. */
export function machineWithClock<Name extends string>(
  machine: Name | undefined,
  realClock: boolean | undefined,
): Name | 'native' | undefined {
  if (!realClock) return machine;
  if (machine !== 'wasm') return 'native';
  throw new LabsError('bad-option', '--real-clock needs the native machine, but these tests run in WebAssembly', {
    hint: 'leave out --real-clock, or use --machine native',
  });
}
