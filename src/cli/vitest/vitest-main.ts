// The process behind `labs-6824/vitest`. It takes the options of `labs test`, and makes the same plan.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Answers, ListedPart } from '../../api/messages.ts';
import { LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { isInSuite, testsOf } from '../../labs/courses/course.ts';
import { makePlan } from '../../round/plan/make-plan.ts';
import type { TestOptions } from '../../round/plan/options.ts';
import type { Plan } from '../../round/plan/plan.ts';
import { codeFolderOf } from '../../round/plan/workspace.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { endWithInput } from '../end-with-input.ts';
import { testCommandLine } from '../options/run-options.ts';
import { printError, printUncaughtErrors } from '../print-error.ts';

function send(answers: Answers): Promise<unknown> {
  return new Promise((done) => process.send?.(answers, done));
}

async function serve(names: string[], options: TestOptions): Promise<void> {
  const plan = makePlan('test', names, options);
  printNotes('note', plan.notes);
  const request = once(process, 'message');
  const inputs = inputsOf(plan);
  await send({ parts: listedParts(plan), inputs });
  const [{ notBegunAmong, runChosen }, [ids]] = await Promise.all([import('./run-chosen.ts'), request]);
  await send({ notBegun: notBegunAmong(plan, ids) });
  const outcomes = await runChosen(plan, ids, (built) => inputs.push(...built));
  await send({ outcomes, inputs });
}

function inputsOf({ workspace }: Plan): string[] {
  const { path, handout, scenarioFiles = [] } = workspace.config;
  const code = existsSync(workspace.submission.folder) ? codeFolderOf(workspace) : undefined;
  return [code, path, handout?.folder, ...scenarioFiles.flatMap((file) => file.inputs)].flatMap((each) =>
    each === undefined ? [] : resolve(each),
  );
}

printUncaughtErrors();
endWithInput();
try {
  await testCommandLine().action(serve).parseAsync();
} catch (error) {
  process.exitCode = printError(error);
  const places = error instanceof LabsError ? error.places : [];
  await send({ errorFrames: places.map(({ file, line, column }) => ({ method: '', file, line, column })) });
}

/** All parts of the course, also those that are not begun. */
function listedParts({ workspace: { config }, tests }: Plan): ListedPart[] {
  const planned = tests.map(({ test }) => test);
  return config.course.parts.map(({ id, name }) => {
    const offered = testsOf(config.course, id).filter((test) => isInSuite(test, config.suite));
    const all = [...offered, ...planned.filter((test) => partOf(test.id) === id)];
    return { id, name, tests: [...new Set(all.map((test) => test.id))] };
  });
}
