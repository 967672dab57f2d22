import type { Diagnostic } from '../../../harness/nodes/diagnostic.ts';

/** Warnings of labgob (`src/languages/go/guest/labgob/check.go`) and net/rpc (`src/languages/go/guest/net/register.go`), with advice. */
const WARNINGS: readonly (readonly [RegExp, (...groups: string[]) => string])[] = [
  [/^labgob error: lower-case field (\S+) of (\S*)/, exportAdvice],
  [/^labs warning: Decode has failed/, () => 'call labgob.Register before you start Raft or read a snapshot'],
  [
    /rpc\.Register: type (\S+) /,
    (type) =>
      `workers can call methods such as \`func (c *${type}) Name(args *Args, reply *Reply) error\`: all names in it, also those of the types, begin with capital letters`,
  ],
];

/** Only fields keep their values. The same warning about a whole variable, such as votedFor, is harmless. */
const USED_REPLY = /^labgob warning: Decoding into a non-default variable\/field [A-Z]/;
/** Many solutions that use a reply twice fail for another reason, so this does not take the place of the hint. */
const NEW_REPLY = ': a field sent as its zero value keeps its old value, so use a new reply for every call';

/** The warning of `src/languages/go/guest/labrpc/apply-msg.go`. */
const IGNORED = /^labs warning: (an ApplyMsg .*)/;
const VALID_APPLY =
  'a service takes a command only from an ApplyMsg with CommandValid: true and a CommandIndex, which starts at 1';

/** The warning of `src/languages/go/guest/labrpc/encode.go`. */
const UNSENT = /^labs warning: an RPC has lost the value of the field (\S+) of (\S*)/;

/** labgob only warns, so its line is never the reason why a program exits. */
export function isOfLabgob(line: string): boolean {
  return /^labgob (error|warning): /.test(line);
}

export function usesNetRpc(program: string): boolean {
  return program === 'coordinator' || program === 'worker';
}

export function isWarning(line: string): boolean {
  return (
    [IGNORED, UNSENT, USED_REPLY].some((pattern) => pattern.test(line)) ||
    WARNINGS.some(([pattern]) => pattern.test(line))
  );
}

export function describeWarning(line: string): Diagnostic {
  const [, ignored] = IGNORED.exec(line) ?? [];
  if (ignored !== undefined)
    return { kind: 'ignored', message: ignored, actual: ignored, hint: VALID_APPLY, stack: '' };
  const stack = /\bfield \w+ of \w+(\.\w+)?|(?<=Register: )type \w+/.exec(line)?.[0] ?? '';
  const [, field, struct = ''] = UNSENT.exec(line) ?? [];
  if (field !== undefined)
    return { kind: 'unsent', message: '', actual: '', hint: exportAdvice(field, struct), stack, field, struct };
  const hint = WARNINGS.flatMap(([pattern, advise]) => {
    const match = pattern.exec(line);
    return match === null ? [] : [advise(...match.slice(1))];
  });
  const message = line.trim() + (USED_REPLY.test(line) ? NEW_REPLY : '');
  return { kind: 'warning', message, actual: message, hint: hint[0] ?? '', stack };
}

function exportAdvice(field: string, type: string): string {
  return `only exported (capitalized) fields are sent and persisted: capitalize the field ${field}${type === '' ? '' : ` of the struct ${type}`}, and check the other fields`;
}
