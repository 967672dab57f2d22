import type { RunPageData } from '../../run-page-data.ts';
import { capital } from './format.ts';
import { Coloured, Place } from './source-line.tsx';

/** The waits of a run that hangs, each with the statements and values that keep it from ending. */
export function Waits({ data }: { data: RunPageData }) {
  if (data.waits.length === 0) return null;
  return (
    <section class="waits" aria-labelledby="waits">
      <h2 id="waits">Still waiting at the end</h2>
      {data.waits.map(({ text, reasons }, position) => (
        <div key={position}>
          <p>{capital(text)}</p>
          {reasons.map(({ statement, values }, place) => (
            <p key={place} class="quoted">
              {statement && (
                <code>
                  <span class="faint">
                    <Place {...statement} data={data} />
                  </span>{' '}
                  <Coloured text={statement.text} /> {statement.note && <b>→ {statement.note}</b>}
                </code>
              )}
              {values.map((value) => (
                <small key={value}>{value}</small>
              ))}
            </p>
          ))}
        </div>
      ))}
    </section>
  );
}
