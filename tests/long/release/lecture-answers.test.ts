import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nameOf } from '../../../src/lectures/question.ts';
import { LECTURES } from '../../../src/lectures/registry.ts';
import { html } from '../../../src/report/pages/markup.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

const QUESTIONS = LECTURES.flatMap((lecture) =>
  lecture.questions.map((each) => [nameOf(lecture, each), each] as const),
);

test.each(QUESTIONS)(
  'the terminal, the page and the slide of %s have the same answer and figure',
  async (name, question) => {
    const folder = folderWith({});
    const page = join(folder, 'run.html');
    const slides = join(folder, 'slides.html');
    const { stdout } = await labs(['lecture', name, '--html', page, '--slides', slides]);
    const [, answer] = /^ {2}(.+)\n {2}(?:because|rule switched off:) /m.exec(stdout);
    const escaped = String(html`${answer}`);
    expect(/<p>Answer: (.*?)<\/p>/.exec(readFileSync(page, 'utf8'))[1]).toBe(escaped);
    expect(/<article.*?<h2>(.*?)<\/h2>/.exec(readFileSync(slides, 'utf8'))[1]).toBe(escaped);
    const figure = question.figure && String(html`<pre>${question.figure.join('\n')}</pre>`);
    for (const file of [page, slides]) expect(/<pre>.*?<\/pre>/s.exec(readFileSync(file, 'utf8'))?.[0]).toBe(figure);
    for (const line of question.figure ?? []) expect(stdout).toContain(line);
  },
);
