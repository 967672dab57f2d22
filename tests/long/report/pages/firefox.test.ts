import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type Browser, launch, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startLabs } from '../../../cli/labs.ts';
import { buggyReference, votesTwice } from '../../../scenario/search/buggy.ts';
import { flawsOf } from '../../../ui/layout.ts';
import { addressOf, PATIENT } from '../../../ui/start-ui.ts';

const FIREFOX = process.env.FIREFOX_PATH ?? '/usr/bin/firefox-esr';
const ARGS = ['ui', '2A/two-candidates', '--course', '2022', '--seeds', '1', '--no-open'];
const OF_RUN = `document.querySelector('iframe.drawn')?.contentDocument`;

// Playwright needs a patched Firefox, or a part of WebDriver BiDi that Firefox ESR lacks.
describe.skipIf(!existsSync(FIREFOX))('a student with Firefox', () => {
  const folder = buggyReference(votesTwice);
  const errors: string[] = [];
  let browser: Browser;
  let page: Page;
  let server: ChildProcess | undefined;
  const serve = (cwd: string, ...options: string[]) => {
    server = startLabs([...ARGS, ...options], { cwd });
    return addressOf(server);
  };
  const stop = () => server?.kill('SIGINT') && once(server, 'close');
  beforeAll(async () => {
    const { timeout } = PATIENT;
    browser = await launch({ browser: 'firefox', executablePath: FIREFOX, timeout, protocolTimeout: timeout });
    page = await browser.newPage();
    page.setDefaultTimeout(timeout);
    page.on('pageerror', (error) => errors.push(String(error)));
    await page.setViewport({ width: 1280, height: 800 });
    await page.goto(await serve(folder));
  });
  afterAll(() => Promise.all([stop(), browser?.close()]));

  const textOf = (document: string) => expect.poll(() => page.evaluate(`${document}?.body.innerText ?? ''`), PATIENT);
  const expectNoFlaws = () => expect.poll(() => flawsOf(page), { interval: 300 }).toEqual([]);

  test('opens the failure, and adds a print, with the keys alone', async () => {
    await textOf('document').toMatch(/Up to date.*See where it goes wrong/s);
    await page.keyboard.press('n');
    await textOf(OF_RUN).toContain('Your code');
    await expectNoFlaws();
    await page.keyboard.type('p\n6 * 7\n');
    await textOf(OF_RUN).toContain('6 * 7 = 42');
    expect(errors).toEqual([]);
  });

  test('sees in a narrow window that the server has stopped, and the tab recovers after another folder had its port', async () => {
    const { port } = new URL(page.url());
    await page.setViewport({ width: 700, height: 800 });
    await stop();
    await textOf('document').toMatch(/^labs ui has stopped/);
    await expectNoFlaws();
    const refusal = page.waitForResponse((answer) => answer.status() === 403);
    await Promise.all([refusal, serve(buggyReference(), '--port', port)]);
    await stop();
    await textOf('document').toMatch(/^labs ui has stopped/);
    await serve(folder, '--port', port);
    await textOf('document').not.toContain('labs ui has stopped');
  });
});
