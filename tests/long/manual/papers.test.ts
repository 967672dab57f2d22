import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { countText } from '../../../src/lectures/compare/figures.ts';
import { PAPER_CLAIMS } from '../../../src/lectures/compare/papers/registry.ts';
import { expectedText, type TriedClaim } from '../../../src/lectures/compare/papers/try-claim.ts';
import { labs } from '../../cli/in-process.ts';

const PAGE = packagePath('reference', 'systems', 'README.md');
const HEAD = '| lecture | figure | source | expected | ours | verdict |\n| ---: | --- | --- | --- | ---: | --- |\n';

function rowOf(claim: TriedClaim): string {
  const { lecture, what, source, ours, agrees, why } = claim;
  return `| ${lecture} | ${what} | ${source} | ${expectedText(claim)} | ${countText(ours)} | ${agrees ? 'agrees' : `differs. ${why}`} |\n`;
}

/** Tries the claims about some systems. A figure must differ exactly if a reason for that is known. */
async function tried(...systems: string[]): Promise<TriedClaim[]> {
  const { stdout, exitCode } = await labs(['compare', ...systems, '--papers', '--reporter', 'json']);
  const { papers } = JSON.parse(stdout) as { papers: TriedClaim[] };
  const known = PAPER_CLAIMS.filter(({ differs }) => differs).map(({ what }) => what);
  expect.soft(papers.filter(({ what, agrees }) => agrees === known.includes(what))).toEqual([]);
  expect.soft(exitCode).toBe(0);
  return papers;
}

test('the figures of FaRM are those in the table of the papers', async () => {
  const rows = (await tried('farm')).map(rowOf);
  expect(rows).toHaveLength(5);
  expect(readFileSync(PAGE, 'utf8')).toContain(rows.join(''));
});

test('the table of the papers is up to date; `npm run manual` writes it', async () => {
  const papers = await tried();
  expect(papers).toHaveLength(PAPER_CLAIMS.length);
  const [before, rest = ''] = readFileSync(PAGE, 'utf8').split(HEAD);
  await expect(before + HEAD + papers.map(rowOf).join('') + rest.replace(/^(\|.*\n)*/, '')).toMatchFileSnapshot(PAGE);
});
