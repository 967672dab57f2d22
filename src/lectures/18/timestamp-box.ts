import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { begin, programmers, takeOver, withTimestampBox } from './programmers.ts';

export const timestampBox: Question = {
  id: 'timestamp-box',
  question:
    'A SUNDR server hides all new changes of others from user C forever, but answers all of C’s requests. How can C notice?',
  system: withTimestampBox,
  topology: threeRegions,
  async play(stage) {
    const { C } = await begin(stage);
    await stage.sleep(10_000);
    await takeOver(stage, 'fork');
    const first = await C.reads('time');
    await stage.sleep(20_000);
    return Number(first) > 0 && (await C.reads('time')) === first
      ? 'it sees no more updates of the timestamp box'
      : 'not at all';
  },
  answer: 'it sees no more updates of the timestamp box',
  ruleOff: {
    rule: 'a trusted timestamp box updates a file every 5 seconds, which only one fork can show (lecture 18)',
    bug: 'There is no such box.',
    playedOn: programmers,
  },
  anomaly: 'not at all',
};
