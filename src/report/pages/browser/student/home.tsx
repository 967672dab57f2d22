import { Causes, FirstCause } from './causes.tsx';
import type { StudentPage } from './page.ts';
import { Problems } from './status.tsx';

/** The causes that `labs test` would list, with the one to fix first at the top. */
export function Home({ page }: { page: StudentPage }) {
  const { causes, problems } = page.state.status;
  const first = causes[0]?.label === 'error' ? causes[0] : undefined;
  if (first === undefined && problems.length === 0) return <NoFailure page={page} />;
  return (
    <main class="home">
      <Problems problems={problems} />
      {first === undefined ? null : <FirstCause page={page} cause={first} />}
      <Causes page={page} causes={causes.filter((cause) => cause !== first)} />
    </main>
  );
}

function NoFailure({ page }: { page: StudentPage }) {
  const [title, text] = wordsFor(page);
  const { total, building, notBegun, causes } = page.state.status;
  return (
    <main class="home message">
      <h2>{title}</h2>
      <p>{text}</p>
      {total === 0 &&
        building === undefined &&
        notBegun?.next.map(({ command, purpose }) => (
          <p key={command}>
            <code>{command}</code> {purpose}.
          </p>
        ))}
      <Causes page={page} causes={causes} />
    </main>
  );
}

function wordsFor(page: StudentPage): [title: string, text: string] {
  const { state } = page;
  const tests = page.tests.flatMap((test) => page.versionsOf(test));
  const { done, total, building, notBegun } = state.status;
  if (building !== undefined && done === 0)
    return [
      `Building ${building}`,
      `The tests begin when it is built.${state.folder.language === 'Go' ? ' The first build takes longest.' : ''}`,
    ];
  if (done < total || building !== undefined)
    return ['Nothing has failed so far', 'Each square is a run. You can open any of them.'];
  if (total === 0 && notBegun !== undefined) return ['Nothing to test yet', notBegun.notes.join(' ')];
  if (total === 0) return ['Nothing runs', 'Enable a part for which you have code.'];
  if (tests.some(({ seeds }) => seeds.some((seed) => seed.state === 'undecided' && !seed.isOld))) {
    return ['Some runs have no verdict', 'Open a brown square to see why.'];
  }
  if (state.parts.some(({ verdicts }) => verdicts.some((verdict) => verdict.state !== 'passed')))
    return ['No test has failed', 'Some tests have not clearly passed, either. The list says why.'];
  const isAll = state.parts.every(({ isWatched, waits }) => isWatched && waits === undefined);
  return [
    isAll ? 'Everything passes' : 'Everything that runs passes',
    'Each square is a run. Open one to see your servers at work, or to try 100 more seeds.',
  ];
}
