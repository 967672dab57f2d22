import chalk from 'chalk';
import { timeText } from '../../compare/figures.ts';
import type { Row } from '../../lectures/scene/scene.ts';
import type { ShortScene } from '../../lectures/scene/side-by-side.ts';

/** The run of a question for a terminal: the steps and the final states that its slide draws. */
export function sceneLines({ rows, lanes, leftOut }: ShortScene, isRuleOff: boolean): string[] {
  const states = lanes.filter(({ state }) => state.length > 0);
  const width = Math.max(0, ...[...rows.map(partiesOf), ...states.map(({ name }) => name)].map(({ length }) => length));
  const line = (mark: string, time: string, who: string, text: string) =>
    `${mark} ${chalk.dim(time.padStart(8))}  ${who.padEnd(width)}  ${text}`;
  const remarks = [
    ...(leftOut > 0 ? [`${rows.length} of ${rows.length + leftOut} steps`] : []),
    ...(rows.some(({ differs }) => differs) ? ['* only in this run'] : []),
  ];
  return [
    `The run ${isRuleOff ? 'without' : 'with'} the rule${remarks.length === 0 ? '' : ` (${remarks.join('; ')})`}:`,
    ...rows.map((row) =>
      line(row.differs ? chalk.yellow('*') : ' ', timeText(Number(row.atMs.toFixed(3))), partiesOf(row), wordsOf(row)),
    ),
    ...states.map(({ name, state, isDown }, place) =>
      line(' ', place === 0 ? 'finally' : '', name, `${state.join(', ')}${isDown ? ' (crashed)' : ''}`),
    ),
  ];
}

function partiesOf({ lane = '', to }: Row): string {
  return to === undefined ? lane : `${lane} → ${to}`;
}

function wordsOf({ text, fate, change }: Row): string {
  const effect = change === undefined || text.endsWith(change) ? '' : ` ⇒ ${change}`;
  return `${text}${fate === undefined ? '' : ` (${fate})`}${effect}`;
}
