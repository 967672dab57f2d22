import { LabsError } from '../../../base/errors.ts';
import { minorVersion } from '../go-versions.ts';
import { hasCCompiler } from '../native/native-build.ts';
import { findToolchain } from '../toolchain.ts';

/** The machines on which a package's own Go tests run: this computer with a virtual clock, or a simulated one. */
export type MachineName = 'native' | 'wasm';

const OLDEST_NATIVE_GO = '1.22';

/** The reason why this computer has no native machine, as a clause; undefined if it has one. */
export function whyNoNativeMachine(): string | undefined {
  if (process.platform !== 'linux') return 'it needs Linux';
  if (process.arch !== 'x64' && process.arch !== 'arm64') return 'it needs an amd64 or arm64 processor';
  const needsGo = `it needs Go ${OLDEST_NATIVE_GO} or newer`;
  try {
    const { version } = findToolchain();
    return minorVersion(version) < minorVersion(OLDEST_NATIVE_GO) ? `${needsGo}, and this is Go ${version}` : undefined;
  } catch (error) {
    if (error instanceof LabsError) return needsGo;
    throw error;
  }
}

/**
 * The machine that the option names, or else `LABS_MACHINE`, or else the native one where it exists.
 *
 * @throws LabsError for an unknown name, or a machine that this computer lacks.
 */
export function chooseMachine(asked?: string, isRace = false): MachineName {
  const name = asked ?? (process.env.LABS_MACHINE || undefined);
  if (name === 'wasm') return name;
  if (name !== undefined && name !== 'native') {
    const source = asked === undefined ? ' in LABS_MACHINE' : '';
    throw new LabsError('bad-option', `'${name}'${source} is not a machine`, { hint: 'expected native or wasm' });
  }
  const reason = whyNoNativeMachine();
  // Go's own race detector needs a C compiler.
  if (reason === undefined) return name === undefined && isRace && !hasCCompiler() ? 'wasm' : 'native';
  if (name === undefined) return 'wasm';
  throw new LabsError('no-machine', `this computer has no native machine: ${reason}`, {
    hint: '--machine wasm runs the tests in WebAssembly',
  });
}
