import * as z from 'zod';
import { CERTAINTIES } from './certainty.ts';

/** What a goroutine has done at a line. `from` is a caller, and `then` a condition that was checked after an RPC. */
const LINE_ROLES = ['sends', 'from', 'then', 'loop', 'answers', 'checks', 'waits', 'returns'] as const;

const count = z.int().min(0);
const certainty = z.enum(CERTAINTIES).describe('Only `proved` code is known to have a part in the failure.');

export const quotedLine = z.strictObject({
  file: z.string().describe('Relative to the working directory, or absolute if it lies outside.'),
  line: count,
  column: count,
  text: z.string(),
  note: z.string().exactOptional().describe('The outcome of the line in the run, or the compiler’s words about it.'),
  certainty,
  isGuess: z.literal(true).exactOptional().describe('Present if the certainty is `guess`.'),
});

const provedPlace = quotedLine.pick({ file: true, line: true, column: true });

const excerpt = z.strictObject({
  lead: z.string().exactOptional().describe('A sentence that introduces the lines.'),
  file: quotedLine.shape.file,
  line: count.describe('The main one of the lines that the excerpt is about.'),
  event: count.exactOptional().describe('The event in which that line ran, if it is known.'),
  function: z.string().exactOptional(),
  lines: z.array(
    z.strictObject({
      line: count,
      text: z.string(),
      isSubject: z.literal(true).exactOptional().describe('Present if the excerpt is about this line.'),
      continues: z.literal(true).exactOptional().describe('Present if the line continues a short statement.'),
      hasRun: z.literal(true).exactOptional().describe('Present if the line ran in the same call as the subject.'),
      note: z.string().exactOptional().describe('The outcome of a condition, or what happened at the line.'),
      values: z
        .array(
          z.strictObject({
            expression: z.string(),
            value: z.string(),
            isAssigned: z.literal(true).exactOptional(),
            before: z.string().exactOptional(),
            isOld: z.literal(true).exactOptional(),
          }),
        )
        .exactOptional()
        .describe('The values that the line has read or assigned.'),
    }),
  ),
  context: z.string().exactOptional().describe('The circumstances, such as the message after which the lines ran.'),
  isOtherSide: z
    .literal(true)
    .exactOptional()
    .describe('Present if these lines are in conflict with an earlier excerpt.'),
  certainty,
  isGuess: quotedLine.shape.isGuess,
});

/** The form of a root cause in a report. The types of `root-cause.ts` and `excerpt.ts` follow from it. */
export const rootCause = z.strictObject({
  keys: z.array(z.string()).describe('Errors and warnings that share a key share a proof, such as a line.'),
  mistake: z.string().exactOptional().describe('The decisive pause in words, or the wrong step if hints are on.'),
  rule: z.string().exactOptional().describe('The rule that this step breaks.'),
  isRefuted: z.literal(true).exactOptional().describe('Present if a replay contradicts what the check has reported.'),
  place: provedPlace.exactOptional().describe('The place in the heading; absent if the run proves none.'),
  isExamined: z.literal(true).exactOptional().describe('Present if the run’s statements were searched for a place.'),
  leftOutAt: z
    .union([z.strictObject({ memoryMb: z.number() }), z.strictObject({ timeS: z.number() })])
    .exactOptional()
    .describe('Present if the explanation was left out, because it met this limit of memory or time.'),
  lines: z.array(quotedLine).describe('The lines that have led to the failure: the proved ones, and then guesses.'),
  excerpts: z
    .array(excerpt)
    .exactOptional()
    .describe('Pieces of source with what the run has shown there, the most important first. They may be correct.'),
  table: z
    .strictObject({
      title: z.string(),
      rows: z.array(z.strictObject({ event: count, who: z.string(), text: z.string() })),
      position: count.describe('The number of excerpts that come before it.'),
      showsFailure: z.boolean().exactOptional().describe('True if a row shows the call that has failed.'),
      isStory: z
        .literal(true)
        .exactOptional()
        .describe('Present if the rows lead up to the step that has broken the rule.'),
      mayShrink: z
        .literal(true)
        .exactOptional()
        .describe('Present if the run has several faults, and may fail with fewer.'),
    })
    .exactOptional()
    .describe('The short history of a wrong value or state, or what a waiting client sees.'),
  stall: z
    .array(z.strictObject({ text: z.string(), lines: z.array(quotedLine.extend({ role: z.enum(LINE_ROLES) })) }))
    .exactOptional()
    .describe('Of a run that got nowhere: who waits or repeats something, and at which lines. These may be correct.'),
  lastMoments: z
    .array(
      z.strictObject({
        event: count.exactOptional(),
        atMs: z.number().min(0),
        who: z.string(),
        text: z.string(),
        lines: z.array(quotedLine),
      }),
    )
    .exactOptional()
    .describe('The last faults, exchange and write of the server that the failure concerns. These may be correct.'),
  breaks: z
    .enum(['safety', 'liveness'])
    .exactOptional()
    .describe('In one of the course’s tests: the kind of property that its recorded run shows to be broken.'),
  hasOutput: z.literal(true).exactOptional().describe('Present if something was printed in the run.'),
});

export type ReportedCause = Required<z.infer<typeof rootCause>>;
