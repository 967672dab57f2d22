import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { launchChromium } from '../../chromium.ts';
import { addressOf } from '../../ui/start-ui.ts';
import { screenPage } from './screen-page.ts';
import type { Step } from './steps.ts';
import type { Terminal } from './terminal.ts';

/** Compares the text of a web page with the stored text of its picture, and returns it. `--update` draws the picture. */
export async function draw(terminal: Terminal, path: string, options: Step['options']): Promise<string> {
  const { screen, of = 'screen.html', size = '1200x700', click, wait, crop = screen && 'pre' } = options;
  if (screen) terminal.write(of, await screenPage(terminal, screen));
  const [width, height] = size.split('x').map(Number);
  const browser = await launchChromium();
  const server = of.startsWith('labs ') ? terminal.start(`exec ${of} --no-open`) : undefined;
  try {
    const address = server ? await addressOf(server) : new URL(of, pathToFileURL(terminal.path('/'))).href;
    const page = await browser.newPage({
      colorScheme: 'light',
      viewport: { width, height },
      deviceScaleFactor: screen ? 2 : 1,
    });
    await page.goto(address);
    if (click) await page.locator(click).first().click();
    if (wait) await page.locator(wait).first().waitFor();
    const frames = page.frames().slice(1);
    for (const frame of frames) await frame.locator('.row').first().waitFor();
    const shown = page.locator(crop ?? 'body').first();
    const texts = await Promise.all(
      [shown, ...frames.map((frame) => frame.locator('body'))].map((part) => part.innerText()),
    );
    // The search goes on while the page is open.
    const text = terminal.stable(`${texts.join('\n')}\n`).replaceAll(/^\s*(Search: .*\n\s*)?/gm, '');
    // The verdict after an early stop depends on how many tests ended within a real second.
    await expect(screen ? text.replace(/^✗ .*?(?=^next:)/ms, '') : text).toMatchFileSnapshot(
      packagePath('tests', 'fixtures', 'pictures', `${basename(path, '.png')}.txt`),
    );
    if (expect.getState().snapshotState.snapshotUpdateState === 'all') await (crop ? shown : page).screenshot({ path });
    return text;
  } finally {
    server?.kill();
    await browser.close();
  }
}
