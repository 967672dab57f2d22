import type { RecordedRun } from '../../../failures/record/recorded-run.ts';
import type { Repetition } from '../../../failures/record/repetitions.ts';

const BARS = 48;
const HEIGHT = 26;

/** Shows how often something was repeated, over the whole run. */
export function RepetitionRate({ run, repetition }: { run: RecordedRun; repetition: Repetition }) {
  const counts = Array.from({ length: BARS }, () => 0);
  for (const event of repetition.events) {
    const share = (run.step(event)?.atMs ?? 0) / Math.max(1, run.record.endMs);
    counts[Math.min(BARS - 1, Math.floor(share * BARS))]! += 1;
  }
  const most = Math.max(...counts);
  return (
    <span class="figure">
      <svg
        class="rate"
        viewBox={`0 0 ${BARS * 4} ${HEIGHT}`}
        role="img"
        aria-label={`${repetition.events.length} times`}
      >
        {counts.map((count, place) => {
          const height = 1 + (count / most) * (HEIGHT - 2);
          return <rect key={place} x={place * 4} width={3} y={HEIGHT - height} height={height} />;
        })}
      </svg>
    </span>
  );
}
