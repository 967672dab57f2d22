import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, bobWrites, people } from './people.ts';

export const falseZoneFile: Question = {
  id: 'false-zone-file',
  question:
    'Bob has moved to another storage provider. Blockstack’s Atlas network gives Alice his old zone file, which names the old provider. Does she read his outdated to-do list?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    await bobWrites(stage);
    const old = await ask<string>(stage, 'bob', 'zoneHash');
    await ask(stage, 'bob', 'move', 'bob', stage.node('gaia 1').id);
    await ask(stage, 'bob', 'write', 'todo', 'list', 'buy milk and eggs');
    await stage.call(stage.node('atlas 0'), 'pretend', await ask<string>(stage, 'bob', 'zoneHash'), old);
    const found = await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list');
    return found === 'refused: Atlas gives a zone file that does not have the hash in the chain'
      ? `no, it is ${found}`
      : `yes: she reads the old “${found}”`;
  },
  answer: 'no, it is refused: Atlas gives a zone file that does not have the hash in the chain',
  ruleOff: {
    rule: 'nobody has to trust Atlas, because the hash of the zone file is in the chain (lecture 20)',
    bug: 'The reader does not check the hash.',
    patches: [
      {
        file: 'blockstack/reader.ts',
        find: 'else if (hashOf(text) === hash) return text;',
        replace: 'else if (hashOf(text)) return text;',
      },
    ],
  },
  anomaly: 'yes: she reads the old “buy milk”',
};
