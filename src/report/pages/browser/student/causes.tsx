import type { CauseView } from '../../student-data.ts';
import { capital } from '../run/format.ts';
import { QuotedCode } from '../run/source-line.tsx';
import type { StudentPage } from './page.ts';

/** The error to fix first, in full. */
export function FirstCause({ page, cause }: { page: StudentPage; cause: CauseView }) {
  const test = page.test(cause.plannedRun.test);
  const isOld = test?.failure?.isOld;
  return (
    <section class={`next ${isOld ? 'old' : ''}`} aria-label="Look at this next">
      <p>
        Next: <code>{test?.name ?? cause.plannedRun.test}</code>
      </p>
      <h2>{capital(cause.sentence)}</h2>
      <Details cause={cause} />
      <button type="button" class="primary" onClick={() => page.open(cause.plannedRun)}>
        See where it goes wrong <kbd>n</kbd>
      </button>
    </section>
  );
}

/** Further causes, each folded into a line. */
export function Causes({ page, causes }: { page: StudentPage; causes: readonly CauseView[] }) {
  if (causes.length === 0) return null;
  return (
    <section class="causes" aria-label="Further errors and warnings">
      {causes.map((cause) => (
        <details key={`${cause.plannedRun.test} ${cause.sentence} ${cause.lines[0]?.place}`}>
          <summary>
            <b class={`is-${cause.label}`}>{cause.label}</b> {capital(cause.sentence)}{' '}
            <small>{[cause.place, cause.reach ?? 'costs no points'].filter(Boolean).join(' · ')}</small>
          </summary>
          <Details cause={cause} />
          <button type="button" onClick={() => page.open(cause.plannedRun)}>
            Open its run
          </button>
        </details>
      ))}
    </section>
  );
}

function Details({ cause: { code, lines, rows } }: { cause: CauseView }) {
  return (
    <dl class="cause">
      {code === '' ? null : (
        <div>
          <dt>
            {lines.map(({ place, link }) => (
              <a key={link} href={link} title="Open in the editor">
                {place}
              </a>
            ))}
          </dt>
          <dd>
            <QuotedCode text={code} />
          </dd>
        </div>
      )}
      {rows.map(([name, text]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}
