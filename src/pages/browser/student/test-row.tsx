import { useEffect, useRef } from 'preact/hooks';
import type { SeedView, TestView } from '../../student-data.ts';
import type { StudentPage } from './page.ts';

/** Number of squares that fit beside a name. More stand below it. */
const SQUARES_MAX = 9;

export const STATE_WORDS: Readonly<Record<SeedView['state'], string>> = {
  open: 'not run yet',
  passed: 'passed',
  failed: 'failed',
  undecided: 'no verdict',
  skipped: 'skipped',
};

export function TestRow({ page, test }: { page: StudentPage; test: TestView }) {
  const { id, title, goName, isExtra, isFurtherFailure, seeds, failure, points } = test;
  const plannedRun = page.plannedRun.value;
  const isHere = plannedRun?.test === id;
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isHere) row.current?.scrollIntoView({ block: 'nearest' });
  }, [isHere]);
  const state =
    (['failed', 'undecided', 'open'] as const).find((each) => seeds.some((seed) => seed.state === each)) ?? 'passed';
  const name = id.slice(id.indexOf('/') + 1);
  return (
    <li ref={row} class={`test ${state} ${isHere ? 'here' : ''} ${seeds.length > SQUARES_MAX ? 'many' : ''}`}>
      <button
        type="button"
        class="name"
        tabIndex={-1}
        title={goName === undefined ? title : `${goName}: ${title}`}
        aria-label={`${name}: ${STATE_WORDS[state]}`}
        onClick={() => page.open({ test: id, seed: failure?.seed ?? seeds[0]?.seed ?? 1 })}
      >
        <i class={`dot ${state} ${seeds.some(({ isOld }) => isOld) ? 'old' : ''}`} />
        <span>{name}</span>
        {isExtra || isFurtherFailure ? <em>{isExtra ? 'stricter' : 'stricter check'}</em> : null}
      </button>
      <span class="squares">
        {seeds.map((each) => (
          <button
            key={each.seed}
            type="button"
            tabIndex={-1}
            class={`square ${each.state} ${each.isOld ? 'old' : ''} ${each.isRunning ? 'runs' : ''}`}
            title={`${id}, seed ${each.seed}${each.hasHolds ? ', with held goroutines' : ''}: ${describeSeed(each)}`}
            aria-current={isHere && plannedRun.seed === each.seed}
            onClick={() => page.open({ test: id, seed: each.seed })}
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
