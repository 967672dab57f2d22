import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, type HTTPRequest, launch, type Page } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { writePages } from '../../../../src/class/pages/write-pages.ts';
import { CHROMIUM } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, startLabs } from '../../../cli/labs.ts';
import { buggyReference, votesTwice } from '../../../scenario/search/buggy.ts';
import { flawsOf } from '../../../ui/layout.ts';
import { addressOf, PATIENT } from '../../../ui/start-ui.ts';
import { randomClass } from '../../../unit/report/pages/random-class.ts';

// Playwright needs a patched Firefox, or a part of WebDriver BiDi that Firefox ESR lacks. Puppeteer drives both browsers.
const BROWSERS = [
  { name: 'Chromium', browser: 'chrome', executablePath: CHROMIUM, args: ['--no-sandbox', '--disable-gpu'] },
  { name: 'Firefox', browser: 'firefox', executablePath: process.env.FIREFOX_PATH ?? '/usr/bin/firefox-esr' },
] as const;
const UI = ['ui', '2A/two-candidates', '--course', '2022', '--seeds', '1', '--editor', 'zed', '--no-open'];
const OF_RUN = `document.querySelector('iframe.drawn')?.contentDocument`;
/** A browser opens at most six connections to a server. */
const TABS = 7;

const files = folderWith({});

beforeAll(async () => {
  const explain = ['explain', '2A/many-elections@1', '--submission', buggyReference(votesTwice)];
  expect((await labs([...explain, '--html', join(files, 'run.html')])).exitCode).toBe(1);
  writePages(classPages(randomClass({ seed: 5, submissions: 12, parts: ['2A', '2B'] })), join(files, 'report'));
});

