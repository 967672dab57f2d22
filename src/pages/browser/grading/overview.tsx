import { showNumber } from '../../../base/show-number.ts';
import type { ClassOverview, StudentView } from '../../grading-data.ts';
import { counted } from '../run/format.ts';

interface Props {
  overview: ClassOverview;
  students: readonly StudentView[];
  /** The test by whose failure the students are filtered. */
  test: string;
  onTest(test: string): void;
}

export function Overview({ overview: { concerns, median }, students, test: chosen, onTest }: Props) {
  const labels = new Map(students.map(({ key, label }) => [key, label]));
  const counts = new Map<string, number>();
  for (const { test } of students.flatMap(({ failures }) => failures)) counts.set(test, (counts.get(test) ?? 0) + 1);
  return (
    <main class="summary">
      <p>
        {median === null ? '' : `The median score is ${showNumber(median, 2)}. `}
        <a href="index.html" target="_blank" rel="noopener">
          The report of the class
        </a>{' '}
        shows every score and the result of every test.
      </p>
      <h2>Reviews and remarks</h2>
      {concerns.length === 0 ? <p>Nothing so far.</p> : null}
      <ul aria-label="Reviews and remarks">
        {concerns.map(({ key, what, why }, place) => (
          <li key={place}>
            <a href={`#${key}`}>
              <bdi>{labels.get(key)}</bdi>
            </a>{' '}
            <span class={`status ${what.replaceAll(' ', '-')}`}>{what}</span>
            <p>{why}</p>
          </li>
        ))}
      </ul>
      <h2>Tests that fail</h2>
      <p>{counts.size === 0 ? 'None so far.' : 'Choose a test to list the students who fail it.'}</p>
      {[...counts]
        .sort(([, a], [, b]) => b - a)
        .map(([test, count]) => (
          <button
            key={test}
            type="button"
            aria-pressed={test === chosen}
            onClick={() => onTest(test === chosen ? '' : test)}
          >
            <code>{test}</code> {counted(count, 'student')}
          </button>
        ))}
    </main>
  );
}
