import { LabsError } from '../base/errors.ts';
import { EXIT } from '../base/exit-code.ts';
import type { SystemBug } from '../compare/system-bug.ts';
import { BudgetExceeded } from '../harness/simulation/budget.ts';
import type { Question, RuleOff } from './question.ts';
import { isRecorded, readRecording } from './recordings.ts';
import { onStage, type StageOptions } from './stage.ts';

/** Clients on every site, so that a question may direct some of them side by side. */
const CLIENTS = 9;

/**
 * Plays a question with its rule, or with that rule switched off, and returns what was seen.
 *
 * @throws LabsError when the run does not end.
 */
export async function playQuestion(
  question: Question,
  ruleOff?: RuleOff,
  watching: Pick<StageOptions, 'recorder' | 'onStage'> = {},
): Promise<string> {
  if (isRecorded(question)) return readRecording(question, ruleOff !== undefined).seen;
  const { system, topology } = question;
  const { playedOn = system, patches = [] } = ruleOff ?? {};
  try {
    return await onStage(playedOn, (stage) => question.play(stage), {
      clients: CLIENTS,
      topology,
      patches,
      ...watching,
    });
  } catch (error) {
    if (!(error instanceof BudgetExceeded)) throw error;
    throw new LabsError(
      'no-answer',
      `the simulation for the lecture question ${question.id} did not finish: ${error.message}`,
      {
        hint: `the question’s script waits for something that ${playedOn.title} never does; one of the two may have changed`,
        exitCode: EXIT.failed,
        cause: error,
      },
    );
  }
}

/** Finds what switches a question's rule off. Questions may name a planted bug of their own system only. */
export function ruleOffOf(question: Question, bugs: readonly SystemBug[]): RuleOff {
  if (!('plantedBug' in question)) return question;
  const { id, system, plantedBug } = question;
  const bug = bugs.find((each) => each.id === plantedBug && each.system === system.id);
  if (bug === undefined) throw new Error(`question ${id}: ${system.id} has no planted bug ${plantedBug}`);
  return bug;
}
