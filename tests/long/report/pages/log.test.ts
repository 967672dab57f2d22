import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../../cli/labs.ts';
import { buggyReference, commitsOldTermsInline } from '../../../scenario/search/buggy.ts';
import { expectMistakeInView, flawsOf } from '../../../ui/layout.ts';

const HANDLER = 'export function onAppendEntries(server: Server, args: AppendEntriesArgs): AppendEntriesReply {';
const PRINTS = { file: 'raft/append-entries.ts', from: HANDLER, to: `${HANDLER} console.log('term', args.term);` };
const RUN = ['2C/figure-8-commit@1', '--submission', buggyReference(commitsOldTermsInline, PRINTS)];

const plain = (line: string) => line.replaceAll(/\s+/g, ' ').trim();
const logIn = (output: string) => (output.match(/^. *\d+\.\d ms {2}.*/gm) ?? []).map(plain);

const file = join(folderWith({}), 'run.html');
let replayed: string[];
let explained: string[];
beforeAll(async () => {
  replayed = logIn((await labs(['replay', ...RUN, '-v'])).stdout);
  explained = logIn((await labs(['explain', ...RUN, '-v', '--html', file])).stdout);
});

test('-v has prints, faults and the mistake in the order of time, with repeats folded', () => {
  for (const line of [/^! .* tester partition/, /^✗ .* applies index 2/, /server \d term \d \(\d+ times since/])
    expect(replayed).toContainEqual(expect.stringMatching(line));
  const times = replayed.map((line) => Number(/[\d.]+/.exec(line)));
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

test('labs explain begins with the same log', () => {
  expect(explained.slice(0, replayed.length)).toEqual(replayed);
});

test('a filter implies -v, says what it has not found, and no step is marked without hints', async () => {
  const { stdout } = await labs(['replay', ...RUN, '--server', '0,9', '--from', '2s', '--hints', 'off']);
  expect(logIn(stdout).length).toBeGreaterThan(2);
  for (const line of logIn(stdout)) expect(line).toMatch(/^(! )?[2-9]\d{3}\.\d ms (tester|server 0)/);
  expect(stdout).toContain('--server 9 matches no line; these have printed: server 0, server 1');
});

test('what was printed before an endless loop is kept', async () => {
  const cwd = folderWith({
    'raft.ts': raftModule(`console.log('started'); setTimeout(() => { for (;;); }, 10); return ${IDLE_RAFT};`),
    'grading.config.json': '{"version":1,"limits":{"stepCpuMs":1000}}',
  });
  const { stdout } = await labs(['replay', 'raft/election/initial-election@1', '-v'], { cwd });
  expect(logIn(stdout)).toEqual([0, 1, 2].map((server) => `0.0 ms server ${server} started`));
});

describe.skipIf(!hasChromium('the log of a run'))('the page', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.goto(pathToFileURL(file).href);
    await page.locator('.row').first().waitFor();
  });
  afterAll(() => browser.close());

  test('opens with the mistake, its place, the hint and the code, and has the history a click away', async () => {
    await expectMistakeInView(page);
    expect(await page.locator('.proved').innerText()).toMatch(/leader\.ts:\d+/);
    expect(await page.locator('.hint').innerText()).toContain('Figure 8');
    expect(await page.locator('details', { hasText: 'The code' }).first().innerText()).toMatch(/leader\.ts:\d+/);
    await page.locator('.history summary').click();
    expect(await page.locator('.history').innerText()).toMatch(/The history of index 2.*\.ts:\d+/s);
    await page.locator('.history summary').click();
  });

  test('begins a print in the lane of its server', async () => {
    await page.getByRole('button', { name: 'All', exact: true }).click();
    const row = page.locator('.row:has(.prints)').filter({ hasNotText: 'server 0' }).first();
    const [print, dot] = [await row.locator('code').boundingBox(), await row.locator('circle.event').boundingBox()];
    expect(Math.abs(print!.x - dot!.x)).toBeLessThan(10);
  });

  test('has the same log, and the same filters', async () => {
    const lines = async (selector: string) => (await page.locator(selector).allInnerTexts()).map(plain);
    await page.getByRole('button', { name: 'Log', exact: true }).click();
    expect(await lines('.entry')).toEqual(replayed);
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await flawsOf(page)).toEqual([]);
    }
    await page.getByRole('combobox', { name: 'Server' }).selectOption('server 0');
    await page.getByLabel('From ms').fill('2000');
    await page.getByRole('button', { name: 'Fold repeats' }).click();
    const prints = await lines('.entry.print');
    expect(prints.length).toBeGreaterThan(2);
    for (const line of prints) expect(line).toMatch(/^[2-9]\d{3}\.\d ms server 0 term \d$/);
  });
});
