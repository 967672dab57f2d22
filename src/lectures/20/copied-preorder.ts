import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, ownersOf, people, seenByMallory, settle } from './people.ts';

export const copiedPreorder: Question = {
  id: 'copied-preorder',
  question:
    'What if the hash in a preorder did not say whose it is? Mallory copies Alice’s hash into a preorder of her own. When Alice reveals the name, Mallory pays more to register it first. Who gets it?',
  whatIf: true,
  system: people,
  topology: threeRegions,
  async play(stage) {
    void ask(stage, 'alice', 'preorder', 'rtm');
    const { commitment } = await seenByMallory(stage, 'preorder');
    await ask(stage, 'mallory', 'send', { op: 'preorder', commitment }, 10_000, 100);
    await settle(stage);
    void ask(stage, 'alice', 'reveal', 'rtm');
    const { name, salt } = await seenByMallory(stage, 'register');
    const zone = await ask<string>(stage, 'mallory', 'zoneHash');
    await ask(stage, 'mallory', 'send', { op: 'register', name, salt, zone }, 0, 100);
    await settle(stage);
    return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
  },
  answer: 'the name belongs to alice',
  ruleOff: {
    rule: 'the hash in a preorder covers the key of its author (Blockstack’s wire format; lecture 20 has only the name)',
    bug: 'The hash covers only the name and its salt.',
    patches: [
      {
        file: 'blockstack/names.ts',
        find: 'hashOf([name, salt, author])',
        replace: 'hashOf([name, salt, author.slice(66)])',
      },
    ],
  },
  anomaly: 'the name belongs to mallory',
};
