import { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Path } from '../own-code/variable.ts';
import { whyValue } from './data-dependences.ts';
import { whyMessage } from './messages.ts';
import type { Lead } from './question.ts';
import { Sources } from './sources.ts';
import { Trace } from './trace.ts';

const QUESTIONS_MAX = 80;

/** A run whose values can be followed through the student's statements. */
export class SlicedRun extends RecordedRun {
  readonly sources: Sources;

  constructor(record: RunRecord, code: ParsedCode) {
    super(record);
    this.sources = new Sources(new Trace(this, code));
  }

  /** The sender's variables from which a field of a request was computed. */
  variablesBehind(message: RecordedMessage, field: string): Path[] {
    const leads: Lead[] = whyMessage(this.sources, { kind: 'message', message, side: 'request', path: [`.${field}`] });
    for (let place = 0; place < Math.min(leads.length, QUESTIONS_MAX); place++) {
      const [, question] = leads[place]!;
      if (question.kind === 'value') leads.push(...whyValue(this.sources, question));
    }
    return leads.flatMap(([, question]) => (question.kind === 'variable' ? [question.path] : []));
  }
}
