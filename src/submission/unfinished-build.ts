import { LabsError } from '../base/errors.ts';
import { machineTrouble, scarcity } from '../base/machine-trouble.ts';
import type { ProgramFailed, ProgramFault } from '../sandbox/run-program.ts';

/** Only `build-limit` costs points (`costsPoints`). */
const CODES: Readonly<Record<ProgramFault, string>> = {
  'not-started': 'machine-exhausted',
  stopped: 'build-stopped',
  limit: 'build-limit',
};

/** Advice on code that uses up a compiler's memory or time. */
export const BREAKS_COMPILERS =
  'look for code that nobody writes by hand: huge arrays or constants, types within types, thousands of nested brackets';

const NO_ROOM = 'this machine is short of processes, memory, disk space or time: make room, or use fewer --jobs';

/**
 * The error of a build whose bundler or compiler did not come to its end.
 *
 * @param advice for code that makes this tool reach its limits.
 */
export function unfinishedBuild(
  tool: 'bundler' | 'compiler',
  { fault, message, cause }: Pick<ProgramFailed, 'fault' | 'message' | 'cause'>,
  advice: string,
): LabsError {
  const trouble = machineTrouble(cause) ?? (fault === 'limit' ? scarcity() : undefined);
  if (trouble !== undefined) {
    const text = `${trouble.message}\nthe submission was not built: the ${tool} ${message}`;
    return new LabsError(CODES[fault === 'limit' ? 'stopped' : fault], text, {
      hint: trouble.hint,
      exitCode: trouble.exitCode,
    });
  }
  const verb = tool === 'bundler' ? 'build' : 'compile';
  const [outcome, hint] = fault === 'limit' ? [`does not ${verb}`, advice] : ['was not built', NO_ROOM];
  return new LabsError(CODES[fault], `the submission ${outcome}: the ${tool} ${message}`, { hint });
}