for (const { name, ...options } of BROWSERS) {
  describe.skipIf(!existsSync(options.executablePath))(`in ${name}`, () => {
    const errors: string[] = [];
    let browser: Browser;
    let page: Page;
    beforeAll(async () => {
      browser = await launch({ ...options, timeout: PATIENT.timeout, protocolTimeout: PATIENT.timeout });
      await openTab('about:blank');
    });
    // Firefox counts a stream that the server has ended or refused as an error of the page.
    afterEach(() => expect(errors.splice(0).filter((text) => !/connection to .*\/events/.test(text))).toEqual([]));
    afterAll(() => browser?.close());

    async function openTab(url: string): Promise<void> {
      page = await browser.newPage();
      page.setDefaultTimeout(PATIENT.timeout);
      page.on('pageerror', (error) => errors.push(String(error)));
      await page.setViewport({ width: 1280, height: 800 });
      await page.goto(url);
    }
    const read = (selector: string, document = 'document') =>
      page.evaluate(`${document}?.querySelector('${selector}')?.innerText ?? ''`);
    const textOf = (selector: string, document?: string) => expect.poll(() => read(selector, document), PATIENT);
    const expectNoFlaws = () => expect.poll(() => flawsOf(page), { interval: 300 }).toEqual([]);

    test('the page of a run can be used with the keyboard alone', async () => {
      const selected = () => textOf('[aria-current="true"] .what');
      await page.goto(pathToFileURL(join(files, 'run.html')).href);
      await selected().toBe('server 6 also votes for candidate 4 in term 2');
      await expectNoFlaws();
      for (const [key, row] of [
        ['ArrowUp', 'server 4 starts an election for term 2'],
        ['F', 'reconnect server 2, server 5, server 4'],
        ['L', 'server 3 becomes leader of term 2'],
        ['1', 'server 6 votes for candidate 3 in term 2'],
        ['ArrowLeft', 'server 3 starts an election for term 2'],
        ['e', 'server 6 also votes for candidate 4 in term 2'],
      ] as const) {
        await page.keyboard.press(key);
        await selected().toBe(row);
      }
      await page.keyboard.type('/becomes leader\n');
      await selected().toBe('server 2 becomes leader of term 1');
      expect(await page.evaluate('location.hash')).toMatch(/^#e\d+$/);
    });

    test('in the report of a class, the way back from a student’s page leads to the same map', async () => {
      await page.goto(pathToFileURL(join(files, 'report', 'index.html')).href);
      await page.type('#search', 'team-00');
      await textOf('.found').toBe('9 of 12');
      await page.select('#columns', 'hardest');
      await page.click('.map th.score button', { count: 2 });
      const [before, student] = [await read('.map'), await read('.map tbody th a')];
      await page.click('.map tbody th a');
      await textOf('h1').toContain(student.split(' ')[0]);
      // Puppeteer's own `goBack` waits for a load, which a page from Firefox's back-forward cache does not have.
      await page.evaluate('setTimeout(() => history.back())');
      await textOf('.map').toBe(before);
      await page.evaluate(`document.querySelector('.map').remove(), setTimeout(() => location.reload())`);
      await textOf('.map').toBe(before);
    });

    describe('a student with labs ui', () => {
      const folder = join(realpathSync(folderWith({})), 'mes labos été #1 实验');
      const buggy = join(folder, votesTwice.file);
      let server: ChildProcess | undefined;
      let address: string;
      const serve = (cwd: string, ...more: string[]) => {
        server = startLabs([...UI, ...more], { cwd });
        return addressOf(server);
      };
      const stop = () => server?.kill('SIGINT') && once(server, 'close');
      const restart = () => serve(folder, '--port', new URL(address).port);
      beforeAll(async () => {
        cpSync(buggyReference(votesTwice), folder, { recursive: true });
        address = await serve(folder);
        await page.goto(address);
      });
      afterAll(stop);

      /** The lines that the links to the editor open. Each link must have the scheme, and the file and line of its text. */
      async function linkedLines(document = 'document'): Promise<string[]> {
        const links = `[...${document}.querySelectorAll('a[title="Open in the editor"]')].map((a) => [a.href, a.textContent])`;
        return (await page.evaluate(links)).map(([href, text]) => {
          const [, path, numbers, line] = /^zed:\/\/file(\/[!-~]+?)(:(\d+)(?::\d+)?)$/.exec(href) ?? [];
          const file = fileURLToPath(`file://${path}`);
          expect([file.startsWith(`${folder}/`), `${file}${numbers}`.endsWith(`/${text}`)], href).toEqual([true, true]);
          return readFileSync(file, 'utf8').split('\n')[line - 1].trim();
        });
      }

      test('gets links to the lines in the editor, also after a comment has moved them', async () => {
        await textOf('body').toMatch(/Up to date.*See where it goes wrong/s);
        const [lines, places] = [await linkedLines(), await read('.cause dt')];
        expect(lines).toContainEqual(expect.stringMatching(/votedFor|voteGranted|candidateId/));
        writeFileSync(buggy, `${'// a comment\n'.repeat(7)}${readFileSync(buggy, 'utf8')}`);
        await textOf('.cause dt').toBe(places.replaceAll(/(?<=request-vote\.ts:)\d+/g, (line) => Number(line) + 7));
        expect(await linkedLines()).toEqual(lines);
      });

      test('opens the failure, sees its variables, and adds a print, with the keys alone', async () => {
        const [line] = await linkedLines();
        await page.keyboard.press('n');
        await textOf('body', OF_RUN).toContain('Your code');
        await textOf('.key-events', OF_RUN).toMatch(/votedFor 0 → 1/);
        expect(await linkedLines(OF_RUN)).toContain(line);
        await expectNoFlaws();
        await page.keyboard.type('p\n6 * 7\n');
        await textOf('body', OF_RUN).toContain('6 * 7 = 42');
      });

      test('sees a typo and a broken config beside the open run', async () => {
        const [config, text] = [join(folder, 'grading.config.json'), readFileSync(buggy, 'utf8')];
        writeFileSync(config, '{ "version": 1, "titel": "Fall" }');
        await textOf('.pane .problem').toContain('titel');
        rmSync(config);
        await textOf('.pane .problem').toBe('');
        writeFileSync(buggy, `const = 1;\n${text}`);
        await textOf('.pane .problem').toContain('const = 1;');
        expect(await linkedLines()).toEqual(['const = 1;']);
        writeFileSync(buggy, text);
        await textOf('.pane .problem').toBe('');
      });

      test('sees in a narrow window that the server has stopped, and the tab recovers after another folder had its port', async () => {
        await page.setViewport({ width: 700, height: 800 });
        await stop();
        await textOf('body').toMatch(/^labs ui has stopped/);
        await expectNoFlaws();
        const refusal = page.waitForResponse((answer) => answer.status() === 403);
        await Promise.all([refusal, serve(buggyReference(), '--port', new URL(address).port)]);
        await stop();
        await textOf('body').toMatch(/^labs ui has stopped/);
        await restart();
        await textOf('body').not.toContain('labs ui has stopped');
      });

      test('gets a run whose page did not load before a restart', async () => {
        const lost = Promise.withResolvers<void>();
        const loseRun = (request: HTTPRequest) =>
          request.url().includes('/run/') ? request.abort().then(lost.resolve) : request.continue();
        await page.setRequestInterception(true);
        page.on('request', loseRun);
        await page.evaluate(`location.hash = '#2A/two-candidates@2'`);
        await lost.promise;
        await page.off('request', loseRun).setRequestInterception(false);
        await stop();
        await restart();
        await expect
          .poll(() => page.evaluate(`${OF_RUN}?.querySelector('.test b')?.textContent`), PATIENT)
          .toContain('two-candidates@2');
      });

      test('opens a run in the last of many tabs, and after the first tab was closed', async () => {
        const first = page;
        for (let tab = 1; tab < TABS; tab++) await openTab(address);
        await textOf('body').toContain('See where it goes wrong');
        await page.keyboard.press('n');
        await textOf('body', OF_RUN).toContain('Your code');
        await first.close();
        writeFileSync(buggy, readFileSync(buggy, 'utf8').replace(votesTwice.to, votesTwice.from));
        await textOf('.tools').toContain('None failing');
      });
    });
  });
}
