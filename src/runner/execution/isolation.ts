import { LabsError } from '../../base/errors.ts';
import { findSandbox, type MissingPart } from '../../base/sandbox/find-sandbox.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import type { Config } from '../config/schema.ts';
import type { ProcessIsolation } from './messages.ts';

export interface IsolationRequest {
  limits: Config['limits'];
  /** Run every node in a process of its own, instead of every test. */
  isStrict: boolean;
}

export interface FoundIsolation {
  isolation: ProcessIsolation;
  /** The parts of the sandbox that this machine lacks; empty when the sandbox is complete. */
  missing: readonly MissingPart[];
}

/** Finds the best sandbox for nodes that this machine has. */
export function findIsolation({ limits, isStrict }: IsolationRequest): FoundIsolation {
  const { sandbox, missing } = findSandbox();
  return { isolation: isolationIn(sandbox, { limits, isStrict }), missing };
}

/** The isolation of nodes in a sandbox that has been found already. */
export function isolationIn(sandbox: Sandbox, { limits, isStrict }: IsolationRequest): ProcessIsolation {
  return { sandbox, limits: { memoryMb: limits.memoryMb, cpuS: limits.cpuS }, isStrict };
}

/**
 * Finds a sandbox for code that nobody trusts.
 *
 * @param request `allowWeaker`: the user accepts a weaker sandbox.
 * @param found a sandbox that has been found already; absent to look for one.
 * @throws LabsError when the sandbox lacks something, unless `allowWeaker` is set.
 */
export function requireIsolation(
  request: IsolationRequest & { allowWeaker: boolean },
  found: FoundIsolation = findIsolation(request),
): ProcessIsolation {
  const { isolation, missing } = found;
  const [first] = missing;
  if (first === undefined || request.allowWeaker) return isolation;
  throw new LabsError(
    'weak-jail',
    `the sandbox for submissions is incomplete on this machine:\n${describeMissing(missing)}`,
    {
      hint: `${first.remedy}; or accept the weaker sandbox with --allow-weaker-sandbox`,
    },
  );
}

/** The missing parts of a sandbox, one line for each. */
export function describeMissing(missing: readonly MissingPart[]): string {
  return missing.map(({ part, reason, consequence }) => `  ${part}: ${reason}; ${consequence}`).join('\n');
}
