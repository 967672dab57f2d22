import type { Change, Problem, Status } from '../../student-data.ts';
import { WithCode } from '../live/with-code.tsx';
import { capital, counted } from '../run/format.ts';
import type { StudentPage } from './page.ts';

/** The work that goes on, and what came of the last save. */
export function StatusLine({ page }: { page: StudentPage }) {
  const { status } = page.state;
  const { change, done, total, searched } = status;
  return (
    <div class="doing">
      <p>
        {/* A screen reader tells every change of a status, so the count stands outside. */}
        <span role="status">{describeWork(status)}</span>
        {done < total ? ` · ${done} of ${total} runs` : ''}
      </p>
      {searched === 0 ? null : <p class="change">Search: {counted(searched, 'more run')} since the last change</p>}
      {change === undefined ? null : (
        <p class="change" title={change.file}>
          <b class="one-line">{change.file}</b> <span>{describeChange(change, status)}</span>
        </p>
      )}
    </div>
  );
}

function describeWork({ building, done, total, problems: [problem], isPaused, seeksCauses }: Status): string {
  if (building !== undefined) return `Building ${building}`;
  if (isPaused) return 'Paused';
  if (done < total) return 'Running';
  if (seeksCauses) return 'Looking for the causes';
  return problem === undefined ? `Up to date: ${counted(total, 'run')}` : 'Waiting for you to fix an error';
}

function describeChange({ hasEffect, restored }: Change, { building, problems }: Status): string {
  if (restored > 0) return `${counted(restored, 'verdict')} cached`;
  return hasEffect || building !== undefined || problems.length > 0 ? 'saved' : 'affects no run';
}

/** Labs that do not build, with links to the lines. */
export function Problems({ problems }: { problems: readonly Problem[] }) {
  return problems.map(({ message, details, hint }, place) => (
    <section key={place} class="problem" role="alert">
      <h2>{capital(message)}</h2>
      <Linked pieces={details} />
      {hint === '' ? null : (
        <p class="hint">
          <WithCode text={capital(hint)} />
        </p>
      )}
    </section>
  ));
}

export function Linked({ pieces }: { pieces: Problem['details'] }) {
  return (
    <pre>
      {pieces.map(({ text, link }, place) =>
        link === undefined ? (
          text
        ) : (
          <a key={place} href={link} title="Open in the editor">
            {text}
          </a>
        ),
      )}
    </pre>
  );
}
