import chalk from 'chalk';
import { LabsError } from '../../../base/errors.ts';
import { writeOutput } from '../../../base/output-file.ts';
import { runLog } from '../../../report/log/run-log.ts';
import type { ExplainedRun as PageContent } from '../../../report/pages/render-run-page.ts';
import { answerQuestion } from '../../../round/questions/answer-questions.ts';
import { hasQuestion } from '../../../round/questions/explain-options.ts';
import type { ExplainedRun, RunNames } from '../../../round/questions/explained-run.ts';
import { logViewIn, partialNote } from '../../../round/questions/format-list.ts';
import { endBusy } from '../../spinner.ts';
import { formatLog } from '../log/format-log.ts';
import { printStory } from './print-story.ts';

/** Answers the options of `labs explain` that need the run's record. @param lines the value of `--lines`. */
export async function lookCloser(explained: ExplainedRun, names: RunNames, lines: number | undefined): Promise<void> {
  const { options, bounds } = explained.setting;
  const isWhole = options.all === true || lines !== undefined;
  const answer = hasQuestion(options) && !options.print ? await answerQuestion(explained) : undefined;
  // The record has no local variables, so `--var` may need prints, too.
  const needsPrints = hasQuestion(options) && answer === undefined;
  const printed = needsPrints ? await (await import('./answer-prints.ts')).answerPrints(explained) : undefined;
  const { explanation } = (options.verbose && !needsPrints ? await explained.full() : undefined) ?? {};
  if (explanation) {
    const { run } = explanation;
    const note = answer ? [] : partialNote(run.record);
    for (const line of [...formatLog(runLog(explanation), logViewIn(run, options)), ...note, '']) console.log(line);
  }
  if (answer) endBusy();
  if (answer && options.json) process.stdout.write(`${answer.join('\n')}\n`);
  else if (answer) console.log(answer.join('\n'));
  const hasStory = !hasQuestion(options) && bounds.limitMs === undefined;
  const story = hasStory ? await explained.story({ isWhole, lines }) : undefined;
  const foot = story ? printStory(story, explained, names, isWhole) : [];
  await writePage(explained, names, { shown: story?.code, ...printed });
  for (const line of foot) console.log(line);
  if (options.html !== undefined)
    console.log(`\nThe whole run is in ${chalk.bold(options.html)}: open it in a browser.`);
}

async function writePage(explained: ExplainedRun, names: RunNames, found: Partial<PageContent>): Promise<void> {
  const { plannedRun, run, failure } = explained.subject;
  const { options, workspace, explainer } = explained.setting;
  if (options.html === undefined) return;
  const { record } = (await explained.recorded()).observations;
  if (record === undefined)
    throw new LabsError('nothing-to-show', `--html has no events to draw: ${failure?.message ?? run.status}`, {
      hint: 'the run could not be recorded; leave out --html to see what is known',
    });
  const { submission } = explainer.options;
  const { title, entry } = plannedRun.test;
  const code = { submission, map: submission.sourceMap(entry.name) };
  const page = { hints: workspace.config.hints, ...names, title, failure, record, ...code, ...found };
  const { renderRunPage } = await import('../../../report/pages/render-run-page.ts');
  writeOutput(options.html, renderRunPage(page));
}
