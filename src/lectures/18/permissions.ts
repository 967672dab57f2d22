import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { begin, modifiedClient } from './programmers.ts';

export const permissions: Question = {
  id: 'permissions',
  question: 'Only A may change login.c. C has a modified client, which changes it nevertheless. Does B see the change?',
  system: modifiedClient,
  topology: threeRegions,
  async play(stage) {
    const { B, C } = await begin(stage);
    await C.writes('login.c', 'C’s text');
    const found = await B.reads('login.c');
    return found === 'no passwords' ? 'no: B reads A’s text' : `yes: B reads ${found}`;
  },
  answer: 'no: B reads A’s text',
  ruleOff: {
    rule: 'the file system has the key of each file’s owner, and an i-handle counts if the owner has signed it (lecture 18; paper, §3.2)',
    bug: 'An i-handle is accepted no matter who signed it.',
    patches: [
      {
        file: 'sundr/validate.ts',
        find: 'if (principals.mayActFor(user, principal)) handles.set(principal, handle);',
        replace: 'void [principals, user];\n      handles.set(principal, handle);',
      },
    ],
  },
  anomaly: 'yes: B reads C’s text',
};
