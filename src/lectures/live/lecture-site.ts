import * as z from 'zod';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import type { LectureActions, LectureState, Played, QuestionView } from '../../report/pages/lecture-data.ts';
import { keyOf, LruCache } from '../../report/server/lru-cache.ts';
import { type Action, action, type Site } from '../../report/server/site.ts';
import { isAnsweredWithoutRule } from '../answer.ts';
import { loadSystemBugs } from '../compare/system-bug.ts';
import { ruleOffOf } from '../play-question.ts';
import type { Question, RuleOff } from '../question.ts';
import { nameOf } from '../question.ts';
import { questionsOf } from '../questions-of.ts';
import { isRecorded, RECORDING_NOTE } from '../recordings.ts';
import { Player, type PlayerRequest } from './player.ts';
import { slidersOf } from './sliders.ts';

const RESULTS_MAX = 100;

const PLAY = z.strictObject({ name: z.string(), numbers: z.record(z.string(), z.number().min(0).max(1_000)) });

/** The page in front of a class. @param name a lecture, or its question to begin with. @throws LabsError when there is none. */
export async function lectureSite(name: string): Promise<Site> {
  const state = await lectureState(name);
  const player = new Player();
  const results = new LruCache<Played | string>(RESULTS_MAX);
  const play = async (request: PlayerRequest, signal: AbortSignal) =>
    results.get(keyOf(request)) ?? results.set(keyOf(request), await player.play(request, signal));
  return {
    name: 'lecture-page',
    title: `Lecture ${state.number}: ${state.title}`,
    subject: `lecture ${state.number}`,
    actions: {
      play: action(PLAY, play),
      events: action(PLAY.extend({ isRuleOff: z.boolean() }), (request, signal) =>
        play(request, signal).then(() => keyOf(request)),
      ),
    } satisfies Record<keyof LectureActions, Action>,
    start() {},
    state: () => state,
    page(path) {
      const result = results.get(path);
      return typeof result === 'string' ? result : undefined;
    },
    close: () => player.close(),
  };
}

async function lectureState(name: string): Promise<LectureState> {
  const [first = '', ...others] = questionsOf(name).map((lecture) =>
    nameOf(lecture, known(lecture.questions[0], 'question')),
  );
  if (others.length > 0) {
    throw new LabsError('bad-option', `'${name}' fits several lectures`, {
      hint: `name one of ${[first, ...others].join(', ')}`,
    });
  }
  const lecture = known(questionsOf(first.replace(/\/.*/, ''))[0], `lecture of ${first}`);
  const bugs = await loadSystemBugs();
  const questions = lecture.questions.map((question) =>
    viewOf(nameOf(lecture, question), question, ruleOffOf(question, bugs)),
  );
  return { number: lecture.number, title: lecture.title, questions, first };
}

function viewOf(name: string, question: Question, ruleOff: RuleOff): QuestionView {
  const { system, topology, answer, anomaly, figure = [] } = question;
  return {
    name,
    question: question.question,
    figure,
    setting: `${system.title}, ${topology.title}${isRecorded(question) ? ` (${RECORDING_NOTE})` : ''}`,
    isWhatIf: isAnsweredWithoutRule(question),
    choices: keyOf(name) < '8' ? [answer, anomaly] : [anomaly, answer],
    rule: ruleOff.rule,
    bug: ruleOff.bug,
    sliders: isRecorded(question) ? [] : slidersOf(question, ruleOff),
  };
}
