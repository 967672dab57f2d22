/**
 * Causes for the end of a process that has reached no limit. `not-started`: it ended before it got any code of the submission.
 * `killed`: a signal from outside ended it. `exited`: it ended by itself. `broke-protocol`: it sent something that is no answer.
 */
export const END_CAUSES = ['not-started', 'killed', 'exited', 'broke-protocol'] as const;

/** The way a child process came to its end. */
export type Death =
  /** The process did not answer, and was ended. */
  | { kind: 'stuck'; stepCpuMs: number }
  | { kind: 'out-of-memory' }
  | { kind: 'out-of-cpu-time'; cpuS: number }
  | { kind: 'ended'; cause: (typeof END_CAUSES)[number]; description: string };

/** The end of a process that ran a module, as a clause. @param running the part of the module that was running. */
export function describeDeath(death: Death, running: string): string {
  switch (death.kind) {
    case 'stuck':
      return `${running} did not return within ${death.stepCpuMs / 1000} s`;
    case 'out-of-memory':
      return 'it ran out of memory';
    case 'out-of-cpu-time':
      return `it used more than ${death.cpuS} s of CPU time`;
    case 'ended':
      return death.description;
  }
}

/** The process with the nodes has died, by the submission's doing. */
export class NodesDied extends Error {
  override name = 'NodesDied';
  /** Resolves once the process is gone. */
  readonly death: Promise<Death>;

  constructor(death: Promise<Death>) {
    super('the process with the nodes has died');
    this.death = death;
  }
}
