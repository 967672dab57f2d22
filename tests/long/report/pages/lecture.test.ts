import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventsPage, playBoth } from '../../../../src/lectures/live/play.ts';
import { questionsOf } from '../../../../src/lectures/questions-of.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { startLabs } from '../../../cli/labs.ts';
import { expectSoundLayout, flawsOf } from '../../../ui/layout.ts';
import { type OpenUi, openUi, PATIENT } from '../../../ui/start-ui.ts';

describe.skipIf(!hasChromium('a lecture'))('a lecture with the keyboard alone', () => {
  const questions = questionsOf('10')[0]!.questions.slice(0, 5);
  let browser: Browser;
  let ui: OpenUi;
  beforeAll(async () => {
    browser = await launchChromium();
    ui = await openUi(browser, startLabs(['ui', '--lecture', '10', '--no-open']));
  });
  afterAll(() => ui.close().finally(() => browser.close()));

  const press = (key: string) => ui.page.keyboard.press(key);
  const expectHeading = (text: string) =>
    expect.poll(async () => (await ui.page.locator('h1').innerText()).toLowerCase(), PATIENT).toBe(text.toLowerCase());

  test('five questions are asked, guessed, played, and played with the rule switched', async () => {
    const { page } = ui;
    for (const [place, { question, answer, anomaly, whatIf }] of questions.entries()) {
      const [first, second] = whatIf ? [anomaly, answer] : [answer, anomaly];
      if (place > 0) await press('ArrowRight');
      await expectHeading(question);
      if (place === 0) await expectSoundLayout(page);
      await press('a');
      const guess = await page.getByRole('button', { pressed: true }).textContent();
      await press('Enter');
      await expectHeading(first);
      expect(await page.getByText('As you said').isVisible()).toBe(guess?.toLowerCase() === `a ${first.toLowerCase()}`);
      expect(await page.getByRole('switch').isChecked()).toBe(!whatIf);
      await press('r');
      await expectHeading(second);
    }
  });

  test('a slider plays the run again, and the chart has the costs', async () => {
    const { page } = ui;
    const cost = () => page.locator('.legend b', { hasText: /\d/ }).first().innerText();
    const before = await cost();
    for (const key of ['Tab', 'Tab', 'ArrowRight']) await press(key);
    expect(await page.getByRole('slider', { name: 'Latency' }).getAttribute('aria-valuetext')).toBe('2 ×');
    await expect.poll(cost, PATIENT).not.toBe(before);
    await page.getByRole('img', { name: /with the rule: .* at 2.*without: .* at 2/ }).waitFor();
    await expectSoundLayout(page);
  });

  test('v shows every event, and the address leads back to the question', async () => {
    await press('v');
    await ui.page.locator('iframe.drawn').waitFor();
    await press('Escape');
    await expectHeading(questions[4]!.question);
    await ui.page.reload();
    await expectHeading(questions[4]!.question);
  });

  test('a server that crashes as a partition heals is not drawn as repaired', async () => {
    const page = await browser.newPage();
    await page.setContent(await eventsPage({ name: '7/figure-8', numbers: {} }, false));
    await page.getByRole('button', { name: 'Leaders' }).click();
    const signs = page.locator('.row', { hasText: 'crash S1 · heal the partition' }).locator('.fault-mark text');
    await expect.poll(() => signs.allTextContents(), PATIENT).toEqual(['✕', '✓', '✓', '✓', '✓']);
    await page.close();
  });

  test.each([
    ['10/dirty-read', true, /^Without the rule: A replica returns/],
    ['7/figure-8', false, /^With the rule: A leader commits by counting/],
    ['19/fork', false, /^With the rule: Peers switch/],
  ])('on a small projector, the run page of %s has its premise, lanes and messages', async (name, isOff, premise) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.setContent(await eventsPage({ name, numbers: {} }, isOff));
    await page.locator('.row').first().waitFor();
    expect(await page.locator('.lead:visible').allInnerTexts()).toEqual([expect.stringMatching(premise)]);
    expect(await page.locator('.lane-names b').count()).toBeGreaterThan(2);
    expect(await page.locator('.row.step').count()).toBeGreaterThan(1);
    await page.close();
  });

  test.each(['12/two-creates', '16/stale-set', '17/photo-and-list'])(
    'on a projector, nothing on the run page of %s overlaps',
    async (name) => {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
      await page.setContent(await eventsPage({ name, numbers: {} }, true));
      await page.locator('.overview svg').waitFor();
      expect(await flawsOf(page)).toEqual([]);
      await page.close();
    },
  );
});

test('commit wait costs a write more when clocks are worse, and a write without it the same', async () => {
  const writesMs = async (uncertaintyMs: number) => {
    const runs = await playBoth({ name: '13/commit-wait', numbers: { uncertaintyMs } });
    return runs.map(({ costs }) => costs['A write takes, ms']) as [number, number];
  };
  const [[good, goodWithout], [bad, badWithout]] = [await writesMs(1), await writesMs(100)];
  // The leader waits twice the error on its own clock, which may gain just as much in the 30 s between two polls.
  const fastestRate = 1 + (2 * 100) / 30_000;
  expect(bad).toBeGreaterThan(Math.max(good, (2 * 100) / fastestRate));
  expect(bad - good).toBeLessThan(2 * 100);
  expect(Math.abs(badWithout - goodWithout)).toBeLessThan(20);
});
