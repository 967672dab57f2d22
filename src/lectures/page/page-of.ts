import { packagePath } from '../../base/package-path.ts';
import type { ExplainedRun } from '../../report/pages/render-run-page.ts';
import { type Asked, answerOf } from '../answer.ts';
import type { RecordedQuestion } from '../play-question.ts';
import { isRecorded, RECORDING_NOTE } from '../recordings.ts';
import type { Scene } from '../scene/scene.ts';
import { sideBySide } from '../scene/side-by-side.ts';

const ENDING_ROWS = 12;

/** Every event of one run, for a page that has the run's answer. It begins with the steps that the terminal and the slide draw. */
export function pageOf(
  asked: Asked,
  [kept, broken]: readonly [RecordedQuestion, RecordedQuestion],
  isRuleOff: boolean,
): ExplainedRun {
  const recorded = isRuleOff ? broken : kept;
  const { rows } =
    sideBySide(asked.question, kept.scene, broken.scene)?.[isRuleOff ? 1 : 0] ?? endingOf(recorded.scene);
  const { question, system, figure = [] } = asked.question;
  const { record, told, beginMs } = recorded;
  const { seen, rule, bug, args } = answerOf(asked, recorded.seen, isRuleOff);
  const last = told.at(-1);
  return {
    token: args,
    command: `labs lecture ${args}`,
    title: isRecorded(asked.question) ? `${system.title} (${RECORDING_NOTE})` : system.title,
    answer: {
      seen,
      figure,
      premise: [isRuleOff ? 'Without the rule' : 'With the rule', bug ?? rule],
      events: rows.flatMap(({ event }) => event ?? []),
      decidingEvent: rows.find(({ decides }) => decides)?.event,
    },
    failure: {
      kind: 'safety',
      property: rule,
      rule: null,
      statement: rule,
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
    isUnexplained: true,
    submission: { folder: packagePath() },
    map: { mapStack: () => ({ frames: [], places: [] }) },
  };
}

/** For a question without a picture: what follows the last fault, or else the end of the run. */
function endingOf({ rows }: Scene): Pick<Scene, 'rows'> {
  const fault = rows.findLastIndex(({ kind }) => kind === 'fault');
  return { rows: fault < 0 ? rows.slice(-ENDING_ROWS) : rows.slice(fault, fault + ENDING_ROWS) };
}
