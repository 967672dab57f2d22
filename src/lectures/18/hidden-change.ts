import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { begin, change, strawman, takeOver } from './programmers.ts';

export const hiddenChange: Question = {
  id: 'hidden-change',
  question:
    'The file system is a log of signed operations. A adds passwords to login.c, then B adds remote login to net.c. The server shows C only B’s change. Does C notice?',
  system: strawman,
  topology: threeRegions,
  async play(stage) {
    const people = await begin(stage);
    await change(people);
    await takeOver(stage, 'hidden-update');
    const found = await people.C.reads('login.c', 'net.c');
    return found === 'C refuses: what the server shows is not what B has signed'
      ? `yes, ${found}`
      : `no: C gets ${found}`;
  },
  answer: 'yes, C refuses: what the server shows is not what B has signed',
  ruleOff: {
    rule: 'a signature covers the entire log up to that point (lecture 18, strawman details)',
    bug: 'Users sign the contents of files, as in the naive design.',
    patches: [
      {
        file: 'sundr/strawman.ts',
        find: 'return hashOf([before, user, op, file, text]);',
        replace: 'return hashOf([user, op, file, text, before.slice(64)]);',
      },
    ],
  },
  anomaly: 'no: C gets no passwords and remote login',
};
