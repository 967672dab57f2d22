import { LabsError } from '../../base/errors.ts';
import { machineTrouble, scarcity } from '../../base/machine-trouble.ts';
import type { ProgramFailed, ProgramFault } from '../../base/sandbox/run-program.ts';

/** Only `build-limit` costs points (`costsPoints`). */
const CODES: Readonly<Record<ProgramFault, string>> = {
  'not-started': 'machine-exhausted',
  stopped: 'build-stopped',
  limit: 'build-limit',
};

/** For each tool, the code that uses up its memory or time. */
const TOOLS = {
  bundler: { verb: 'build', tooMuch: 'thousands of nested brackets, one endless expression, much data' },
  compiler: { verb: 'compile', tooMuch: 'huge arrays or constants, types within types, thousands of nested brackets' },
} as const;

const NO_ROOM = 'this machine is short of processes, memory, disk space or time: make room, or use fewer --jobs';

/** The error of a build whose bundler or compiler did not come to its end. */
export function unfinishedBuild(
  tool: keyof typeof TOOLS,
  { fault, message, cause }: Pick<ProgramFailed, 'fault' | 'message' | 'cause'>,
): LabsError {
  const trouble = machineTrouble(cause) ?? (fault === 'limit' ? scarcity() : undefined);
  if (trouble !== undefined) {
    const text = `${trouble.message}\nthe submission was not built: the ${tool} ${message}`;
    return new LabsError(CODES[fault === 'limit' ? 'stopped' : fault], text, {
      hint: trouble.hint,
      exitCode: trouble.exitCode,
    });
  }
  const { verb, tooMuch } = TOOLS[tool];
  const advice = `look for code that nobody writes by hand: ${tooMuch}`;
  const [outcome, hint] = fault === 'limit' ? [`does not ${verb}`, advice] : ['was not built', NO_ROOM];
  return new LabsError(CODES[fault], `the submission ${outcome}: the ${tool} ${message}`, { hint });
}
