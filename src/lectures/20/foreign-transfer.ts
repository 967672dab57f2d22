import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, ownersOf, people, settle } from './people.ts';

export const foreignTransfer: Question = {
  id: 'foreign-transfer',
  question:
    'Anyone can submit any Bitcoin transaction. Mallory submits one by which “rtm” goes from Alice to her. Who has it?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    await ask(stage, 'alice', 'register', 'rtm');
    const to = await ask<string>(stage, 'mallory', 'ownKey');
    await ask(stage, 'mallory', 'send', { op: 'transfer', name: 'rtm', to }, 0, 1);
    await settle(stage);
    return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
  },
  answer: 'the name belongs to alice',
  ruleOff: {
    rule: 'a record changes a name only if the owner’s key has signed its transaction (lecture 20, is it possible for an attacker to change a binding?)',
    bug: 'Name servers do not check who has signed.',
    patches: [
      {
        file: 'blockstack/names.ts',
        find: 'if (current?.owner !== author || current.zone === null) return;',
        replace: 'if (!current) return;',
      },
    ],
  },
  anomaly: 'the name belongs to mallory',
};
