// What Raft's servers say about their terms and roles, and how they vote.

import { kind, type NodeName } from './kind.ts';
import { stepsOf } from './queries.ts';

export const ELECTIONS = {
  'two-leaders': kind<{ term: number; first: NodeName; second: NodeName }>({
    words: ({ term, first, second }) => ({
      message: `two servers claim to be leader in term ${term}`,
      expected: `at most one leader in term ${term}`,
      actual: `${first} has claimed it, and then ${second}`,
    }),
    holdsIn: ({ term, first, second }, run) =>
      first !== second &&
      [first, second].every((name) => stepsOf(run, name).some(({ role }) => role?.isLeader && role.term === term)),
  }),
};
