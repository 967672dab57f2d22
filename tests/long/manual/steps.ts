import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { packagePath } from '../../../src/base/package-path.ts';

const PATTERNS = ['README*.md', 'docs/*.md', 'reference/systems/*.md'];
/** The pages of the manual. */
export const PAGES = execFileSync('git', ['ls-files', '--cached', '--others', ...PATTERNS], {
  cwd: packagePath(),
  encoding: 'utf8',
})
  .trimEnd()
  .split('\n')
  .filter((page) => existsSync(packagePath(page)));

/** A fenced block of a page, or a comment that directs the test. README.md describes each kind. */
export interface Step {
  /** The whole text in the page. */
  source: string;
  /** The block's language, the comment's first word with its colon, or `prose`. */
  kind: string;
  options: Record<string, string | undefined>;
  body: string;
}

const STEP = /(^ *```.*?^ *```$|^<!-- (?:run|shows):.*?-->|^<!-- picture:.*?-->\n[^\n]*)/ms;

function optionsIn(text: string): Step['options'] {
  const found = [...text.matchAll(/(\w+)(?:="([^"]*)"|=(\S+))?/g)];
  return Object.fromEntries(found.map(([, name, quoted, plain]) => [name, quoted ?? plain ?? '']));
}

/** Splits a page into pieces whose sources add up to the page. The body of a picture is the path of its image. */
export function stepsOf(page: string): Step[] {
  return page.split(STEP).map((source, index) => {
    if (index % 2 === 0) return { source, kind: 'prose', options: {}, body: source };
    const [, kind, options, body] =
      /^ *```(\w*)([^\n]*)\n(.*)```$/s.exec(source) ??
      /^<!-- (picture:)(.*)-->\n!\[.*\]\((.*)\)$/s.exec(source) ??
      /^<!-- (\w+:)()\s*(.*?)\s*-->/s.exec(source);
    return { source, kind, options: optionsIn(options), body };
  });
}

/** True for a block that looks like output, although no command generates it. */
export function isHandWritten({ kind, options, body }: Step): boolean {
  if (kind === 'console') return !body.startsWith('$ ');
  if (kind !== 'prose' && /^\$ /m.test(body)) return true;
  return ['', 'text', 'txt', 'plain'].includes(kind) && !['diagram', 'syntax', 'file'].some((name) => name in options);
}
