import { useEffect, useRef } from 'preact/hooks';
import type { SeedView, TestView } from '../../student-data.ts';
import type { StudentPage } from './page.ts';

/** Number of squares that fit beside a name. More go below it. */
const SQUARES_MAX = 9;

export const STATE_WORDS: Readonly<Record<SeedView['state'], string>> = {
  open: 'not run yet',
  passed: 'passed',
  failed: 'failed',
  undecided: 'no verdict',
  skipped: 'skipped',
};

export function TestRow({ page, test }: { page: StudentPage; test: TestView }) {
  const { id, name, title, isExtra, isFurtherFailure, points, state } = test;
  const ofExtra = test.isScenario ? 'scenario' : 'stricter';
  const versions = page.versionsOf(test);
  const seeds = versions.flatMap((version) => version.seeds.map((seed) => ({ ...seed, test: version.id })));
  const first = page.failureOf(test) ?? seeds[0] ?? { test: id, seed: 1 };
  const own = page.test(test.own);
  const isOurs = own === undefined ? isFurtherFailure : own.failure === undefined && test.failure !== undefined;
  const plannedRun = page.plannedRun.value;
  const isHere = versions.some((version) => version.id === plannedRun?.test);
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isHere) row.current?.scrollIntoView({ block: 'nearest' });
  }, [isHere]);
  return (
    <li ref={row} class={`test ${state} ${isHere ? 'here' : ''} ${seeds.length > SQUARES_MAX ? 'many' : ''}`}>
      <button
        type="button"
        class="name"
        tabIndex={-1}
        title={`${name}: ${title}`}
        aria-label={`${name}: ${STATE_WORDS[state]}`}
        onClick={() => page.open({ test: first.test, seed: first.seed })}
      >
        <i class={`dot ${state} ${seeds.some(({ isOld }) => isOld) ? 'old' : ''}`} />
        <span class="one-line">{name}</span>
        {isExtra || isOurs ? <em>{isExtra ? ofExtra : isFurtherFailure ? 'stricter check' : 'our version'}</em> : null}
      </button>
      <span class="squares">
        {seeds.map((each) => (
          <button
            key={`${each.test}@${each.seed}`}
            type="button"
            tabIndex={-1}
            class={`square ${each.state} ${each.isOld ? 'old' : ''} ${each.isRunning ? 'runs' : ''} ${own && each.test === id ? 'ours' : ''}`}
            title={`${own && each.test === id ? 'our version, ' : ''}${each.test}, seed ${each.seed}${each.hasHolds ? ', with paused goroutines' : ''}: ${describeSeed(each)}`}
            aria-current={plannedRun?.test === each.test && plannedRun.seed === each.seed}
            onClick={() => page.open({ test: each.test, seed: each.seed })}
          />
        ))}
      </span>
      <small>
        {points} <span class="hidden">{points === 1 ? 'point' : 'points'}</span>
      </small>
    </li>
  );
}

function describeSeed({ state, isOld, isRunning }: SeedView): string {
  return isRunning ? 'running' : `${STATE_WORDS[state]}${isOld ? ' before the change' : ''}`;
}
