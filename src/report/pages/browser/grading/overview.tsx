import { groupBy } from '../../../../base/group-by.ts';
import { showNumber } from '../../../../base/show-number.ts';
import type { ClassOverview, StudentView } from '../../grading-data.ts';
import { counted } from '../run/format.ts';

interface Props {
  overview: ClassOverview;
  students: readonly StudentView[];
  /** The test by whose failure the students are filtered. */
  test: string;
  onTest(test: string): void;
}

export function Overview({ overview, students, test: chosen, onTest }: Props) {
  const { concerns, median, basis, unfinished } = overview;
  const byKey = new Map(students.map((student) => [student.key, student]));
  const byTest = groupBy(
    students.flatMap(({ failures }) => failures),
    ({ test }) => test,
  );
  return (
    <main class="summary">
      {unfinished > 0 ? (
        <Unfinished {...overview} />
      ) : (
        <p>
          {median === null ? '' : `The median score is ${showNumber(median, 2)}${basis && ` (${basis})`}. `}
          <a href="index.html" target="_blank" rel="noopener">
            The report of the class
          </a>{' '}
          shows every score and the result of every test.
        </p>
      )}
      <h2>Reviews and remarks{concerns.length > 0 && `: ${showNumber(concerns.length)}`}</h2>
      {concerns.length === 0 ? <p>Nothing so far.</p> : null}
      <ul aria-label="Reviews and remarks">
        {concerns.map(({ key, reasons }) => (
          <li key={key}>
            <a href={`#${key}`}>
              <bdi>{byKey.get(key)?.label}</bdi>
            </a>{' '}
            {byKey.get(key)?.group && <bdi class="faint">group {byKey.get(key)?.group} </bdi>}
            {[...new Set(reasons.map(({ what }) => what))].map((what) => (
              <span key={what} class={`status ${what.replaceAll(' ', '-')}`}>
                {what}
              </span>
            ))}
            {reasons.map(({ why }) => (
              <Reason key={why} text={why} />
            ))}
          </li>
        ))}
      </ul>
      <h2>Tests that fail</h2>
      <p>{byTest.size === 0 ? 'None so far.' : 'Choose a test to list the students who fail it.'}</p>
      {[...byTest]
        .sort(([, a], [, b]) => b.length - a.length)
        .map(([test, failures]) => (
          <button
            key={test}
            type="button"
            aria-pressed={test === chosen}
            onClick={() => onTest(test === chosen ? '' : test)}
          >
            <code>{test}</code> {counted(failures.length, 'student')}
            {unconfirmedText(failures)}
          </button>
        ))}
    </main>
  );
}

/** What the staff can expect of a class whose runs are not all over. */
function Unfinished({ hasStopped, isShard }: ClassOverview) {
  if (!hasStopped)
    return (
      <p>
        The median and the report come when all runs are over. A failure counts once it is confirmed by another run.
      </p>
    );
  if (isShard) return <p>This folder has only one shard of the runs. The scores come when you merge all shards.</p>;
  return (
    <p class="warning" role="alert">
      Grading has stopped before its end. To go on, repeat the command that began it.
    </p>
  );
}

/** The lines after the first may be a compiler's, and keep their layout. */
function Reason({ text }: { text: string }) {
  const [first, ...rest] = text.split('\n');
  return (
    <>
      <p>{first}</p>
      {rest.length > 0 && <pre>{rest.join('\n')}</pre>}
    </>
  );
}

export function unconfirmedText(failures: StudentView['failures']): string {
  const { length } = failures.filter(({ isConfirmed }) => !isConfirmed);
  return length === 0 ? '' : ` (${length === failures.length ? '' : `${length} `}unconfirmed)`;
}
