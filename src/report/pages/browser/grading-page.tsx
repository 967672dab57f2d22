import { render } from 'preact';
import { useState } from 'preact/hooks';
import { showNumber } from '../../../base/show-number.ts';
import type { StudentView } from '../grading-data.ts';
import { findsStudent } from './finds-student.ts';
import { Overview, unconfirmedText } from './grading/overview.tsx';
import { type GradingServer, Student } from './grading/student.tsx';
import { address, goTo } from './live/address.ts';
import { Server } from './live/server.ts';
import { useKeys } from './live/use-keys.ts';
import { counted } from './run/format.ts';

render(<App server={new Server()} />, document.getElementById('page') as HTMLElement);

/** The students at the left. At the right is what needs a look, or the student whom the address names. */
function App({ server }: { server: GradingServer }) {
  const [filter, setFilter] = useState('');
  const [isByScore, setByScore] = useState(false);
  const state = server.state.value;
  const students = state?.overview?.students.flatMap((key) => state[`student ${key}`] ?? []) ?? [];
  const listed = students.filter(
    (student) =>
      findsStudent(filter, student) ||
      student.status === filter ||
      student.failures.some(({ test }) => test === filter),
  );
  if (isByScore) listed.sort((a, b) => (a.score ?? -1) - (b.score ?? -1));
  const open = students.find(({ key }) => key === address.value);
  const move = (by: number) =>
    goTo(listed[listed.findIndex(({ key }) => key === address.value) + by]?.key ?? address.value);
  const keys = { n: () => move(1), N: () => move(-1), Escape: () => goTo('') };
  useKeys({ ...keys, '/': () => document.querySelector('input')?.focus() });
  if (!state?.overview) return <p class="message">{state?.error}</p>;
  const { course, run, unfinished, hasStopped, isShard } = state.overview;
  return (
    <div class={`class ${open === undefined ? '' : 'is-open'}`}>
      <div class="side">
        <header>
          <h1>
            {course} <span>{run}</span>
          </h1>
          <p role="status">
            {counted(students.length, 'student')},{' '}
            {unfinished === 0 ? 'all runs are over' : `${unfinished} not graded yet`}
            {unfinished > 0 && hasStopped && !isShard && <b>: grading has stopped</b>}
          </p>
          {unfinished === 0 || hasStopped ? null : (
            <progress aria-label="Graded" max={students.length} value={students.length - unfinished} />
          )}
          {state.error === null ? null : (
            <p class="warning" role="alert">
              {state.error}
            </p>
          )}
          <div class="tools">
            <input
              type="search"
              aria-label="Filter the students"
              placeholder="Filter  /"
              value={filter}
              onInput={({ currentTarget }) => setFilter(currentTarget.value)}
            />
            <button type="button" aria-pressed={isByScore} onClick={() => setByScore(!isByScore)}>
              Lowest first
            </button>
          </div>
        </header>
        <nav aria-label="Students">
          {listed.map((student) => (
            <Line key={student.key} student={student} isOpen={student === open} />
          ))}
          {listed.length === 0 ? <p class="message">No student matches.</p> : null}
        </nav>
      </div>
      {open === undefined ? (
        <Overview overview={state.overview} students={students} test={filter} onTest={setFilter} />
      ) : (
        <Student key={open.key} server={server} student={open} test={filter} keys={keys} />
      )}
    </div>
  );
}

function Line({
  student: { key, label, group, notes, status, isAbsent, score, points, bonus = 0, failures },
  isOpen,
}: {
  student: StudentView;
  isOpen: boolean;
}) {
  const required = Math.round(((score ?? 0) - bonus) * 100) / 100;
  const remarks = [
    group !== undefined && `group ${group}`,
    isAbsent && score !== null && 'not handed in',
    failures.length > 0 && `${failures.length} failed${unconfirmedText(failures)}`,
    ...notes.map((note) => note.label),
  ].filter((remark) => remark && remark !== status);
  return (
    <a href={`#${key}`} aria-current={isOpen}>
      <span class="who">
        <bdi class="one-line">{label}</bdi>
        {remarks.length === 0 ? null : <small>{remarks.join(', ')}</small>}
      </span>
      {score === null ? (
        <span class={`status ${status.replaceAll(' ', '-')}`}>{status}</span>
      ) : (
        <span class={`mark ${required >= points ? 'passed' : score > 0 ? 'partly' : 'failed'}`}>
          {showNumber(required, 2)} / {showNumber(points, 2)}
          {bonus > 0 && ` + ${showNumber(bonus, 2)} bonus`}
        </span>
      )}
    </a>
  );
}
