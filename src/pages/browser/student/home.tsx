import { useState } from 'preact/hooks';
import type { TestView } from '../../student-data.ts';
import { asSentences, capital, titleBeside } from '../run/format.ts';
import { Findings } from './findings.tsx';
import { Problems } from './status.tsx';
import type { StudentPage } from './student-page.ts';

type Failing = TestView & { failure: NonNullable<TestView['failure']> };

/** Number of tests of one property that are shown at first. */
const SHOWN = 4;
/** A longer run is recorded only when the student opens it. */
const HINTED_EVENTS_MAX = 20_000;

/** The failure to look at next, and the others by the property that they break: one mistake fails many tests. */
export function Home({ page }: { page: StudentPage }) {
  const { next, problems } = page.state.status;
  const failing = page.tests.filter((test): test is Failing => test.failure !== undefined);
  const first = failing.find(({ id }) => id === next?.test);
  // The hint needs the record of the run, which is then ready when the student opens it.
  const isWorthIt = first !== undefined && !first.failure.isOld && first.failure.events <= HINTED_EVENTS_MAX;
  const run = page.server.useAnswer('run', isWorthIt ? next : undefined, first?.build);
  const hint = run.answer?.failure?.hint;
  if (first === undefined && problems.length === 0) return <NoFailure page={page} />;
  const others = failing.filter((test) => test !== first);
  const properties = new Set([first?.failure.property, ...others.map(({ failure }) => failure.property)]);
  return (
    <main class="home">
      <Problems problems={problems} />
      {first === undefined ? null : (
        <section class={`next ${first.failure.isOld ? 'old' : ''}`} aria-label="Look at this next">
          <p>
            Next: <code>{first.id}</code> {titleBeside(first.id, first.title)}
            {first.isFurtherFailure ? ` · ${first.goName ?? 'the course’s test'} passes: this is a further check` : ''}
          </p>
          <h2>{capital(first.failure.message)}</h2>
          <button type="button" onClick={() => page.openFailure(1)}>
            See where it goes wrong <kbd>n</kbd>
          </button>
          {hint ? <p class="hint">{asSentences(hint)}</p> : null}
        </section>
      )}
      {[...properties].map((property, place) => (
        <Reason
          key={property}
          page={page}
          tests={others.filter(({ failure }) => failure.property === property)}
          isLikeNext={place === 0}
        />
      ))}
      <Findings findings={page.state.status.findings} />
    </main>
  );
}

function NoFailure({ page }: { page: StudentPage }) {
  const [title, text] = wordsFor(page);
  return (
    <main class="home quiet">
      <h2>{title}</h2>
      <p>{text}</p>
      <Findings findings={page.state.status.findings} />
    </main>
  );
}

function wordsFor({ state, tests }: StudentPage): [title: string, text: string] {
  const { done, total, building, start } = state.status;
  if (building !== undefined && done === 0)
    return [`Building ${building}`, 'The tests begin when it is built. The first build of Go code takes longest.'];
  if (done < total || building !== undefined)
    return ['Nothing has failed so far', 'Each square is a run. You can open any of them.'];
  if (total === 0 && start !== undefined) return ['Nothing to test yet', start];
  if (total === 0) return ['Nothing runs', 'Enable a part for which you have code.'];
  if (tests.some(({ seeds }) => seeds.some((seed) => seed.state === 'undecided' && !seed.isOld))) {
    return ['Some runs have no verdict', 'Open a brown square to see why.'];
  }
  const isAll = state.parts.every(({ isWatched, waits }) => isWatched && waits === undefined);
  return [
    isAll ? 'Everything passes' : 'Everything that runs passes',
    'Each square is a run. Open one to see your servers at work, or to try 100 more seeds.',
  ];
}

function Reason({ page, tests, isLikeNext }: { page: StudentPage; tests: readonly Failing[]; isLikeNext: boolean }) {
  const [isOpen, setOpen] = useState(false);
  if (tests[0] === undefined) return null;
  const shown = isOpen || tests.length <= SHOWN + 1 ? tests : tests.slice(0, SHOWN);
  return (
    <section class="reason">
      <h2>
        {capital(tests[0].failure.property)}
        {isLikeNext ? <span> · perhaps the same mistake</span> : null}
      </h2>
      <ul>
        {shown.map(({ id, failure, seeds }) => (
          <li key={id}>
            <button
              type="button"
              class={failure.isOld ? 'old' : ''}
              onClick={() => page.open({ test: id, seed: failure.seed })}
            >
              <code>{id}</code>
              <span>{capital(failure.message)}</span>
              <small>
                {seeds.filter(({ state }) => state === 'failed').length} of {seeds.length}
              </small>
            </button>
          </li>
        ))}
        {shown.length < tests.length ? (
          <li>
            <button type="button" class="more" onClick={() => setOpen(true)}>
              {tests.length - shown.length} more
            </button>
          </li>
        ) : null}
      </ul>
    </section>
  );
}
