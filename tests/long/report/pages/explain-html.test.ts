import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ExplainedRun, renderRunPage } from '../../../../src/report/pages/render-run-page.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { type CliRun, folderWith } from '../../../cli/labs.ts';
import { dataIn } from '../../../own-code/page-data.ts';
import { buggyReference, votesTwice } from '../../../scenario/search/buggy.ts';
import { expectMistakeInView } from '../../../ui/layout.ts';

const TOKEN = '2A/many-elections@1';
const MESSAGE = 'server 6 voted for two candidates in term 2';

const folder = folderWith({});
const file = join(folder, 'failure.html');
let run: CliRun;

beforeAll(async () => {
  run = await labs(['explain', TOKEN, '--submission', buggyReference(votesTwice), '--html', file]);
});

describe('labs explain --html', () => {
  it('writes one file that says what failed also without its script', () => {
    expect(run.exitCode, run.stderr).toBe(1);
    const page = readFileSync(file, 'utf8');
    expect(page).toContain(`<h1>${MESSAGE}</h1>`);
    // Most of it is the script. That is given the diagnosis, and must not bundle the search for it.
    expect(page.length).toBeLessThan(200_000);
  });

  it('shows the evidence of the checker if the diagnosis fails', () => {
    const { token, title, failure, record } = dataIn(readFileSync(file, 'utf8'));
    const unreadable = { ...failure, stack: '', holds: [null] };
    const explained = {
      token,
      title,
      failure: unreadable,
      record: { ...record, code: undefined },
      submission: { folder },
    };
    const { diagnosis } = dataIn(renderRunPage(explained as unknown as ExplainedRun));
    expect(diagnosis?.keyEvents.map(({ role }) => role)).toContain('mistake');
    expect(diagnosis?.keyEvents).toEqual(
      failure?.evidence.map(({ clause, ...each }) => ({ ...each, text: clause, certainty: 'seen' })),
    );
  });

  it('says where it cannot write', async () => {
    const args = ['explain', TOKEN, '--submission', buggyReference(votesTwice)];
    const { exitCode, stderr } = await labs([...args, '--html', join(folder, 'none', 'x.html')]);
    expect(stderr).toContain('none/x.html: ENOENT');
    expect(exitCode).toBe(2);
  });
});

describe.skipIf(!hasChromium('the page of a run'))('the page of a run', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser.close());

  async function open(width = 1440): Promise<Page> {
    const page = await browser.newPage({ viewport: { width, height: 900 } });
    await page.goto(pathToFileURL(file).href);
    await page.locator('.row').first().waitFor();
    return page;
  }

  const selected = (page: Page) => page.locator('[aria-current="true"] .what').innerText();

  it('opens at the decisive event, and loads nothing', async () => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    const noticed: string[] = [];
    page.on('console', (message) => noticed.push(message.text()));
    page.on('pageerror', (error) => noticed.push(error.message));
    page.on('request', (request) => noticed.push(request.url().slice(0, 8)));
    await page.goto(pathToFileURL(file).href);
    await page.locator('.row').first().waitFor();
    expect(noticed).toEqual(['file:///']);
    expect(await selected(page)).toBe('server 6 also votes for candidate 4 in term 2');
    expect(await page.locator('.key-events li').allInnerTexts()).toMatchInlineSnapshot(`
      [
        "A
      843.3 ms
      Server 6 votes for candidate 3 in term 2
      currentTerm 1 → 2
      votedFor 2 → 3",
        "B
      940.6 ms
      +97 ms
      the mistake
      Server 6 also votes for candidate 4 in term 2
      votedFor 3 → 4",
      ]
    `);
    expect(await page.locator('.answer').innerText()).toContain('raft/request-vote.ts');
    await expectMistakeInView(page);
    await page.locator('.excerpts button').dispatchEvent('click');
    await expect
      .poll(() => page.locator('.excerpts').textContent())
      .toMatch(/\(a guess\)\n.*return candidateId >= 0;\n[^\n]*─ 4/s);
  });

  it('draws a run that passed, and opens at its first election', async () => {
    const good = join(folder, 'good.html');
    const { exitCode, stdout } = await labs(['explain', 'raft/election/initial-election@1', '--html', good]);
    expect(stdout).toMatch(/starts an election.*votes for.*becomes leader.*passes.*The whole run is in/s);
    expect(exitCode).toBe(0);
    const page = await browser.newPage();
    await page.goto(pathToFileURL(good).href);
    expect(await selected(page)).toMatch(/starts an election for term 1$/);
    expect(await page.locator('.lead').innerText()).toMatch(/^passed 1 leader elected/);
  });

  it('fits on a phone, where the panel comes when an event is chosen', async () => {
    const page = await open(390);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    expect(await page.locator('.panel').isVisible()).toBe(false);
    await page.locator('.key-events button').first().click();
    expect(await page.locator('.panel .inside').isVisible()).toBe(true);
    await page.keyboard.press('Escape');
    expect(await page.locator('.panel .inside').isVisible()).toBe(false);
  });
});
