import { html, type Markup } from '../../report/pages/markup.ts';
import { renderPage } from '../../report/pages/render-page.ts';
import { type Answer, type Asked, answerOf, isAnsweredWithoutRule } from '../answer.ts';
import type { RecordedQuestion } from '../play-question.ts';
import { isRecorded } from '../recordings.ts';
import { type ShortScene, sideBySide } from '../scene/side-by-side.ts';
import { drawScene } from './draw-scene.ts';

const LEGEND = html`<span class="legend"><mark>the deciding step</mark> <span class="changed">new state</span> <span class="unusual">fault, or late or lost message</span></span>`;

/** A question with both of its runs. */
export interface Slide extends Asked {
  kept: Pick<RecordedQuestion, 'seen' | 'scene'>;
  broken: Pick<RecordedQuestion, 'seen' | 'scene'>;
}

/**
 * One file with a slide for each question. A slide shows the question alone, then the run that answers it, then the other
 * run beside it.
 *
 * @param isRevealed the page opens with both runs.
 */
export function slidesPage(title: string, slides: readonly Slide[], isRevealed: boolean): string {
  const links = slides.map(({ name, question }) => html`<li><a href="#${name}">${question.question}</a></li>`);
  const contents = html`<section id="contents"><h1>${title}</h1><ol>${links}</ol></section>`;
  const body = html`<main data-first-step="${isRevealed ? 2 : 0}">${slides.length > 1 ? contents : undefined}${slides.map(drawSlide)}</main>
<nav><a href="#contents">${title}</a>${LEGEND}<button id="back" type="button">← Back</button><button id="next" type="button">Next →</button></nav>`;
  return renderPage({ title, name: 'slides-page', body });
}

function drawSlide(slide: Slide): Markup {
  const { name, question, kept, broken } = slide;
  const [keptScene, brokenScene] = sideBySide(question, kept.scene, broken.scene) ?? [];
  const source = isRecorded(question) ? ' · a recording' : '';
  const runs = [
    drawRun(answerOf(slide, kept.seen, false), keptScene, source),
    drawRun(answerOf(slide, broken.seen, true), brokenScene, source),
  ];
  const figure = question.figure && html`<pre>${question.figure.join('\n')}</pre>`;
  return html`<section id="${name}" class="slide${keptScene === undefined ? ' plain' : ''}"><h1>${question.question}</h1>
<div class="runs" aria-live="polite">${isAnsweredWithoutRule(question) ? runs.reverse() : runs}${figure}</div></section>
`;
}

function drawRun({ seen, isRuleOff, rule, bug, args }: Answer, scene: ShortScene | undefined, source: string): Markup {
  const leftOut = scene?.leftOut ? ` · steps not drawn: ${scene.leftOut}` : '';
  const reason = html`<p><b>${isRuleOff ? 'Without' : 'With'} the rule:</b> ${bug ?? rule}</p>`;
  const picture = scene === undefined ? html`<div></div>` : drawScene(scene);
  const footer = html`<footer><code>labs lecture ${args}</code>${source}${leftOut}</footer>`;
  return html`<article class="${isRuleOff ? 'broken' : 'kept'}"><h2>${seen}</h2>${reason}${picture}${footer}</article>`;
}
