import type { Suspect } from '../../../failures/slice/suspect.ts';
import type { RunPageData } from '../../run-page-data.ts';
import { capital } from './format.ts';
import { Coloured, Place } from './source-line.tsx';

/** So many lines are quoted at once. The others are a click away. */
const SHOWN = 3;

/** The lines behind a failure, and the waits of a run that hangs. */
export function Findings({ data }: { data: RunPageData }) {
  const { suspects, waits } = data;
  const quote = (suspect: Suspect) => <Quote key={`${suspect.file}:${suspect.line}`} {...{ suspect, data }} />;
  return (
    <>
      {waits.length === 0 ? null : (
        <section class="findings waits" aria-labelledby="waits">
          <h2 id="waits">Still waiting at the end</h2>
          {waits.map((text, position) => (
            <p key={position}>{capital(text)}</p>
          ))}
        </section>
      )}
      {suspects.length === 0 ? null : (
        <section class="findings suspects" aria-labelledby="suspects">
          <h2 id="suspects">The lines behind it, the likeliest first</h2>
          {suspects.slice(0, SHOWN).map(quote)}
          {suspects.length <= SHOWN ? null : (
            <details>
              <summary>{suspects.length - SHOWN} more</summary>
              {suspects.slice(SHOWN).map(quote)}
            </details>
          )}
        </section>
      )}
    </>
  );
}

function Quote({ suspect, data }: { suspect: Suspect; data: RunPageData }) {
  const { file, line, text, note, values } = suspect;
  return (
    <p class="quoted">
      <code>
        <span class="faint">
          <Place {...{ file, line, data }} />
        </span>{' '}
        <Coloured text={text} /> {note && <b>→ {note}</b>}
      </code>
      {values.length > 0 && <small>{values.join(', ')}</small>}
    </p>
  );
}
