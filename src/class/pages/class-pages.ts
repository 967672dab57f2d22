import { withProgress } from '../../report/with-progress.ts';
import type { ClassDocument } from '../grades/class-document.ts';
import { classPage } from './class-page.ts';
import { pageNames } from './page-names.ts';
import { submissionPage } from './submission-page.ts';

/**
 * The pages of a class, each with its path, made one by one. Paths are relative to the report's folder and use `/`. `index.html`
 * is the page of the class. `submissions/….html` are the pages of the submissions, each complete in itself. The same
 * document gives the same bytes.
 */
export function* classPages(document: ClassDocument): Generator<[path: string, text: string]> {
  const names = pageNames(document.submissions.map(({ id }) => id));
  const hrefs = new Map([...names].map(([id, name]) => [id, `submissions/${name}`]));
  yield ['index.html', classPage(document, hrefs)];
  const { submissions } = document;
  for (const submission of withProgress(submissions, (done) => `making the pages: ${done} of ${submissions.length}`))
    yield [hrefs.get(submission.id) ?? '', submissionPage(submission, document)];
}
