import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { folderWith, labs } from '../../../cli/labs.ts';

const IS_THERE = hasChromium('a comparison');

/** The part of a canvas that the test needs. Tests are compiled without a browser's types. */
interface Canvas {
  id: string;
  width: number;
  height: number;
  getContext(kind: '2d'): { getImageData(x: number, y: number, width: number, height: number): { data: Uint8Array } };
}

describe.skipIf(!IS_THERE)('labs compare --html, opened from its file', () => {
  it('shows the solved services and the four baselines with their verdicts, and draws every plot, without a network', async () => {
    const file = join(folderWith({}), 'comparison.html');
    const run = await labs(['compare', '--requests', '120', '--html', file]);
    expect(run.exitCode, run.stderr).toBe(0);
    const browser = await launchChromium();
    try {
      const page = await browser.newPage({ viewport: { width: 1200, height: 800 } });
      const problems: string[] = [];
      const requests: string[] = [];
      page.on('pageerror', (error) => problems.push(error.message));
      page.on('console', (message) => problems.push(message.text()));
      page.on('request', (request) => requests.push(request.url()));
      await page.goto(pathToFileURL(file).href);

      const rows = await page
        .locator('table')
        .first()
        .locator('tbody tr:not(.reason)')
        .evaluateAll((all) =>
          all.map((row) =>
            [row.querySelector('th')?.textContent, row.querySelector('.promise')?.textContent].join(': '),
          ),
        );
      const own = ['kvraft', 'shardkv', 'kvraft1', 'shardkv1'];
      const names = await page
        .locator('tbody th')
        .evaluateAll((all) => all.map((cell) => cell.firstChild?.textContent));
      expect(names.slice(own.length)).toEqual(['FaRM', 'Spanner', 'COPS-GT', 'Bitcoin']);
      const [latency] = JSON.parse(await page.locator('#data').innerHTML());
      expect(latency.labels.map((lines: string[]) => lines.join(' ').replace(' (your code)', ''))).toEqual(names);
      expect(await page.locator('tbody .own').count()).toBe(own.length);
      expect(run.stdout.match(/^\w+(?= \* )/gm)).toEqual(own);
      expect(await page.title()).toMatch(
        /^A write takes .* µs in FaRM \(at one site\), and .* in Bitcoin \(at 3 sites\)[.]/,
      );
      expect(rows.filter((row) => !row.trimEnd().endsWith('kept'))).toEqual([]);

      const drawn = await page.locator('canvas').evaluateAll((all) =>
        (all as unknown as Canvas[]).map((canvas) => {
          const { id, width, height } = canvas;
          const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
          return { id, colours: new Set(new Uint32Array(data.buffer)).size };
        }),
      );
      expect(drawn.map(({ id }) => id)).toEqual(['latency', 'messages']);
      for (const { colours } of drawn) expect(colours).toBeGreaterThan(3);
      expect(problems).toEqual([]);
      expect(requests).toEqual([pathToFileURL(file).href]);
    } finally {
      await browser.close();
    }
  });
});
