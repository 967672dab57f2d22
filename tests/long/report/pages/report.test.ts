import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { lossesOf } from '../../../../src/class/grades/adjusted-points.ts';
import { testAnchor } from '../../../../src/class/pages/anchors.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { writePages } from '../../../../src/class/pages/write-pages.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { NOTED_SPEC, notedStudent } from '../../../unit/class/grades/noted-class.ts';
import { classOf } from '../../../unit/class/grades/small-class.ts';
import { hostileWords } from '../../../unit/report/pages/hostile-words.ts';
import { randomClass } from '../../../unit/report/pages/random-class.ts';

const IS_THERE = hasChromium('reports');

describe.skipIf(!IS_THERE)('a report in a browser, opened from its files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'labs-report-'));
  const kind = randomClass({ seed: 5, submissions: 12, parts: ['2A', '2B'], seeds: 2, heldOutSeeds: 1 });
  const hostile = randomClass({ seed: 6, submissions: 12, parts: ['2A'], words: hostileWords });
  const noted = classOf(
    [
      notedStudent('104233', {
        name: 'Alexandra Johnson-Papadopoulos',
        group: 'The Split Brains',
        daysLate: 2,
        added: -1,
      }),
      notedStudent('104234', { work: 'absent', isExcused: true, group: '<img src=x onerror=alert(1)>' }),
      ...Array.from({ length: 12 }, (_, i) => notedStudent(`2000${10 + i}`, { cost: 2 + i, runsAs: 'alike' })),
    ],
    NOTED_SPEC,
  );
  let browser: Browser;
  let page: Page;
  let problems: string[] = [];
  let requests: string[] = [];

  beforeAll(async () => {
    writePages(classPages(kind), join(folder, 'kind'));
    writePages(classPages(hostile), join(folder, 'hostile'));
    writePages(classPages(noted), join(folder, 'noted'));
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1200, height: 800 } });
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('console', (message) => problems.push(message.text()));
    page.on('dialog', async (dialog) => {
      problems.push(`dialog: ${dialog.message()}`);
      await dialog.dismiss();
    });
    page.on('request', (request) => requests.push(request.url()));
  });

  beforeEach(() => {
    problems = [];
    requests = [];
  });

  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  const open = (...path: string[]) => page.goto(pathToFileURL(join(folder, ...path)).href);
  const rowIds = () => page.locator('.map tbody tr:not([hidden]) th').allTextContents();
  const foreignRequests = () => requests.filter((url) => !url.startsWith(pathToFileURL(folder).href));

  test('nothing that a submission says runs, loads or disturbs anything, on any page', async () => {
    const names = [...new Map(classPages(hostile)).keys()];
    for (const name of names) {
      await open('hostile', ...name.split('/'));
      expect(await page.evaluate('window.broken'), name).toBeUndefined();
      expect(await page.locator('img, form, iframe, base, link, svg[onload]').count(), name).toBe(0);
    }
    expect(await page.locator('h1').isVisible()).toBe(true);
    expect({ problems, foreign: foreignRequests() }).toEqual({ problems: [], foreign: [] });
    expect(requests).toHaveLength(names.length);
  });

  test('a large class is drawn as the reader scrolls, and searched as a whole', async () => {
    const large = randomClass({ seed: 7, submissions: 70, parts: ['2A'] });
    writePages(classPages(large), join(folder, 'large'));
    await open('large', 'index.html');
    expect(await rowIds()).toHaveLength(60);
    await page.locator('.map tbody tr').last().scrollIntoViewIfNeeded();
    const last = (await page.locator('.map tbody th').nth(69).textContent()) ?? '';
    await page.fill('#search', last);
    expect(await rowIds()).toContain(last);
  });

  test('were markup to slip in, the policy would stop it', async () => {
    await open('kind', 'index.html');
    await page.evaluate(
      `document.body.insertAdjacentHTML('beforeend', '<img src="https://example.org/x" onerror="window.broken = 1">')`,
    );
    await page.evaluate(
      `document.body.append(Object.assign(document.createElement('script'), { textContent: 'window.broken = 2' }))`,
    );
    await expect.poll(() => problems.length).toBeGreaterThanOrEqual(2);
    expect(problems.filter((text) => !text.includes('Content Security Policy'))).toEqual([]);
    expect(await page.evaluate('window.broken')).toBeUndefined();
  });

  test('the map has a row per submission and a cell per test, and sorts by score and by test', async () => {
    await open('kind', 'index.html');
    expect(await page.locator('.map tbody tr').count()).toBe(12);
    const tests = kind.summary.tests.length;
    expect(await page.locator('.map thead th.test').count()).toBe(tests);
    expect(await page.locator('.map tbody tr:first-child td').count()).toBe(tests + 1);
    await page.locator('.map th.score button').click();
    const scores = kind.submissions.map(({ score }) => score ?? -1).sort((a, b) => a - b);
    const shown = async () =>
      (await page.locator('.map td.score .points').allTextContents()).map((text) =>
        Number.isNaN(Number(text)) ? -1 : Number(text),
      );
    expect(await shown()).toEqual(scores);
    expect(await page.locator('.map th.score').getAttribute('aria-sort')).toBe('ascending');
    await page.locator('.map th.score button').click();
    expect(await shown()).toEqual(scores.reverse());
    const hardest = kind.summary.tests[0]?.id ?? '';
    await page.locator('#columns').selectOption('hardest');
    const head = page.locator('.map th.test').first();
    expect(await head.locator('button').getAttribute('title')).toContain(hardest);
    await head.locator('button').click();
    expect(await page.locator('.map tbody tr:first-child td').nth(1).textContent()).not.toBe('·');
    expect(problems).toEqual([]);
  });

  test('a search leaves the rows that match', async () => {
    await open('kind', 'index.html');
    await page.locator('#search').fill('TEAM-01');
    expect((await rowIds()).sort()).toEqual(['team-010 (Ken J.)', 'team-011 (Frances K.)', 'team-012 (Ada L.)']);
    expect(await page.locator('.found').textContent()).toBe('3 of 12');
    await page.locator('#search').fill('graded');
    expect(await rowIds()).toEqual([]);
  });

  test.each([1280, 360])('%i px wide, a score has its student, group and notes in view', async (width) => {
    await page.setViewportSize({ width, height: 720 });
    await open('noted', 'index.html');
    const isWhole = (cell: Element) => {
      const { left, right } = cell.getBoundingClientRect();
      return left >= 0 && right <= innerWidth && cell.scrollWidth <= cell.clientWidth;
    };
    for (const table of ['.map', '.ranking']) {
      const row = page.locator(`${table} tbody tr`, { hasText: '104233' });
      expect(await row.innerText()).toMatch(/Papadopoulos\) group The Split Brains.*adjusted: −1 late: 2 × 0.75/s);
      for (const cell of await row.locator('th, td:has(.points)').all())
        expect(await cell.evaluate(isWhole)).toBe(true);
    }
    expect(await page.locator('.map tbody tr', { hasText: '104234' }).innerText()).toMatch(
      /<img.*excused.*nothing to grade/s,
    );
    expect({ images: await page.locator('img').count(), problems }).toEqual({ images: 0, problems: [] });

    await open('kind', 'index.html');
    await page.locator('.frame').evaluate((frame) => frame.scrollTo(9_999, 0));
    expect(await page.locator('.map tbody th').first().evaluate(isWhole)).toBe(true);
    await page.setViewportSize({ width: 1200, height: 800 });
  });

  test('a long list of reviews says how long it is, and a search finds logins and notes', async () => {
    await open('noted', 'index.html');
    const reviews = page.getByRole('region', { name: 'Needs review: 12' });
    expect(await reviews.getByRole('rowheader').count()).toBe(10);
    await reviews.getByLabel('Show all 12').check();
    expect(await reviews.getByRole('rowheader').count()).toBe(12);
    for (const words of ['LOGIN-104233', 'late', 'split brains']) {
      await page.locator('#search').fill(words);
      expect(await rowIds(), words).toEqual([expect.stringContaining('104233')]);
    }
  });

  test('no page is wider than a phone, even when all of it is unfolded', async () => {
    const phone = await browser.newPage({ viewport: { width: 360, height: 700 } });
    for (const [name, document] of Object.entries({ kind, hostile, noted })) {
      for (const path of [...new Map(classPages(document)).keys()].slice(0, 4)) {
        await phone.goto(pathToFileURL(join(folder, name, path)).href);
        await phone.evaluate(`dispatchEvent(new Event('beforeprint'))`);
        expect(await phone.evaluate('document.documentElement.scrollWidth'), `${name} ${path}`).toBe(360);
      }
    }
    await phone.close();
  });

  test('arrow keys move in the map, Enter follows a cell to the test in the submission’s page', async () => {
    const failed = kind.submissions.flatMap(({ id, tests }) =>
      tests.filter(({ status }) => status === 'failed').map((test) => ({ id, test: test.id })),
    )[0];
    if (failed === undefined) throw new Error('nothing failed in the class');
    await open('kind', 'index.html');
    await page.locator('.map tbody td a').first().focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowDown');
    const place = `[document.activeElement.closest('tr').rowIndex, document.activeElement.closest('td').cellIndex]`;
    expect(await page.evaluate(place)).toEqual([3, 3]);
    expect(await page.locator('.told').textContent()).toContain('2A/');
    expect(await page.locator('.map [tabindex="0"]').count()).toBe(1);
    const anchor = `test-${failed.test.replace('/', '.')}`;
    await page.locator(`.map a[href="submissions/${failed.id}.html#${anchor}"]`).focus();
    await page.keyboard.press('Enter');
    await page.waitForURL(`**/submissions/${failed.id}.html#${anchor}`);
    const row = page.locator(`[id="${anchor}"]`);
    await expect.poll(() => row.evaluate((place) => Math.abs(place.getBoundingClientRect().top) < 790)).toBe(true);
    expect(await row.innerText()).toContain(failed.test);
    expect({ problems, foreign: foreignRequests() }).toEqual({ problems: [], foreign: [] });
  });

  test('a link to a test unfolds it, and its replay line can be copied', async () => {
    const { id, test, run } = kind.submissions
      .flatMap((grade) =>
        lossesOf(grade).flatMap(({ tests }) => tests.slice(1).map((each) => ({ ...each, id: grade.id }))),
      )
      .find(({ facts }) => facts.some(([name]) => name === 'replay'));
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(`${pathToFileURL(join(folder, 'kind', 'submissions', `${id}.html`)).href}#${testAnchor(test.id)}`);
    const details = page.locator(`[id="${testAnchor(test.id)}"]`);
    await details.locator('button.copy').first().click();
    await expect.poll(() => details.locator('button.copy').first().textContent()).toMatch(/^Copied|^Press Ctrl\+C/);
    const copied = `document.hasFocus() ? navigator.clipboard.readText() : getSelection().toString()`;
    expect(await page.evaluate(copied)).toBe(run.failure.replay);
  });

  test('a submission’s page says everything without JavaScript', async () => {
    const still = await browser.newPage({ javaScriptEnabled: false });
    const failed = kind.submissions.find(({ tests }) => tests.some(({ status }) => status === 'failed'));
    await still.goto(pathToFileURL(join(folder, 'kind', 'submissions', `${failed?.id}.html`)).href);
    expect(await still.locator('main').textContent()).toContain('labs replay 2');
    expect(await still.locator('.test').count()).toBe(failed?.tests.length);
    await still.close();
  });

  test('the table of tests sorts by its columns', async () => {
    await open('kind', 'index.html');
    const shares = () =>
      page
        .locator('.rates tbody tr td:nth-child(4)')
        .evaluateAll((cells) => cells.map((cell) => Number(cell.getAttribute('data-value'))));
    const rising = kind.summary.tests
      .map(({ id }) => kind.submissions.flatMap(({ tests }) => tests.filter((test) => test.id === id)))
      .map((all) => all.filter(({ status }) => status !== 'incomplete'))
      .map((decided) => decided.filter(({ status }) => status === 'passed').length / decided.length)
      .sort((a, b) => a - b);
    expect(await shares()).toEqual(rising);
    const head = page.locator('.rates th', { hasText: 'Share of submissions' });
    await head.locator('button').click();
    await head.locator('button').click();
    expect(await shares()).toEqual(rising.toReversed());
  });
});
