import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, bobWrites, people, settle } from './people.ts';

export const revoked: Question = {
  id: 'revoked',
  question:
    'A thief has Bob’s phone with his private key. Bob revokes his name, with a copy of the key. Can the thief go on as Bob?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    await bobWrites(stage);
    await ask(stage, 'bob', 'send', { op: 'revoke', name: 'bob' }, 0, 1);
    await settle(stage);
    const zone = await ask<string>(stage, 'bob', 'zoneHash');
    await ask(stage, 'bob', 'send', { op: 'update', name: 'bob', zone }, 0, 1);
    await settle(stage);
    return (await ask(stage, 'alice', 'read', 'bob', 'todo', 'list')) === null
      ? 'no: the name has ended'
      : 'yes: the name works again';
  },
  answer: 'no: the name has ended',
  ruleOff: {
    rule: 'a revoked name stays revoked, whoever has its key (Blockstack’s wire format; lecture 20, what if I suspect loss?)',
    bug: 'The owner of a revoked name can point it to a zone file again.',
    patches: [
      {
        file: 'blockstack/names.ts',
        find: 'if (current?.owner !== author || current.zone === null) return;',
        replace: 'if (current?.owner !== author) return;',
      },
    ],
  },
  anomaly: 'yes: the name works again',
};
