import { packagePath } from '../../base/package-path.ts';
import type { ExplainedRun } from '../../report/pages/render-run-page.ts';
import { type Asked, answerOf } from '../answer.ts';
import type { RecordedQuestion } from '../play-question.ts';
import { isRecorded, RECORDING_NOTE } from '../recordings.ts';

/** Every event of one run, for a page that has the run's answer, and marks what the clients were told. */
export function pageOf(asked: Asked, recorded: RecordedQuestion, isRuleOff: boolean): ExplainedRun {
  const { question, system, figure = [] } = asked.question;
  const { record, told, beginMs } = recorded;
  const { seen, rule, bug, args } = answerOf(asked, recorded.seen, isRuleOff);
  const last = told.at(-1);
  return {
    token: args,
    command: `labs lecture ${args}`,
    title: isRecorded(asked.question) ? `${system.title} (${RECORDING_NOTE})` : system.title,
    answer: { seen, figure },
    failure: {
      kind: 'safety',
      property: rule,
      rule: null,
      statement: bug === undefined ? rule : `the rule “${rule}” is switched off: ${bug.replace(/[.]$/, '')}`,
      message: question,
      expected: '',
      actual: '',
      hint: '',
      atMs: record.endMs,
      event: last?.event ?? 0,
      stack: '',
      evidence: told.map((each) => (isRuleOff && each === last ? { ...each, role: 'consequence' } : each)),
    },
    record,
    beginMs,
    submission: { folder: packagePath() },
    map: { mapStack: () => ({ frames: [], places: [] }) },
  };
}
