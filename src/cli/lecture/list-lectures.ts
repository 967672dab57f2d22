import chalk from 'chalk';
import { type Lecture, nameOf, type Question } from '../../lectures/question.ts';

/** Prints one line for each lecture. */
export function listLectures(lectures: readonly Lecture[]): void {
  const width = Math.max(...lectures.map(({ subject }) => subject.length));
  for (const { number, subject, title } of lectures)
    console.log(`${chalk.bold(`${String(number).padStart(2)}  ${subject.padEnd(width)}`)}  ${title}`);
}

/** Prints questions without their answers. */
export function listQuestions(lectures: readonly Lecture[]): void {
  for (const lecture of lectures) {
    console.log(chalk.bold(`${titleOf(lecture)}\n`));
    for (const question of lecture.questions) printQuestion(nameOf(lecture, question), question);
    console.log('');
  }
}

export function printQuestion(name: string, { question, figure = [] }: Question): void {
  console.log([`${chalk.bold(name)}\n  ${question}`, ...figure].join('\n    '));
}

export function titleOf({ number, title }: Lecture): string {
  return `Lecture ${number}: ${title}`;
}
