import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { hintsFor } from '../../../../../src/failures/explain/hint-for.ts';
import { SourceFiles } from '../../../../../src/failures/own-code/source-files.ts';
import { mayHaveExplanation } from '../../../../../src/failures/root-cause/add-causes.ts';
import { rootCauseOf } from '../../../../../src/failures/root-cause/root-cause-of.ts';
import { causesOf } from '../../../../../src/report/causes.ts';
import { makeDocument } from '../../../../../src/report/document.ts';
import { formatExplanation } from '../../../../../src/report/explanation/format-explanation.ts';
import { storyOf } from '../../../../../src/report/explanation/story-of.ts';
import { lastScreen } from '../../../../../src/report/last-screen.ts';
import { runContext } from '../../../../../src/round/plan/plan.ts';

const SETTINGS = { style: 'text', reports: { files: [] }, code: {} };
const CLOSING = {
  terminal: { columns: 80, rows: 24, labs: 'labs' },
  hasStopped: true,
  next: [{ command: 'labs explain', purpose: 'shows what led to this error' }],
};

/** The faulty lines, those of them that the screen quotes, and the screen. */
export function storedText(full, { folder, faults }: { folder: string; faults: string[] }): string {
  const screen = full ? screenOf(full) : ['no failure with statements'];
  const quoted = quotedOn(screen).map((place) => relative(folder, join(full.folder, place)));
  const shown = faults.filter((fault) => quoted.includes(fault));
  return [`fault: ${faults.join(' ')}`, `shown: ${shown.join(' ') || 'none'}`, '', ...screen, ''].join('\n');
}

/** It lacks the local variables, which would take a second build. `tests/audit` checks those. */
function screenOf(full): string[] {
  const { plannedRun, run, workspace, folder, hint } = full;
  const files = new SourceFiles(folder);
  const failure = mayHaveExplanation(full)
    ? { ...full.failure, hint: hint.text, rootCause: rootCauseOf(full.failure, files, full) }
    : { ...full.failure, rootCause: rootCauseOf(full.failure, files) };
  const shown = run.failure ? { ...run, failure, findings: undefined } : { ...run, findings: [failure] };
  const made = makeDocument([{ plannedRun, run: shown }], runContext({ settings: SETTINGS, workspace }));
  // The student works in the folder, whose path would otherwise decide where rows break.
  const document = JSON.parse(JSON.stringify(made).replaceAll(`${folder}/`, ''));
  return lastScreen(document, causesOf(document), new Chalk({ level: 0 }), CLOSING);
}

/** The screen of `labs explain`, likewise without local variables. */
export function storedExplanation(full): string {
  if (!full) return 'no failure with statements\n';
  const { failure, folder, plannedRun, run, workspace } = full;
  const story = storyOf(failure, full, { folder });
  const hinted = { ...run, failure: { ...failure, ...story.advice } };
  const hints = hintsFor({ plannedRun, run: hinted }, [], workspace.config);
  // As above, the folder's path must not decide where rows break.
  const stack = failure.stack.replaceAll(`${folder}/`, '');
  const rows = formatExplanation({ failure: { ...failure, stack }, hints }, story, { rows: 38, columns: 100 });
  return stripVTControlCharacters([...rows, ''].join('\n')).replaceAll(`${folder}/`, '');
}

function quotedOn(screen: string[]): string[] {
  let file = '';
  return screen.flatMap((row) => {
    file = /^(?: {2})?(\S+\.(?:go|ts)):\d+/.exec(row)?.[1] ?? file;
    const [, line] = /^[> ] +(\d+) │/.exec(row) ?? [];
    return line ? `${file}:${line}` : [];
  });
}
