import { describe, expect, it } from 'vitest';
import { type BugSymptoms, bugSymptoms } from '../../../src/failures/diagnose/hints/bug-symptoms.ts';
import { nearestBug, type Outcome } from '../../../src/failures/diagnose/hints/nearest-bug.ts';
import { TESTS } from '../../../src/labs/registry.ts';
import { loadLabBugs } from '../../../src/selfcheck/load-lab-bugs.ts';

const TWICE = 'one vote per term: server N voted for two candidates in term N';
const NOT_AGREED = 'agreement: the servers failed to reach agreement on "…"';

const bug = (id: string, failures: BugSymptoms['failures']): BugSymptoms => ({
  id,
  rule: '',
  hint: `advice for the ${id} one`,
  scenario: '',
  failures,
});

describe('the nearest bug', () => {
  const careless = bug('careless', { '2C/elections': TWICE, '2C/crashes': TWICE, '2C/swarm': TWICE });
  const forgetful = bug('forgetful', { '2C/crashes': TWICE });
  const deaf = bug('deaf', { '2C/agreement': NOT_AGREED });
  const nearest = (failed: Readonly<Record<string, string>>, bugs = [deaf, careless, forgetful]) => {
    const run = Object.entries(failed).map(([test, signature]) => ({ test, signature }));
    return nearestBug(run[0] as Outcome, run, bugs)?.id;
  };

  it('is the one with which the same tests fail in the same way', () => {
    expect(nearest({ '2C/crashes': TWICE })).toBe('forgetful');
    expect(nearest({ '2C/crashes': TWICE, '2C/elections': TWICE })).toBe('careless');
    expect(nearest({ '2C/agreement': NOT_AGREED })).toBe('deaf');
  });

  it('is none when more tests end differently than alike', () => {
    const failed = { '2C/crashes': TWICE, '2C/agreement': NOT_AGREED, '2C/backup': NOT_AGREED };
    expect(nearest(failed)).toBeUndefined();
    expect(nearest({ '2C/elections': TWICE })).toBeUndefined();
  });

  it('is none when several are as near, unless their advice is the same', () => {
    const twin = bug('twin', forgetful.failures);
    expect(nearest({ '2C/crashes': TWICE }, [forgetful, twin])).toBeUndefined();
    expect(nearest({ '2C/crashes': TWICE }, [forgetful, { ...twin, hint: forgetful.hint }])).toBe('forgetful');
  });
});

/** Advice that can be followed without seeing the code says what to do, or who does what: it has a verb, and a reason. */
const VERB =
  /\b(is|are|was|has|have|do|must|may|would|becomes|means|knows|says|goes|counts|keep|put|take|let|save|give|acknowledge|apply|answer|assign|call|check|choose|compare|confirm|count|deal|decide|delete|drop|hand|ignore|look|make|offer|record|refuse|remember|reply|reset|restart|restore|send|serve|start|stop|forward|reject|retry|return|tell|think|vote|write)\b/;
const isSentence = (hint: string) => hint.split(' ').length >= 8 && VERB.test(hint);

describe('the bugs that hints come from', () => {
  it('are the planted ones, with the same words: else run npm run hints', async () => {
    const words = ({ id, rule, hint, scenario }: Pick<BugSymptoms, 'id' | 'rule' | 'hint' | 'scenario'>) => ({
      id,
      rule,
      hint,
      scenario,
    });
    const planted = (await loadLabBugs()).filter(({ control }) => control === undefined);
    expect(bugSymptoms().map(words)).toEqual(planted.map(words));
  });

  it('give advice in whole sentences: else begin with what to do, or with who must do it', () => {
    const fragments = [
      'part of the snapshot',
      'still missing',
      'its server has lost the leadership',
      'does not rebalance',
    ];
    expect(fragments.filter(isSentence)).toEqual([]);
    expect(
      bugSymptoms()
        .filter(({ hint }) => !isSentence(hint))
        .map(({ id, hint }) => `${id}: ${hint}`),
    ).toEqual([]);
  });

  it('name tests that there are', () => {
    const ids = new Set(TESTS.map(({ id }) => id));
    const named = bugSymptoms().flatMap(({ failures, scenario }) => [scenario, ...Object.keys(failures)]);
    expect(named.filter((id) => !ids.has(id))).toEqual([]);
  });

  it('fail in the test that is made for them', () => {
    expect(bugSymptoms().filter(({ failures, scenario }) => failures[scenario] === undefined)).toEqual([]);
  });

  it('mislead in at most one specific hint of ten when the bug is not on the list', () => {
    const verdicts = bugSymptoms().flatMap((unlisted) => {
      const others = bugSymptoms().filter((other) => other !== unlisted);
      const run = Object.entries(unlisted.failures).map(([test, signature]) => ({ test, signature }));
      const hints = run.filter(isTelling).flatMap((failure) => nearestBug(failure, run, others)?.hint ?? []);
      return hints.map((hint) => (hint === unlisted.hint ? 'right' : `${unlisted.id}: ${hint}`));
    });
    const wrong = verdicts.filter((verdict) => verdict !== 'right');
    expect(wrong.length, wrong.join('\n')).toBeLessThanOrEqual(verdicts.length / 10);
  });
});

const LIVENESS = new Set(
  TESTS.filter(({ property }) => property.kind === 'liveness').map(({ property }) => property.name),
);

/** No specific hint is given where something just did not come about. */
function isTelling({ signature }: { signature: string }): boolean {
  return !LIVENESS.has(signature.slice(0, signature.indexOf(':')));
}
