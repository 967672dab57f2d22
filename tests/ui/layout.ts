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
  for (const each of shown('del'))
    if (getComputedStyle(each).textDecorationLine !== 'none') flaws.push('a line may hide a minus sign: ' + each.textContent);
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
export async function flawsOf(page: { frames(): { evaluate(script: string): Promise<unknown> }[] }): Promise<string[]> {
  const inFrames = page.frames().flatMap((frame) => [frame.evaluate(FLAWS), frame.evaluate(faintTexts('#page'))]);
  return (await Promise.all(inFrames)).flat().map(String);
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

/** In a browser: parts of the head or of the selected row that are out of view, and red things that are no mistake. */
const UNSEEN_OR_RED = `(() => {
  const flaws = [];
  const boxOf = (selector) => document.querySelector(selector).getBoundingClientRect();
  const within = (selector, top, bottom) => {
    const all = [...document.querySelectorAll(selector)];
    if (all.length === 0) flaws.push('absent: ' + selector);
    for (const each of all) {
      const box = each.getBoundingClientRect();
      if (box.top < top - 1 || box.bottom > bottom + 1 || each.scrollHeight > each.clientHeight + 3) flaws.push('cut: ' + each.textContent);
    }
  };
  within('.key-events strong, .fact, .findings', 0, Math.min(innerHeight, boxOf('.deck').top));
  within('.row[aria-current="true"], .row[aria-current="true"] .what', boxOf('.lane-names').bottom, innerHeight);
  const probe = document.body.appendChild(document.createElement('i'));
  const reds = ['--bad', '--soft-bad'].map((name) => {
    probe.style.color = 'var(' + name + ')';
    return getComputedStyle(probe).color;
  });
  probe.remove();
  for (const each of document.querySelectorAll('.app *')) {
    const style = getComputedStyle(each);
    const isRed = ['color', 'backgroundColor', 'fill', 'stroke', 'outlineColor'].some((name) => reds.includes(style[name]));
    if (isRed && !each.closest('.mistake, .unfit, output')) flaws.push('red: ' + each.outerHTML.slice(0, 100));
  }
  return flaws;
})()`;

/** On a small laptop, a run opens with its head and its decisive step whole, and only the mistake is red. */
export async function expectMistakeInView(page: Page): Promise<void> {
  const before = page.viewportSize();
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect.poll(() => page.frames().at(-1)?.evaluate(UNSEEN_OR_RED), { interval: 300 }).toEqual([]);
  if (before !== null) await page.setViewportSize(before);
}

/** In a browser: code that its box or the window cuts off at the side. */
const CLIPPED_CODE = `[...document.querySelectorAll('pre, code, .code')]
  .filter((each) => each.scrollWidth > each.clientWidth + 1 || each.getBoundingClientRect().right > innerWidth + 1)
  .map((each) => each.textContent)`;

export async function clippedCode(page: Page): Promise<string[]> {
  return (await Promise.all(page.frames().map((frame) => frame.evaluate<string[]>(CLIPPED_CODE)))).flat();
}
