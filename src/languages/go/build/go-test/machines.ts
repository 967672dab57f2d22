import { LabsError } from '../../../../base/errors.ts';
import { findSandbox } from '../../../../base/sandbox/find-sandbox.ts';
import type { Config } from '../../../../runner/config/schema.ts';
import type { MachineName } from '../../../../testkit/lab-test/original.ts';
import type { MachineNeeds } from '../../../handouts.ts';
import { OLDEST_GO } from '../../release/versions.ts';
import { hasCCompiler } from '../native/native-build.ts';
import { probeHost } from '../native/probe-host.ts';
import { findToolchain } from '../toolchain.ts';

export type { MachineName };

/** The reason why this computer has no native machine, as a clause; undefined if it has one. */
export function whyNoNativeMachine(): string | undefined {
  return whyUnsupported() ?? probeHost();
}

function whyUnsupported(): string | undefined {
  if (process.platform !== 'linux') return 'it needs Linux';
  if (process.arch !== 'x64' && process.arch !== 'arm64') return 'it needs an amd64 or arm64 processor';
  try {
    findToolchain();
    return undefined;
  } catch (error) {
    if (error instanceof LabsError) return `it needs Go ${OLDEST_GO}`;
    throw error;
  }
}

/**
 * The machine that the option names, or else `LABS_MACHINE`, or else the config, or else the native one where it exists. This
 * computer may lack a machine that is named, which matters only to a command that runs tests here.
 *
 * @throws LabsError for an unknown name.
 */
export function wantedMachine(
  asked?: string,
  { machine, race }: Pick<Config, 'machine' | 'race'> = {},
  { isSandboxed = false, onLack }: MachineNeeds = {},
): MachineName {
  const name = asked ?? (process.env.LABS_MACHINE || machine);
  if (name === undefined) {
    // Go's own race detector needs a C compiler. WebAssembly confines hostile code by itself, and native code needs bubblewrap.
    const fits = whyUnsupported() === undefined && (!race || hasCCompiler());
    if (!fits || (isSandboxed && !findSandbox().sandbox.hasBubblewrap)) return 'wasm';
    const lack = probeHost();
    if (lack === undefined) return 'native';
    onLack?.(lack);
    return 'wasm';
  }
  if (name === 'native' || name === 'wasm') return name;
  const source = asked === undefined ? ' in LABS_MACHINE' : '';
  throw new LabsError('bad-option', `'${name}'${source} is not a machine`, { hint: 'expected native or wasm' });
}

/** The {@link wantedMachine}. @throws LabsError for an unknown name, or a machine that this computer lacks. */
export function chooseMachine(asked?: string): MachineName {
  const machine = wantedMachine(asked);
  const reason = machine === 'native' ? whyNoNativeMachine() : undefined;
  if (reason === undefined) return machine;
  throw new LabsError('no-machine', `this computer has no native machine: ${reason}`, {
    hint: '--machine wasm runs the tests in WebAssembly',
  });
}
