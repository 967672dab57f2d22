import { useState } from 'preact/hooks';
import { showNumber } from '../../../../base/show-number.ts';
import type { Played, Slider } from '../../lecture-data.ts';
import { capital, ticksBetween } from '../run/format.ts';

const [WIDTH, HEIGHT] = [330, 150];
const [LEFT, RIGHT, TOP, BOTTOM] = [44, 14, 10, 36];
const SIDES = ['with the rule', 'without'] as const;
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact' });

interface Props {
  axis: Slider;
  /** The runs for each value of the slider. */
  series: readonly (Played | undefined)[];
  usual: Played;
  now: { value: number; isRuleOff: boolean };
}

/** The cost of a rule: a figure of the runs with it and without it, over the slider that was moved last. */
export function CostChart({ axis: { title, unit, values }, series, usual: [kept, broken], now }: Props) {
  const names = Object.keys(kept.costs).filter((name) => name in broken.costs);
  const isDearer = (name: string) => kept.costs[name]! > 1.2 * broken.costs[name]!;
  const [name = '', choose] = useState(names.find(isDearer) ?? names[0]);
  const lines = SIDES.map((_, side) =>
    series.flatMap((played, place) => {
      const run = played?.[side];
      const cost = run?.costs[name];
      return run === undefined || cost === undefined
        ? []
        : [{ ...run, cost, place, isNow: values[place] === now.value }];
    }),
  );
  const most = Math.max(0, ...lines.flat().map(({ cost }) => cost)) * 1.05 || 1;
  const x = (place: number) => LEFT + (place / (values.length - 1)) * (WIDTH - LEFT - RIGHT);
  const y = (cost: number) => TOP + (1 - cost / most) * (HEIGHT - TOP - BOTTOM);
  const inWords = lines.map(
    (line, side) =>
      `${SIDES[side]}: ${line.map(({ cost, place }) => `${showNumber(cost)} at ${values[place]}`).join(', ')}`,
  );
  return (
    <figure class="marks">
      <figcaption>
        What the rule costs{' '}
        <select aria-label="Figure" value={name} onChange={({ currentTarget }) => choose(currentTarget.value)}>
          {names.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      </figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={[name, title, ...inWords].join('; ')}>
        {ticksBetween(0, most, 4).map((cost) => (
          <g key={cost} class="grid">
            <line x1={LEFT} x2={WIDTH - RIGHT} y1={y(cost)} y2={y(cost)} />
            <text x={LEFT - 10} y={y(cost) + 4} text-anchor="end">
              {COMPACT.format(cost)}
            </text>
          </g>
        ))}
        {values.map((value, place) => (
          <text key={value} x={x(place)} y={HEIGHT - 19} text-anchor="middle">
            {value}
          </text>
        ))}
        <text x={(LEFT + WIDTH) / 2} y={HEIGHT - 4} text-anchor="middle">
          {capital(title) + (unit && `, ${unit}`)}
        </text>
        {lines.map((line, side) => (
          <g key={side}>
            <polyline
              class={side === 1 ? 'off' : ''}
              points={line.map(({ place, cost }) => `${x(place)},${y(cost)}`).join(' ')}
            />
            {line.map(({ place, cost, outcome, seen, isNow }) => (
              <g key={place} class={outcome} transform={`translate(${x(place)} ${y(cost)})`}>
                <title>{seen}</title>
                {outcome === 'anomaly' ? <path d="M-4-4 4 4M4-4-4 4" /> : <circle r={4} />}
                {isNow && now.isRuleOff === (side === 1) ? <circle class="ring" r={8} /> : null}
              </g>
            ))}
          </g>
        ))}
      </svg>
      <p class="legend">
        {lines.map((line, side) => (
          <span key={side}>
            <i class={side === 1 ? 'off' : ''} /> {SIDES[side]}{' '}
            <b>{line.flatMap(({ isNow, cost }) => (isNow ? showNumber(cost, cost < 1 ? 3 : 1) : []))}</b>
          </span>
        ))}
        <span>✕ it goes wrong</span>
      </p>
    </figure>
  );
}
