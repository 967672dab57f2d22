import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';

/** Reveals each slide in turn, and lists the texts that cover each other or leave the screen. */
const MISPLACED_TEXTS = `[...document.querySelectorAll('.slide')].flatMap((slide) => {
  for (const each of document.querySelectorAll('section')) each.classList.toggle('away', each !== slide);
  slide.dataset.step = 2;
  const texts = [...slide.querySelectorAll('h1, h2, p, text, footer')].map((node) => [node.textContent, node.getBoundingClientRect()]);
  const overlap = (a, b) => Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 1;
  return texts
    .filter(([, a], i) => a.left < 0 || a.right > innerWidth || a.bottom > innerHeight || texts.slice(0, i).some(([, b]) => overlap(a, b)))
    .map(([text]) => slide.id + ': ' + text);
})`;

/** Reveals each slide in turn, and measures the font of its pictures. */
const SLIDES = `[...document.querySelectorAll('.slide')].map((slide) => {
  for (const each of document.querySelectorAll('section')) each.classList.toggle('away', each !== slide);
  slide.dataset.step = 2;
  const sizes = [...slide.querySelectorAll('.scene')].map((svg) => parseFloat(getComputedStyle(svg).fontSize) * svg.getScreenCTM().a);
  const commands = new Set([...slide.querySelectorAll('footer code')].map((code) => code.textContent)).size;
  return { id: slide.id, textPx: Math.min(99, ...sizes), commands };
})`;

describe.skipIf(!hasChromium('the slides of a lecture'))('the slides of lecture 10, at the size of a projector', () => {
  const file = join(folderWith({}), 'slides.html');
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    expect((await labs(['lecture', '10', '--slides', file])).exitCode).toBe(0);
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.goto(`${pathToFileURL(file).href}#10/head-answers`);
  });
  afterAll(() => browser?.close());

  const visible = (selector: string) => page.locator(`${selector}:visible`).allTextContents();

  test('show the question alone, then its answer with the names and the state, then the other run', async () => {
    expect(await visible('h1')).toEqual([expect.stringContaining('Suppose the head answered')]);
    expect(await visible('h2')).toEqual([]);
    await page.keyboard.press('ArrowRight');
    expect(await visible('h2')).toEqual(['no: C2 reads the old value']);
    expect(await visible('.name')).toEqual(['C1', 'head', 'middle', 'tail', 'C2']);
    expect(await visible('.box')).toEqual(['x = new', 'x = new', 'x = old']);
    expect(await visible('.over')).toContain('forward x = new (on its way)');
    await page.keyboard.press('ArrowRight');
    expect(await visible('h2')).toEqual(['no: C2 reads the old value', 'yes: C2 reads the new value']);
    expect(page.url()).toMatch(/#10[/]head-answers:2$/);
  });

  test('have no text that covers another, or leaves the screen', async () => {
    expect(await page.locator('.slide').count()).toBeGreaterThan(10);
    expect(await page.evaluate(MISPLACED_TEXTS)).toEqual([]);
  });

  test('have two runs whose text can be read, each with a command of its own', async () => {
    const slides = await page.evaluate(SLIDES);
    expect(slides.filter(({ textPx, commands }) => textPx < 11 || commands !== 2)).toEqual([]);
  });

  test('and that of a majority attack, which draws the abandoned fork with its payment', async () => {
    const slide = join(folderWith({}), 'slide.html');
    expect((await labs(['lecture', '19/majority', '--slides', slide])).exitCode).toBe(0);
    await page.goto(`${pathToFileURL(slide).href}#19/majority:2`);
    expect(await visible('.broken .abandoned .name')).toEqual(['Y→Z']);
    expect(await visible('.kept .abandoned')).toEqual([]);
    expect(await page.evaluate(MISPLACED_TEXTS)).toEqual([]);
  });

  test.each([
    ['22/adopt-value', ['has accepted (1, A)', 'accept(2, A) ⇒ n_a = 2, v_a = A']],
    ['23/two-stories', ['pre-prepare #1: x = 1', 'pre-prepare #1: no-op']],
    ['24/by-reference', ['double(object at W1)', 'double(1000 bytes)']],
  ])('and that of %s, whose arrows say what the messages carry', async (name, labels) => {
    const slide = join(folderWith({}), 'slide.html');
    expect((await labs(['lecture', name, '--slides', slide])).exitCode).toBe(0);
    await page.goto(`${pathToFileURL(slide).href}#${name}:2`);
    expect(await visible('.over')).toEqual(expect.arrayContaining(labels));
    expect(await visible('.legend mark')).toEqual(['the deciding step']);
    expect(await page.evaluate(MISPLACED_TEXTS)).toEqual([]);
  });
});
