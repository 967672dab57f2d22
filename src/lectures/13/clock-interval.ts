import { spannerWith } from '../../compare/systems/spanner.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { nameParties } from './leader-of.ts';

export const clockInterval: Question = {
  id: 'clock-interval',
  question:
    'In one rack, with clocks that are accurate to 1 ms, a Spanner write takes 20 ms. What if Google had no GPS and atomic clocks, so that a clock may be wrong by 100 ms?',
  whatIf: true,
  system: spannerWith({ uncertaintyMs: 1 }),
  topology: rack,
  async play(stage) {
    const [client] = stage.system.clients;
    if (client === undefined) throw new Error('there is no client');
    nameParties(stage, { client });
    const beganMs = stage.world.nowMs;
    const WRITES = 10;
    for (let i = 0; i < WRITES; i++) await stage.write(client, 'x', String(i));
    const eachMs = (stage.world.nowMs - beganMs) / WRITES;
    return `a write takes ${Math.round(eachMs)} ms`;
  },
  answer: 'a write takes 20 ms',
  ruleOff: {
    rule: 'accurate (small interval) time minimizes the delays of commit wait (lecture 13)',
    bug: 'Clocks are set over the internet, and may be wrong by 100 ms.',
    playedOn: spannerWith({ uncertaintyMs: 100 }),
  },
  anomaly: 'a write takes 211 ms',
};
