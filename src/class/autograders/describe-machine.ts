import { LabsError } from '../../base/errors.ts';
import type { MachineName, Original } from '../../testkit/lab-test/original.ts';

export type GradingSystem = 'gradescope' | 'classroom50' | 'autolab';

export interface MachineChoice {
  system: GradingSystem;
  /** Undefined if the autograder is to choose. */
  machine: MachineName | undefined;
  /** True if native tests may run without bubblewrap. */
  allowsWeakerSandbox: boolean;
}

const CONTAINER = 'a container without namespaces (Docker’s default)';

/** The machine that grades on a platform with its default settings. */
export function likelyMachine({ system, machine }: MachineChoice): MachineName {
  return machine ?? (system === 'classroom50' ? 'native' : 'wasm');
}

/**
 * Says which machine an autograder is going to use for a handout's tests.
 *
 * @throws LabsError if one of the tests cannot run on it, or if the weaker sandbox is allowed for another machine.
 */
export function describeMachine(
  choice: MachineChoice,
  tests: readonly Original[],
): { text: string; warnings: string[] } {
  const { system, machine, allowsWeakerSandbox } = choice;
  if (allowsWeakerSandbox && machine !== 'native') {
    throw new LabsError('bad-option', '--allow-weaker-sandbox is only for the native machine', {
      hint: 'add --machine native, or leave it out',
    });
  }
  // Only Gradescope runs an autograder as root, who can become another user.
  const forNative =
    system === 'gradescope'
      ? 'export with --machine native --allow-weaker-sandbox'
      : `export with --machine native${system === 'autolab' ? ', and allow namespaces in the container' : ''}`;
  if (system === 'classroom50' && machine !== 'wasm') {
    const condition = machine === undefined ? ', if the runner has Linux' : '';
    return { text: `The native machine grades them${condition}. Without namespaces, it has no sandbox.`, warnings: [] };
  }
  if (machine === 'native') {
    const warning = allowsWeakerSandbox
      ? `in ${CONTAINER}, student code runs as an unprivileged user: it can reach the network, and send away whatever your tests pass to it`
      : `in ${CONTAINER}, no submission will get a verdict${system === 'gradescope' ? ' unless you add --allow-weaker-sandbox' : ''}`;
    return { text: 'The native machine grades them.', warnings: [warning] };
  }
  const unfit = tests.find(({ needsPlugins }) => needsPlugins);
  if (unfit !== undefined) {
    const when = machine === undefined ? `, and that machine grades in ${CONTAINER}` : '';
    throw new LabsError('no-machine', `${unfit.name} loads Go plugins, which the WebAssembly machine lacks${when}`, {
      hint: `${forNative}; or grade with our versions of MapReduce’s tests, which run without --handout`,
    });
  }
  if (machine === 'wasm') return { text: 'The WebAssembly machine grades them.', warnings: [] };
  return {
    text: `The WebAssembly machine grades them in ${CONTAINER}, and the native machine elsewhere.`,
    warnings: [
      `WebAssembly has no real clock, and its verdicts can differ from those of go test; to avoid it, ${forNative}`,
    ],
  };
}
