/** The process in which the questions of the lecturer's page are played. */
import { LabsError } from '../../base/errors.ts';
import { eventsPage, playBoth } from './play.ts';
import type { PlayerAnswer, PlayerRequest } from './player.ts';

// A simulation drains the microtasks, which must not happen while a message is delivered.
process.on('message', (request: PlayerRequest) => setImmediate(async () => process.send?.(await answer(request))));
process.on('disconnect', () => process.exit(0));

async function answer(request: PlayerRequest): Promise<PlayerAnswer> {
  try {
    return {
      result: await (request.isRuleOff === undefined ? playBoth(request) : eventsPage(request, request.isRuleOff)),
    };
  } catch (error) {
    if (error instanceof LabsError) return { error: [error.message, error.hint].filter(Boolean).join(': ') };
    const isUsual = Object.keys(request.numbers).length === 0;
    return {
      error: isUsual
        ? `labs itself is at fault: ${error}`
        : 'the script of this question does not work with these numbers',
    };
  }
}
