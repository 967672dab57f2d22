import { useState } from 'preact/hooks';
import type { PartView, TestView } from '../../student-data.ts';
import { toggle } from '../live/use-keys.ts';
import { capital } from '../run/format.ts';
import { moveInList } from './keys.ts';
import type { StudentPage } from './page.ts';
import { StatusLine } from './status.tsx';
import { TestRow } from './test-row.tsx';

/** The parts and their tests, with a square for each seed. */
export function Sidebar({ page }: { page: StudentPage }) {
  const [filter, setFilter] = useState('');
  const [isOnlyFailing, setOnlyFailing] = useState(false);
  const { parts, score, status } = page.state;
  const words = filter.toLowerCase().split(/\s+/);
  const isListed = (test: TestView) => {
    const failure = page.failureOf(test);
    const text = `${test.id} ${test.goName ?? ''} ${test.title} ${failure?.message ?? ''}`.toLowerCase();
    return (!isOnlyFailing || failure !== undefined) && words.every((word) => text.includes(word));
  };
  const failing = page.failingText;
  return (
    <div class="side">
      <header>
        <Score page={page} />
        {status.notes.length === 0 ? null : <p class="notes">{status.notes.join('\n')}</p>}
        <StatusLine page={page} />
        <div class="tools">
          <input
            class="filter"
            type="search"
            placeholder="Filter  /"
            aria-label="Filter the tests"
            value={filter}
            onInput={(event) => setFilter(event.currentTarget.value)}
            onKeyUp={({ key }) => (key === 'ArrowDown' || key === 'Enter') && moveInList(0, 0)}
          />
          <button
            type="button"
            aria-pressed={isOnlyFailing}
            disabled={failing === undefined && !isOnlyFailing}
            onClick={() => setOnlyFailing(!isOnlyFailing)}
          >
            {score.earned === undefined ? 'Failing' : (failing ?? 'None failing')}
          </button>
          <button
            type="button"
            aria-pressed={status.isPaused}
            title="Pause"
            aria-label="Pause"
            onClick={() => page.server.tell('pause', !status.isPaused)}
          >
            ❚❚
          </button>
        </div>
      </header>
      <nav class="tests" aria-label="Tests">
        {parts.map((part) => (
          <Part key={part.id} page={page} part={part} isListed={isListed} isSearched={filter !== ''} />
        ))}
        {page.tests.some(isListed) ? null : <p class="message">No test matches.</p>}
      </nav>
      <footer class="foot">
        <button type="button" onClick={() => toggle(page.isHelping)}>
          <kbd>?</kbd> keys
        </button>
        <button type="button" onClick={() => page.openFailure(1)}>
          <kbd>n</kbd> next failure
        </button>
      </footer>
    </div>
  );
}

function Score({ page }: { page: StudentPage }) {
  const { folder, score, status } = page.state;
  return (
    <div class="top">
      <div class="who">
        <h1 class="one-line">{folder.name}</h1>
        <p class="one-line">
          {folder.course} · {folder.language}
        </p>
      </div>
      <p class="score" title="Points of the enabled parts">
        <b>{(page.tests.some(hasRun) && score.earned) || '–'}</b> / {score.points} <span class="hidden">points</span>
        {score.bonus && ` + ${score.bonus} bonus`}
      </p>
      {status.done < status.total && <progress aria-label="Runs" max={status.total} value={status.done} />}
    </div>
  );
}

function hasRun({ seeds }: TestView): boolean {
  return seeds.some(({ state }) => state !== 'open');
}

interface PartProps {
  page: StudentPage;
  part: PartView;
  isListed(test: TestView): boolean;
  isSearched: boolean;
}

function Part({ page, part, isListed, isSearched }: PartProps) {
  const { id, title, isWatched, waits, score } = part;
  const [choice, choose] = useState<boolean>();
  const tests = part.tests.flatMap((test) => page.test(test) ?? []);
  const plannedRun = page.plannedRun.value;
  const isAwake = isWatched && waits === undefined;
  const isOpen = isSearched || (choice ?? (isAwake || (plannedRun?.test.startsWith(`${id}/`) ?? false)));
  // A part that is switched off will not catch up, so its points mean nothing unless all its tests have run.
  const hasPoints = isWatched ? tests.some(hasRun) : tests.every((test) => test.isSearch || hasRun(test));
  if (!tests.some(isListed)) return null;
  return (
    <section class={`part ${isAwake ? '' : 'asleep'}`}>
      <div class="part-head">
        <h2>
          <button type="button" class="fold one-line" aria-expanded={isOpen} onClick={() => choose(!isOpen)}>
            <b>{id}</b> {title.replace(/^[^:]+: /, '')}
            {waits === undefined ? '' : ` · ${waits}`}
          </button>
        </h2>
        <button
          type="button"
          class="watch"
          role="switch"
          aria-checked={isWatched}
          title={`Run ${id} after each save`}
          onClick={() => page.server.tell('watch', { part: id, isOn: !isWatched })}
        >
          <i />
        </button>
        <small>
          {(hasPoints && score.earned) || '–'}/{score.points} <span class="hidden">points</span>
          {score.bonus && ` + ${score.bonus} bonus`}
        </small>
      </div>
      <div class="verdicts" aria-live="polite">
        {part.verdicts.map(({ state, text, details }, place) => (
          <p key={place} class={state}>
            <b>{text.startsWith('labs') ? text : capital(text)}</b>
            {details.map((detail) => (
              <span key={detail}>{detail}</span>
            ))}
          </p>
        ))}
      </div>
      {isOpen ? (
        <ul>
          {tests.filter(isListed).map((test) => (
            <TestRow key={test.id} page={page} test={test} />
          ))}
        </ul>
      ) : null}
    </section>
  );
}
