import type { LineRole, StallFact } from '../../testkit/lab-test/root-cause.ts';
import { executionOf, inSubmission, type Known, type Passage, type Subject, type Traced } from './passage.ts';

const FACTS_MAX = 3;

/** These lines tell only how the code has got to a wait, so they come last. */
const ASIDES: Partial<Record<LineRole, string>> = {
  from: 'The call comes from',
  loop: 'This loop repeats the RPC',
  sends: 'The RPC is sent by',
};

/** The lines of the first waits. */
export function ofStall(
  known: Known,
  traced: Traced | undefined,
  all: readonly StallFact[] = known.cause.stall ?? [],
): Passage[] {
  const facts = all.filter(({ lines }) => lines.length > 0).slice(0, FACTS_MAX);
  const passages = facts.flatMap((fact) => ofFact(fact, known, traced));
  const asides = passages.filter(({ isAside }) => isAside);
  return [...passages.filter((each) => !asides.includes(each)), ...asides];
}

/** The main line of a wait is its last condition, or else the line at which it waits, its loop, or its RPC. */
function ofFact({ text, lines }: StallFact, { files }: Known, traced: Traced | undefined): Passage[] {
  const executed = traced?.full.stall.flatMap((each) => each.lines) ?? [];
  const subjects = lines.flatMap(({ role, note, ...place }) =>
    inSubmission([place], files).map(({ file, line }): Subject & { role: LineRole } => {
      const seen = executed.find((each) => each.file === file && each.line === line);
      const execution = traced && executionOf(traced.sources.trace, seen);
      return { file, line, role, note: role === 'waits' ? `waits ${note ?? 'here'}` : note, execution };
    }),
  );
  // Further stacks are those of a server's other goroutines, which mostly sleep.
  const waiter = subjects.find(({ role }) => role === 'waits');
  const loop = subjects.find(({ role }) => role === 'loop');
  const main = subjects.findLast(({ execution }) => execution?.outcome !== undefined) ?? waiter ?? loop ?? subjects[0];
  if (main === undefined) return [];
  const others = subjects.filter((each) => each !== main && (each.role !== 'waits' || each === waiter));
  return [
    { lead: text, subjects: [main] },
    ...others.map((each): Passage => {
      const lead = ASIDES[each.role];
      return lead === undefined ? { subjects: [each] } : { lead, subjects: [each], isAside: true };
    }),
  ];
}
