import { known } from '../../base/assert.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import type { Stage } from '../stage.ts';
import { Programmer, programmers, strawman } from './programmers.ts';

async function bytesOf(stage: Stage, act: () => Promise<unknown>): Promise<number> {
  const before = stage.world.network.counters.bytes;
  await act();
  return stage.world.network.counters.bytes - before;
}

export const logGrows: Question = {
  id: 'log-grows',
  question:
    'In SUNDR with version structures, user A has changed one file forty times. How many bytes are sent for the next change, compared with the fourth?',
  system: programmers,
  topology: threeRegions,
  async play(stage) {
    const A = new Programmer(stage, 'A');
    const sizes = [];
    for (let i = 0; i <= 40; i++) sizes.push(await bytesOf(stage, () => A.writes('login.c', `change ${i}`)));
    const ratio = (known(sizes[40], 'next change') / known(sizes[3], 'fourth change')).toFixed(0);
    return ratio === '1' ? 'about as much' : `${ratio} times as much`;
  },
  answer: 'about as much',
  ruleOff: {
    rule: 'a tree of blocks reflects the current state, and only blocks on the path to the change are new (lecture 18)',
    bug: 'The state is a log, as in the strawman.',
    playedOn: strawman,
  },
  anomaly: '10 times as much',
};
