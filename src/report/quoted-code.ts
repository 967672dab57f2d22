import { stripVTControlCharacters } from 'node:util';
import { Chalk, type ChalkInstance } from 'chalk';
import { fitScreen, type Paragraph } from '../base/fit-screen.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { FactTable, ProvedPlace } from '../testkit/lab-test/root-cause.ts';
import { raisedAt } from '../testkit/lab-test/user-scenario.ts';
import type { FailureReport } from './document.ts';
import { type CodeParagraph, type ExcerptSetting, excerptParagraphs, LAST_START } from './excerpt-paragraphs.ts';

/** The lines beyond this order are too far from their subjects. */
const ORDER_MAX = LAST_START + 1.5;
/** Paints nothing. */
export const PLAIN: ChalkInstance = new Chalk({ level: 0 });
/** An autograder's page has about this much room beside the name of a row. */
const PLAIN_COLUMNS = 100;

/** All that a view needs to draw the passages of a failure. Every view draws them with {@link codeParagraphs}. */
export interface QuotedCode {
  excerpts: readonly Excerpt[];
  table?: FactTable | undefined;
  place?: ProvedPlace | undefined;
  /** The wrong step in words. */
  mistake?: string | undefined;
}

/** The source that every report of a failure quotes. */
export function codeIn(failure: FailureReport): QuotedCode {
  const { rootCause } = failure;
  // The output of a compiler names all its lines.
  if (failure.kind === 'build' || rootCause === undefined) return { ...rootCause, excerpts: [] };
  const { excerpts, table } = rootCause;
  if (!raisedAt(failure)) return { ...rootCause, excerpts: excerpts ?? singleLines(rootCause) };
  // The excerpts are from the submission, and the check that has failed is not.
  const checks = singleLines(rootCause);
  const below = table && { ...table, position: table.position + checks.length };
  return { ...rootCause, excerpts: [...checks, ...(excerpts ?? [])], table: below };
}

/** A cause whose source has not been read has only single lines. */
function singleLines({ lines }: NonNullable<FailureReport['rootCause']>): Excerpt[] {
  return lines.flatMap(({ file, line, text, note, certainty }) =>
    certainty === 'guess'
      ? []
      : { file, line, certainty, lines: [{ line, text, isSubject: true, ...(note && { note }) }] },
  );
}

type CodeSetting = Omit<ExcerptSetting, 'isMistakeKnown' | 'place'>;

/** The same as paragraphs. */
export function codeParagraphs(code: QuotedCode, setting: CodeSetting): CodeParagraph[] {
  return only(allParagraphs(code, setting), ({ order = 0 }) => order <= ORDER_MAX);
}

/** All the evidence, and as much of its nearest surroundings as keeps the code within so many words. */
export function briefParagraphs(code: QuotedCode, setting: CodeSetting, wordsMax: number): CodeParagraph[] {
  const all = allParagraphs(code, setting);
  const upTo = (most: number) => only(all, ({ order = 0, isSurplus }) => !isSurplus || order <= most);
  const orders = new Set(all.flatMap(({ order = 0, isSurplus }) => (isSurplus && order <= ORDER_MAX ? order : [])));
  const most = [...orders].sort((a, b) => b - a).find((order) => wordsIn(upTo(order)) <= wordsMax);
  return upTo(most ?? -1);
}

function allParagraphs({ excerpts, table, place, mistake }: QuotedCode, setting: CodeSetting): CodeParagraph[] {
  return excerptParagraphs(excerpts, { ...setting, place, isMistakeKnown: mistake !== undefined }, table);
}

export function wordsIn(paragraphs: readonly Paragraph[]): number {
  const text = stripVTControlCharacters(paragraphs.map(({ head, text }) => `${head} ${text}`).join(' '));
  return text.split(/\s+/).filter(Boolean).length;
}

/** The same as plain text, for a view whose heading may have no place. */
export function codeText(
  code: QuotedCode,
  columns: number = PLAIN_COLUMNS,
  rows: number = Number.POSITIVE_INFINITY,
): string {
  const paragraphs = codeParagraphs(code, { paint: PLAIN, columns, titlesAll: true });
  return fitScreen(paragraphs, { rows, columns }).filter(Boolean).join('\n');
}

/** A title has no order of its own, and stays with its main line. */
function only(all: readonly CodeParagraph[], isKept: (paragraph: CodeParagraph) => boolean): CodeParagraph[] {
  const stays = (paragraph: CodeParagraph): boolean =>
    paragraph.order === undefined ? all.some((each) => each.under === paragraph && stays(each)) : isKept(paragraph);
  return all.filter(stays);
}
