import { known } from '../../base/assert.ts';
import type { Played, PlayedRun, PlayRequest } from '../../report/pages/lecture-data.ts';
import { renderRunPage } from '../../report/pages/render-run-page.ts';
import { loadSystemBugs } from '../compare/system-bug.ts';
import { drawScene } from '../page/draw-scene.ts';
import { pageOf } from '../page/page-of.ts';
import { type RecordedQuestion, recordQuestion, ruleOffOf } from '../play-question.ts';
import type { Question, RuleOff } from '../question.ts';
import { questionsOf } from '../questions-of.ts';
import { sideBySide } from '../scene/side-by-side.ts';
import { costsOf } from './costs.ts';
import { withNumbers } from './sliders.ts';

/** Plays a question with its rule and without it. */
export async function playBoth(request: PlayRequest): Promise<Played> {
  const [question, ruleOff] = await questionOf(request);
  const [kept, broken] = [await recordQuestion(question), await recordQuestion(question, ruleOff)];
  const scenes = sideBySide(question, kept.scene, broken.scene);
  const playedRun = (recorded: RecordedQuestion, side: 0 | 1): PlayedRun => {
    const { seen } = recorded;
    const outcome = seen === question.answer ? 'answer' : seen === question.anomaly ? 'anomaly' : 'other';
    return {
      seen,
      outcome,
      costs: costsOf(recorded.record, (side === 0 ? broken : kept).record),
      scene: scenes === undefined ? '' : String(drawScene(scenes[side])),
    };
  };
  return [playedRun(kept, 0), playedRun(broken, 1)];
}

/** Plays a question, and renders the page with every event of the run. */
export async function eventsPage(request: PlayRequest, isRuleOff: boolean): Promise<string> {
  const [question, ruleOff] = await questionOf(request);
  const runs = [await recordQuestion(question), await recordQuestion(question, ruleOff)] as const;
  return renderRunPage(pageOf({ name: request.name, question, ruleOff }, runs, isRuleOff));
}

let bugs: ReturnType<typeof loadSystemBugs> | undefined;

async function questionOf({ name, numbers }: PlayRequest): Promise<[Question, RuleOff]> {
  const question = known(questionsOf(name)[0]?.questions[0], `question ${name}`);
  bugs ??= loadSystemBugs();
  return withNumbers(question, ruleOffOf(question, await bugs), numbers);
}
