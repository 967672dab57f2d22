import { assert } from '../../base/assert.ts';
import { checkLinearizable } from '../../checker/check-linearizable.ts';
import { describeValue } from '../../checker/history.ts';
import type { Vocabulary } from '../../checker/level.ts';
import { OBJECTS } from '../../checker/objects.ts';
import { LEVELS } from '../../checker/registry.ts';
import type { Verdict } from '../../checker/verdict.ts';
import { callsOf, historyOf, type Measured } from './measurements.ts';
import { checkSettled, SETTLES } from './staleness.ts';
import type { System } from './system.ts';
import type { SystemRun } from './system-run.ts';
import type { Workload } from './workload.ts';

/**
 * The promise of eventual consistency. Convergence is not a consistency level, because it says nothing about reads
 * before the end.
 */
const CONVERGENCE = 'convergence';

/** The promises of a system that say something about the requests of a workload. */
export function claimsAbout({ claims }: System, workload: Workload): string[] {
  const { steps } = workload;
  const words = wordsOf(workload);
  return claims.filter((claim) => {
    if (OBJECTS.some(({ id }) => id === claim)) return steps.includes(`call ${claim}`);
    if (words.length === 0) return false;
    if (claim === CONVERGENCE || claim === SETTLES) return steps.includes('read');
    const { takes } = levelOf(claim);
    return words.every((word) => takes.includes(word)) && (!takes.includes('watches') || steps.includes('watch'));
  });
}

/** The words that a level has to understand to judge a workload; none when all requests are calls of objects. */
export function wordsOf({ steps, severalSteps = 'never' }: Workload): Vocabulary[] {
  const has = (...kinds: readonly string[]) => steps.some((step) => kinds.includes(step));
  const words: Vocabulary[] = [];
  if (has('write', 'add', 'create', 'watch')) words.push('registers');
  if (has('append')) words.push('lists');
  if (words.length > 0 && (severalSteps !== 'never' || has('add', 'create'))) words.push('transactions');
  return words;
}

/** Decides a promise on what the clients saw. */
export function checkClaim(claim: string, run: Pick<SystemRun, 'setUp' | 'measured' | 'finalReads'>): Verdict {
  const { setUp, measured, finalReads } = run;
  if (claim === CONVERGENCE) return checkConvergence(finalReads);
  if (claim === SETTLES) return checkSettled(historyOf([...setUp, ...measured]), historyOf(finalReads));
  const all = [...setUp, ...measured, ...finalReads];
  const object = OBJECTS.find(({ id }) => id === claim);
  return object === undefined
    ? levelOf(claim).check(historyOf(all))
    : checkLinearizable(object.model, callsOf(all, claim));
}

function levelOf(claim: string) {
  const level = LEVELS.find(({ id }) => id === claim);
  assert(level !== undefined, `there is no level or object '${claim}'`);
  return level;
}

/**
 * Checks that all clients read the same after writes have ended for long enough (lecture 17).
 */
function checkConvergence(finalReads: readonly Measured[]): Verdict {
  const first = new Map<string, { client: number; value: unknown }>();
  for (const { client, outcome } of finalReads) {
    if (outcome?.status !== 'done') continue;
    for (const access of outcome.accesses) {
      if (access.op !== 'read') continue;
      const { key, value } = access;
      const seen = first.get(key);
      if (seen === undefined) first.set(key, { client, value });
      else if (JSON.stringify(seen.value) !== JSON.stringify(value)) {
        const reason = `after all writes have ended, client ${seen.client} reads ${describeValue(seen.value)} from ${key}, and client ${client} reads ${describeValue(value)}`;
        return { outcome: 'illegal', anomaly: 'divergence', reason, culprits: [], witness: [] };
      }
    }
  }
  return { outcome: 'ok' };
}
