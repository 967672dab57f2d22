import { packagePath } from '../../base/package-path.ts';
import type { ExplainedRun } from '../../pages/render-run-page.ts';
import type { RecordedQuestion } from '../play-question.ts';
import type { Question, RuleOff } from '../question.ts';
import { isRecorded, RECORDING_NOTE } from '../recordings.ts';

/** Every event of one run, for a page on which the answers to the clients are marked. */
export function pageOf(
  name: string,
  asked: Question,
  { rule, bug }: RuleOff,
  { recorded: { seen, record, told, beginMs }, isRuleOff }: { recorded: RecordedQuestion; isRuleOff: boolean },
): ExplainedRun {
  const { question, system, answer } = asked;
  const last = told.at(-1);
  const token = isRuleOff ? `${name} --without-rule` : name;
  return {
    token,
    command: `labs lecture ${token}`,
    title: isRecorded(asked) ? `${system.title} (${RECORDING_NOTE})` : system.title,
    failure: {
      kind: 'safety',
      property: rule,
      rule: null,
      statement: isRuleOff ? `the rule “${rule}” is switched off: ${bug.replace(/[.]$/, '')}` : rule,
      message: question,
      expected: answer,
      actual: seen,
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
