import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { questionsOf } from '../../../../src/lectures/questions-of.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';

/** In a browser: looks at the page while it is laid out for paper. A window of that size would let the scripts draw again. */
const watchPrint = (selector: string) => `matchMedia('print').addEventListener('change', ({ matches }) => {
  if (!matches) return;
  const { width, right } = document.body.getBoundingClientRect();
  const shown = [...document.querySelectorAll('${selector}')].filter((each) => each.checkVisibility());
  const isCut = (each) => {
    const box = each.getBoundingClientRect();
    return box.right > right + 1 || box.bottom > (each.closest('.slide, .plot, main') ?? document.body).getBoundingClientRect().bottom + 1;
  };
  window.printed = { width, texts: shown.map((each) => each.textContent), cut: shown.filter(isCut).map((each) => each.outerHTML.slice(0, 100)) };
}); 0`;

describe.skipIf(!hasChromium('printed pages'))('printed from a wide window', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  /** Prints the page that a command writes. None of the selected elements may be cut off. */
  async function print(command: string[], selector: string) {
    const file = join(folderWith({}), 'page.html');
    const { exitCode, stdout, stderr } = await labs([...command, file]);
    expect(exitCode, stderr).toBe(0);
    const page = await browser.newPage({ viewport: { width: 1920, height: 700 } });
    await page.goto(pathToFileURL(file).href);
    await page.locator(selector).first().waitFor({ state: 'attached' });
    await page.evaluate(watchPrint(selector));
    const pdf = await page.pdf({
      format: 'A4',
      preferCSSPageSize: true,
    });
    const { width, texts, cut } = await page.evaluate<{ width: number; texts: string[]; cut: string[] }>('printed');
    expect(width).toBeLessThan(1_200);
    expect(cut).toEqual([]);
    return { page, stdout, texts, sheets: pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length };
  }

  test('each slide is a sheet with its figure and the legend, and on a screen only two pictures displace the figure', async () => {
    const { page, texts, sheets } = await print(['lecture', '7', '--slides'], 'pre, .scene, footer, .legend mark');
    const figures = questionsOf('7').flatMap(({ questions }) =>
      questions.flatMap(({ figure }) => figure?.join('\n') ?? []),
    );
    expect(figures.length).toBeGreaterThan(10);
    expect(texts).toEqual(expect.arrayContaining([...figures, 'the deciding step']));
    // The contents take one sheet or two.
    expect([1, 2]).toContain((sheets ?? 0) - (await page.locator('.slide').count()));
    for (const [slide, isShown] of [
      ['.slide.plain', true],
      ['.slide:not(.plain)', false],
    ]) {
      await page.evaluate(`location.hash = document.querySelector('${slide}:has(pre)').id + ':2'`);
      await page.locator(`${slide}[data-step="2"]:visible`).waitFor();
      expect(await page.locator('pre:visible').count(), slide).toBe(Number(isShown));
    }
  });

  test('a comparison has its whole charts and table, with the figures of the terminal', async () => {
    const { page, stdout, texts } = await print(
      ['compare', 'farm', 'spanner', '--requests', '120', '--html'],
      'canvas, td',
    );
    expect(texts.length).toBeGreaterThan(10);
    const messages = await page
      .locator('tbody tr:not(.reason)')
      .evaluateAll((rows) =>
        rows.map((row) => [4, 5].map((at) => row.children[at]?.firstChild?.textContent).join(' / ')),
      );
    expect(messages).toEqual(stdout.match(/[\d.,]+ \/ [\d.,]+/g));
  });

  test('a run has all of its lanes and rows', async () => {
    const { page, texts } = await print(
      ['lecture', '10/head-answers', '--html'],
      '.lane-names button, .row svg, .overview svg',
    );
    const onScreen = await page.locator('.lane-names button, .row svg, .overview svg').count();
    expect(texts.length).toBeGreaterThanOrEqual(onScreen);
  });
});
