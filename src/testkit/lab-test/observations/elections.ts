// What Raft's servers say about their terms and roles, and how they vote.

import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { kind, type NodeName, seconds } from './kind.ts';
import { callsOf, stepsOf } from './queries.ts';

/** What a server has last said of itself. One that is down, or whose getState returns a promise, has no term. */
export interface ShownRole {
  node: NodeName;
  term?: number;
  isLeader?: boolean;
}

/** The terms and roles that a server has shown after its steps, or told when it was asked, in their order. */
function rolesOf(run: RecordedRun, name: NodeName): { event: number; term: unknown; isLeader: unknown }[] {
  const shown = stepsOf(run, name).flatMap(({ event, role }) => (role ? { event, ...role } : []));
  const told = callsOf(run, name).flatMap(({ method, returned, result }) => {
    if (method !== 'getState' || returned === undefined || result === undefined || result.endsWith('…')) return [];
    const { term, isLeader } = Object(JSON.parse(result));
    return { event: returned.event, term, isLeader };
  });
  return [...shown, ...told].sort((a, b) => a.event - b.event);
}

function hasLed(run: RecordedRun, name: NodeName, term: number): boolean {
  return rolesOf(run, name).some((role) => role.isLeader === true && role.term === term);
}

function isShown({ node, term, isLeader }: ShownRole, run: RecordedRun): boolean {
  const last = stepsOf(run, node).findLast(({ role }) => role !== undefined)?.role;
  return term === undefined || (last?.term === term && last.isLeader === isLeader);
}

function showRoles(roles: readonly ShownRole[]): string {
  const show = ({ node, term, isLeader }: ShownRole) => `${node} ${isLeader ? 'leads' : 'is'} in term ${term}`;
  return roles
    .filter(({ term }) => term !== undefined)
    .map(show)
    .join(', ');
}

export const ELECTIONS = {
  'two-leaders': kind<{ term: number; first: NodeName; second: NodeName }>({
    words: ({ term, first, second }) => ({
      message: `two servers claim to be leader in term ${term}`,
      expected: `at most one leader in term ${term}`,
      actual: `${first} has claimed it, and then ${second}`,
    }),
    holdsIn: ({ term, first, second }, run) =>
      first !== second && [first, second].every((name) => hasLed(run, name, term)),
  }),

  /** `wasElected`: one of `among` has taken the lead during the wait, which began after the event `since`. */
  'no-leader': kind<{ among: ShownRole[]; others: ShownRole[]; since: number; withinMs: number; wasElected: boolean }>({
    words: ({ among, others, withinMs, wasElected }) => {
      const names = among.map(({ node }) => node).join(', ');
      const who = among.length === 1 ? names : `one of ${names}`;
      const roles = showRoles([...among, ...others]);
      if (wasElected || among.some(({ isLeader }) => isLeader)) {
        return {
          message: 'the servers do not settle on one leader and term',
          expected: `within ${seconds(withinMs)}, ${who} leads in a term that the others share`,
          actual: roles,
        };
      }
      return {
        message: among.length === 1 ? `${names} was not elected leader` : 'no leader was elected',
        expected: `${who} becomes leader within ${seconds(withinMs)}`,
        actual: `${among.length === 1 ? 'it does not claim' : 'none of them claims'} to be leader${roles && `; ${roles}`}`,
      };
    },
    holdsIn: ({ among, others, since, wasElected }, run) =>
      [...among, ...others].every((role) => isShown(role, run)) &&
      (wasElected ||
        among.every(({ node }) => !stepsOf(run, node).some(({ event, role }) => event > since && role?.isLeader))),
  }),
};
