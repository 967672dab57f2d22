// The process behind `labs-6824/vitest`. It takes the options of `labs test`, and makes the same plan.
import { once } from 'node:events';
import { LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { makePlan } from '../../plan/make-plan.ts';
import type { TestOptions } from '../../plan/options.ts';
import { endWithInput } from '../end-with-input.ts';
import { printError, printUncaughtErrors } from '../print-error.ts';
import { testCommand } from '../run-tests/test-command.ts';
import { listedParts } from './listed-parts.ts';
import type { Answers } from './messages.ts';

function send(answers: Answers): Promise<unknown> {
  return new Promise((resolve) => process.send?.(answers, resolve));
}

async function serve(names: string[], options: TestOptions): Promise<void> {
  const plan = makePlan('test', names, options);
  printNotes('note', plan.notes);
  const request = once(process, 'message');
  await send({ parts: listedParts(plan) });
  const [{ notBegunAmong, runChosen }, [ids]] = await Promise.all([import('./run-chosen.ts'), request]);
  await send({ notBegun: notBegunAmong(plan, ids) });
  await send({ outcomes: await runChosen(plan, ids) });
}

printUncaughtErrors();
endWithInput();
try {
  await testCommand().action(serve).parseAsync();
} catch (error) {
  process.exitCode = printError(error);
  const places = error instanceof LabsError ? error.places : [];
  await send({ errorFrames: places.map(({ file, line, column }) => ({ method: '', file, line, column })) });
}
