import { cpSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { folderWith, startLabs } from '../../../cli/labs.ts';
import { useOwnCache } from '../../../own-cache.ts';
import { expectSoundLayout } from '../../../ui/layout.ts';
import { type OpenUi, openUi, PATIENT } from '../../../ui/start-ui.ts';

useOwnCache();

describe.skipIf(!hasChromium('prints in labs ui'))('prints in labs ui', () => {
  const cwd = folderWith({ 'grading.config.json': '{ "version": 1, "course": "2022" }' });
  // A replay with prints must not be answered from the cache of the plain run.
  const env = { LABS_NO_CACHE: undefined, CI: undefined };
  let browser: Browser;
  let ui: OpenUi;
  beforeAll(async () => {
    cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
    changeFiles(cwd, { 'raft/request-vote.ts': ['lastLogIndex >= server', 'lastLogIndex > server'] });
    browser = await launchChromium();
    ui = await openUi(browser, startLabs(['ui', '2A/initial-election', '--seeds', '1', '--no-open'], { cwd, env }));
    await ui.page.setViewportSize({ width: 1280, height: 800 });
    await ui.page.getByRole('button', { name: 'See where it goes wrong' }).click();
  });
  afterAll(() => ui.close().finally(() => browser.close()));

  const run = () => ui.page.locator('iframe.drawn').contentFrame();
  const bar = () => ui.page.getByRole('region', { name: 'Added prints' });
  const log = () => run().getByRole('region', { name: 'Log' });
  const print = async (expressions: string) => {
    await run().locator('.code .line', { hasText: 'if (voteGranted)' }).click();
    // Letters such as n and w are keys of the page, too.
    await ui.page.keyboard.type(expressions);
    await ui.page.keyboard.press('Enter');
  };

  test('a quoted line gets the operand that decided', async () => {
    await run().locator('.excerpts button').dispatchEvent('click');
    await expect
      .poll(() => run().locator('main').textContent(), PATIENT)
      .toContain('isUpToDate(server, args) is false');
  });

  test('a click on a line puts its values into the log of the same run, as text', async () => {
    await print('voteGranted, "<b>new</b>"');
    await bar().getByText('This is the same run').waitFor();
    expect(await log().innerText()).toContain('request-vote.ts:21 voteGranted = false, "<b>new</b>" = "<b>new</b>"');
    await expectSoundLayout(ui.page);
  });

  test('a wrong expression gets a message, and a print can be removed', async () => {
    await print('f(');
    await bar().getByText("cannot print 'f('").waitFor();
    await bar().getByRole('button', { name: 'Remove the print' }).click();
    await bar().waitFor({ state: 'detached' });
  });

  test('in a narrow window, the keys alone add a print, and its lines are in view', async () => {
    await ui.page.setViewportSize({ width: 700, height: 800 });
    await run().getByRole('button', { name: 'Story' }).click();
    for (const key of ['e', 'p', 'Enter', '7', 'Enter']) await ui.page.keyboard.press(key);
    await bar().getByText('This is the same run').waitFor();
    const inView = async () => {
      const boxes = await Promise.all((await log().locator('.print').all()).map((line) => line.boundingBox()));
      return boxes.some((box) => box !== null && box.y > 0 && box.y < 700);
    };
    await expect.poll(inView, PATIENT).toBe(true);
    await ui.page.setViewportSize({ width: 1280, height: 800 });
  });

  test('after many prints, the run can still be compared with that of the earlier code', async () => {
    changeFiles(cwd, { 'raft/request-vote.ts': ['lastLogIndex > server', 'lastLogIndex - 1 > server'] });
    await ui.page.getByRole('region', { name: 'The first difference' }).waitFor();
    for (const number of ['101', '102', '103', '104']) {
      await run().getByRole('button', { name: 'Story' }).click();
      await ui.page.keyboard.press('e');
      await print(number);
      await log().getByText(`${number} = ${number}`).first().waitFor();
    }
    await ui.page.keyboard.press('c');
    await expect.poll(() => ui.page.locator('iframe.drawn').count(), PATIENT).toBe(2);
  });
});
