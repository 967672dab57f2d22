import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, ownersOf, people, settle } from './people.ts';

export const abandonedFork: Question = {
  id: 'abandoned-fork',
  question:
    'Mallory registers “rtm” while she is cut off with a minority of the miners. Alice registers it in the rest of the world. Who has it when the partition heals?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const cut = ['mallory', 'name server 2', 'atlas 2', 'peer 3', 'peer 4'].map((name) => stage.node(name));
    stage.cutOff(...cut);
    await Promise.all([ask(stage, 'alice', 'register', 'rtm'), ask(stage, 'mallory', 'register', 'rtm')]);
    await ownersOf(stage, 'rtm');
    stage.heal();
    await settle(stage);
    return `the name servers say ${await ownersOf(stage, 'rtm')}`;
  },
  answer: 'the name servers say alice',
  ruleOff: {
    rule: 'name servers enforce rules on the chain that counts; records of an abandoned fork do not count (lectures 19 and 20)',
    bug: 'A name server does not take back the records of an abandoned fork.',
    patches: [
      {
        file: 'blockstack/name-server.ts',
        find: "this.#tables.get(at?.hash ?? '')",
        replace: '[...this.#tables.values()].at(-1)',
      },
    ],
  },
  anomaly: 'the name servers say alice or mallory',
};
