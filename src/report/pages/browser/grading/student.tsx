import { useState } from 'preact/hooks';
import type { GradingActions, GradingState, StudentView } from '../../grading-data.ts';
import { RunFrame } from '../live/run-frame.tsx';
import type { Server } from '../live/server.ts';
import type { Keys } from '../live/use-keys.ts';
import { WithCode } from '../live/with-code.tsx';
import { capital } from '../run/format.ts';
import { unconfirmedText } from './overview.tsx';

export type GradingServer = Server<GradingState, GradingActions>;

const WITHOUT_FAILURE: Readonly<Record<StudentView['status'], string>> = {
  graded: 'There is no failed run to show.',
  incomplete: 'There is no failed run to show.',
  waiting: 'No run has failed so far.',
  unfinished: 'No run had failed when grading stopped.',
  'not handed in': 'No submission was found.',
  excused: 'There is nothing to grade.',
};

interface Props {
  server: GradingServer;
  student: StudentView;
  /** The test to begin with, if the student fails it. */
  test: string;
  keys: Keys & { Escape(): void };
}

/** One student's failed tests, with the run of one of them. */
export function Student({ server, student, test, keys }: Props) {
  const { key, label, group, status, problem, failures } = student;
  const notes = [problem ?? [], ...student.notes.map(({ lines }) => lines)].flat();
  const [chosen, choose] = useState(test);
  const failure = failures.find((each) => each.test === chosen) ?? failures[0];
  const { answer, error } = server.useAnswer('run', failure && { key, test: failure.test }, JSON.stringify(failure));
  return (
    <main class="student">
      <div class="bar">
        <button type="button" aria-label="Back to the class" title="Back to the class (esc)" onClick={keys.Escape}>
          ←
        </button>
        <h2>
          <bdi>{label}</bdi> {group && <bdi class="faint">group {group}</bdi>}
        </h2>
        <a href={`submissions/${key}`} hidden={status === 'waiting'} target="_blank" rel="noopener">
          The student’s report
        </a>
      </div>
      {notes.length > 0 && <pre class="warning">{notes.join('\n')}</pre>}
      {failure === undefined ? null : (
        <nav aria-label="Failed tests">
          {failures.map((each) => (
            <button
              key={each.test}
              type="button"
              title={each.message}
              aria-pressed={each === failure}
              onClick={() => choose(each.test)}
            >
              <code>{each.test}</code> {each.seed}
              {unconfirmedText([each])}
            </button>
          ))}
        </nav>
      )}
      {answer?.isAsGraded === false ? (
        <p class="warning">
          This run is not the one that was graded: labs, Go or the stored code may have changed since. The graded run
          said: {failure?.message}
        </p>
      ) : null}
      {answer?.note === undefined ? null : (
        <p class="warning">
          <WithCode text={capital(answer.note)} />
        </p>
      )}
      {answer === undefined ? (
        <div class="message" role="status">
          {failure === undefined ? null : <h2>{capital(failure.message)}</h2>}
          <p>
            {failure === undefined ? (
              WITHOUT_FAILURE[status]
            ) : (
              <WithCode text={capital(error ?? 'Repeating the run in the sandbox …')} />
            )}
          </p>
        </div>
      ) : (
        <RunFrame
          path={answer.page}
          answer={answer}
          title="The failed run"
          keys={keys}
          head="failure"
          onDrawn={(run) => document.activeElement?.matches('input') || run.window.focus()}
        />
      )}
    </main>
  );
}
