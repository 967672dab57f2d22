import type { FindingView } from '../../student-data.ts';
import { capital, counted } from '../run/format.ts';

/** Advice, notes and data races: they cost no points, so they stand folded below the failures. */
export function Findings({ findings }: { findings: readonly FindingView[] }) {
  if (findings.length === 0) return null;
  return (
    <section class="reason findings">
      <h2>
        Further findings<span> · they cost no points</span>
      </h2>
      {findings.map(({ key, label, excuse, message, details, hint, command, tests }) => (
        <details key={key}>
          <summary>
            <b>{label}</b> {capital(message)} <small>(in {counted(tests.length, 'test')})</small>
          </summary>
          <pre>{details}</pre>
          {hint === '' ? null : <p>{capital(hint)}.</p>}
          <p>
            {capital(excuse)}. To see how it happens: <code>{command}</code>
          </p>
        </details>
      ))}
    </section>
  );
}
