import { Command, Option } from 'commander';
import type { LectureOptions } from './run-lecture.ts';

/** `labs lecture [question]` */
export function lectureCommand(): Command {
  return new Command('lecture')
    .description('answer a lecture’s questions by running its system')
    .argument(
      '[question]',
      'a lecture (17 or cops) to list its questions, or a question (cops/photo-and-list) to answer it (default: list the lectures)',
    )
    .option('--all', 'answer all questions of the lecture that you name, or of every lecture')
    .option('--without-rule', 'switch off the rule that decides the answer, to see what the rule prevents')
    .addOption(
      new Option('--ask', 'show one question at a time, and wait for Enter before showing the answer').conflicts([
        'withoutRule',
        'html',
        'slides',
      ]),
    )
    .addOption(
      new Option('--questions', 'print the questions without their answers').conflicts([
        'ask',
        'withoutRule',
        'html',
        'slides',
      ]),
    )
    .option('--slides <file>', 'also write slides: each question, then its runs with and without the rule')
    .option('--html <file>', 'also write a page with every event of one run')
    .action(async (name: string | undefined, options: LectureOptions) => {
      const { runLecture } = await import('./run-lecture.ts');
      process.exitCode = await runLecture(name, options);
    });
}
