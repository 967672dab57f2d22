import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { UnitRun } from '../../src/class/record/journal-record.ts';
import { VERDICTS } from '../../src/verdict/points.ts';
import { needsRun } from '../../src/verdict/repeats.ts';
import { EMPTY_RUN } from '../../src/verdict/run-result.ts';
import { judgeSeed } from '../../src/verdict/test-rulings.ts';
import { checkProperty } from '../property.ts';

const STATUSES = Object.keys(VERDICTS) as UnitRun['status'][];

const unitVerdict = (runs: UnitRun[]) => judgeSeed({ runs, repeats: 'failures' }).run;

function run(status: UnitRun['status'], digest = 'd', message = 'm'): UnitRun {
  const failure = {
    kind: 'safety',
    property: 'p',
    statement: '',
    message,
    expected: '',
    actual: '',
    hint: '',
  } as const;
  return {
    ...EMPTY_RUN,
    status,
    digest,
    failure: status === 'passed' ? null : { ...failure, atMs: 0, event: 0, stack: '', evidence: [] },
  };
}

describe('the second run', () => {
  it('is for whatever did not pass', () => {
    expect(STATUSES.filter((status) => needsRun([run(status)]))).toEqual(STATUSES.slice(1));
    expect(needsRun([])).toBe(true);
    expect(unitVerdict([run('failed')])).toBeUndefined();
  });

  it('confirms a failure that happens again', () => {
    expect(unitVerdict([run('failed'), run('failed')])).toMatchObject({ status: 'failed', digest: 'd' });
  });

  it('lets limits of the machine strike at another place, or another one at the same place, but not both', () => {
    expect(unitVerdict([run('oom', 'a'), run('oom', 'b')])?.status).toBe('oom');
    expect(unitVerdict([run('oom', 'a'), run('livelock', 'a')])?.status).toBe('livelock');
    const told = (a: UnitRun, b: UnitRun) => unitVerdict([a, b])?.failure?.message;
    expect(told(run('oom', 'a'), run('oom', 'b'))).toBe('m');
    expect(told(run('oom', 'a'), run('livelock', 'a'))).toBe('m');
    expect(told(run('oom', 'a'), run('livelock', 'b'))).toContain('ran differently');
    expect(told(run('oom', 'a'), run('failed', 'a'))).toContain('ran differently');
  });

  it('takes no failure back: what fails once counts, and says so', () => {
    const verdicts = [
      unitVerdict([run('failed', 'aaa'), run('passed', 'bbb')]),
      unitVerdict([run('passed', 'bbb'), run('failed', 'aaa')]),
    ];
    expect(verdicts[0]).toEqual(verdicts[1]);
    expect(verdicts[0]?.status).toBe('failed');
    expect(verdicts[0]?.failure?.message).toMatchInlineSnapshot(
      `"m (once; the same code ran differently with the same seed and passed: a single failure counts)"`,
    );
    expect(unitVerdict([run('failed'), run('passed'), run('passed')])?.status).toBe('failed');
    expect(unitVerdict([run('harness-error', 'a'), run('failed', 'b')])).toEqual(run('failed', 'b'));
  });

  it('blames the harness where no run failed, and they differ', () => {
    expect(unitVerdict([run('harness-error', 'a'), run('passed', 'b')])).toEqual(run('harness-error', 'a'));
    expect(unitVerdict([run('passed', 'a'), run('passed', 'b')])?.failure?.message).toMatchInlineSnapshot(
      `"the same code ran differently with the same seed: in one run, passed after 0 events (digest a); in another, passed after 0 events (digest b)"`,
    );
  });
});

checkProperty(
  'the order in which runs came in does not show in the verdict',
  fc.property(
    fc.array(fc.tuple(fc.constantFrom(...STATUSES), fc.constantFrom('a', 'b'), fc.string()), {
      minLength: 2,
      maxLength: 4,
    }),
    (list) => {
      const runs = list.map((each) => run(...each));
      const last = runs.at(-1) as UnitRun;
      const pair = [runs[0] as UnitRun, last];
      expect(unitVerdict([...pair].reverse())).toEqual(unitVerdict(pair));
    },
  ),
);
