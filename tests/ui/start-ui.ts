import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Browser, Page } from 'playwright-core';
import { expect } from 'vitest';
import { withoutNotes } from '../cli/labs.ts';

export interface OpenUi {
  page: Page;
  /** Ends the command as Ctrl-C does. Neither the command nor the page may have reported an error. */
  close(): Promise<void>;
}

/** A busy machine is no failure. */
export const PATIENT = { timeout: 180_000, interval: 100 };

/** The address that `labs ui` prints. */
export function addressOf(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (text) => {
        output += text;
        const [address] = /http:\S+\/(?=\s)/.exec(output) ?? [];
        if (address !== undefined) resolve(address);
      });
    }
    child.on('close', () => reject(new Error(`labs ui has ended: ${output}`)));
  });
}

/** Opens the page of a `labs ui` that has just been started. */
export async function openUi(browser: Browser, child: ChildProcess): Promise<OpenUi> {
  const errors: string[] = [];
  const ended = once(child, 'close');
  let stderr = '';
  child.stderr?.on('data', (text) => {
    stderr += text;
  });
  const address = await addressOf(child);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  page.on('pageerror', (error) => errors.push(String(error.stack)));
  page.on('console', (message) => /Content Security/.test(message.text()) && errors.push(message.text()));
  await page.goto(address);
  return {
    page,
    async close() {
      child.kill('SIGINT');
      await page.close();
      expect({ end: await ended, errors, stderr: withoutNotes(stderr) }).toEqual({
        end: [0, null],
        errors: [],
        stderr: '',
      });
    },
  };
}
