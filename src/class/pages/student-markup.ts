import { shownLine } from '../../base/shown-text.ts';
import { shortMark } from '../../report/mark.ts';
import { html, type Markup } from '../../report/pages/markup.ts';
import { markOfGrade } from '../grades/bonus.ts';
import type { ClassDocument, SubmissionGrade } from '../grades/class-document.ts';
import { scoreNotes, shownStudent } from '../grades/shown-student.ts';

/** Makes a student's name a link to their page, with their group beside it. */
export type Link = (id: string) => Markup;

export function linkTo({ submissions }: ClassDocument, hrefs: ReadonlyMap<string, string>): Link {
  const students = new Map(submissions.map((grade) => [grade.id, shownStudent(grade)]));
  return (id) => {
    const { label = shownLine(id), group } = students.get(id) ?? {};
    const name = html`<bdi>${label}</bdi>`;
    return html`${hrefs.has(id) ? html`<a href="${hrefs.get(id)}">${name}</a>` : name}${groupMarkup(group)}`;
  };
}

export function groupMarkup(group: string | undefined): Markup | undefined {
  return group ? html` <small class="group">group <bdi>${shownLine(group)}</bdi></small>` : undefined;
}

/** A score with its notes, for the tables of the class's page. */
export function notedScore(grade: SubmissionGrade): Markup {
  const mark = markOfGrade(grade);
  const notes = scoreNotes(grade).map(
    ({ label, lines }) => html` <small class="noted" title="${lines.join('\n')}">${label}</small>`,
  );
  return html`<span class="points">${mark === undefined ? 'no score' : shortMark(mark)}</span>${notes}`;
}
