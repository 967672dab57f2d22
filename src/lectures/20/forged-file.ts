import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { ask, bobWrites, malloryWrites, people } from './people.ts';

export const forgedFile: Question = {
  id: 'forged-file',
  question: 'The storage provider gives Alice a list written by Mallory instead of Bob’s. Does she accept it as Bob’s?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    await Promise.all([bobWrites(stage), malloryWrites(stage)]);
    const [bob, mallory] = [
      await ask<string>(stage, 'bob', 'keyOf', 'todo'),
      await ask<string>(stage, 'mallory', 'keyOf', 'todo'),
    ];
    await stage.call(stage.node('gaia 0'), 'pretend', bob, mallory);
    const found = await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list');
    return found === 'refused: Gaia gives a list that its owner has not signed'
      ? `no, it is ${found}`
      : `yes: she reads “${found}”`;
  },
  answer: 'no, it is refused: Gaia gives a list that its owner has not signed',
  ruleOff: {
    rule: 'files are verified with the public keys from the user’s profile, and the profile with the key in the chain (lecture 20)',
    bug: 'The reader does not verify files.',
    patches: [
      {
        file: 'blockstack/reader.ts',
        find: 'if (!isFileOf(file, path, locker))',
        replace: 'if (isFileOf(file, path, locker) === null)',
      },
    ],
  },
  anomaly: 'yes: she reads “send money to Mallory”',
};
