import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { faintTexts } from './faint-texts.ts';

/** In a browser: texts that lie over each other, things beyond the window's edge, and words that a card has broken. */
const FLAWS = `(() => {
  const flaws = [];
  const shown = (selector, root = document) => [...root.querySelectorAll(selector)].filter((each) => each.getBoundingClientRect().width > 1);
  const apart = (elements) => elements.forEach((one, place) => {
    const a = one.getBoundingClientRect();
    if (a.left < -1 || a.right > innerWidth + 1) flaws.push('beyond the edge: ' + one.textContent);
    for (const other of elements.slice(place + 1)) {
      const b = other.getBoundingClientRect();
      const [x, y] = [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
      if (x > 1 && y > 3) flaws.push(one.textContent + ' lies over ' + other.textContent);
    }
  });
  for (const group of ['.lane-names b, .lane-names small', '.overview text', '.toolbar > *', '.row .what, .row text', '.bar > *']) apart(shown(group));
  if (document.documentElement.scrollWidth > innerWidth) flaws.push('the page scrolls sideways');
  for (const { firstChild: text } of shown('.key-events strong')) {
    for (const word of text.data.matchAll(/(?<=^| )[A-Za-z]{2,12}(?= |$)/g)) {
      const range = new Range();
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) flaws.push('broken word: ' + word[0]);
    }
  }
  return flaws;
})()`;

/** The flaws of a page and of its frames. */
export async function flawsOf(page: Page): Promise<string[]> {
  const inFrames = page
    .frames()
    .flatMap((frame) => [frame.evaluate<string[]>(FLAWS), frame.evaluate<string[]>(faintTexts('#page'))]);
  return (await Promise.all(inFrames)).flat();
}

/** Looks at the page in three widths, dark and light. Every control must have a name for a screen reader. */
export async function expectSoundLayout(page: Page): Promise<void> {
  for (const width of [390, 1024, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await expect.poll(() => flawsOf(page), { interval: 300, message: `${width} px, ${colorScheme}` }).toEqual([]);
    }
    const tree = await page.locator('body').ariaSnapshot();
    expect(tree).toMatch(/- main/);
    expect(tree.match(/- (button|switch|slider|searchbox|combobox|link|img|heading)(?! ").*/g)).toBeNull();
  }
}
