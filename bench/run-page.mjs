// Measures the CPU time that Chromium's main thread needs to open the page of a run with 100,000 events.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { hostFor } from '../dist/harness/nodes/host-for.js';
import { definedTest } from '../dist/labs/registry.js';
import { renderRunPage } from '../dist/pages/render-run-page.js';
import { readBundle } from '../dist/submission/read-bundle.js';
import { observedRun } from '../dist/testkit/lab-test/observed-run/observed-run.js';
import { codeWith, plantedBugs } from './planted-bug.mjs';
import { sized } from './sized.mjs';

const EVENTS = 100_000;
const ROUNDS = sized(5, 1);

/** A record in which the same happens again and again, until there are so many events. */
function repeated(record, events) {
  const rounds = Array.from({ length: Math.ceil(events / record.steps.length) }, (_, round) => round);
  const perRound = record.steps.at(-1).event;
  const later = (thing, round) => ({
    ...thing,
    event: thing.event + round * perRound,
    atMs: thing.atMs + round * record.endMs,
  });
  return {
    ...record,
    endMs: record.endMs * rounds.length,
    steps: rounds.flatMap((round) => record.steps.map((step) => later(step, round))),
    faults: rounds.flatMap((round) => record.faults.map((fault) => later(fault, round))),
  };
}

async function longPage() {
  const [{ scenario, patches }] = await plantedBugs(['R12']);
  const test = definedTest(scenario);
  const { submission } = await codeWith(patches, test.entry);
  const bundle = readBundle(submission.bundleFiles[test.entry.name]);
  const { run, observations } = await observedRun(test, 'steps', () => ({ seed: 1, host: hostFor(bundle) }));
  return renderRunPage({
    token: `${scenario}@1v5`,
    title: test.title,
    failure: run.failure,
    record: repeated(observations.record, EVENTS),
    submission,
    map: submission.sourceMap(test.entry.name),
  });
}

async function secondsToOpen(browser, file) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(0);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(pathToFileURL(file).href);
  await page.locator('.row').first().waitFor();
  const { metrics } = await session.send('Performance.getMetrics');
  await page.close();
  return metrics.find(({ name }) => name === 'TaskDuration').value;
}

export async function run() {
  const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  const file = join(folder, 'run.html');
  writeFileSync(file, await longPage());
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium' });
  const times = [];
  while (times.length < ROUNDS) times.push(await secondsToOpen(browser, file));
  await browser.close();
  rmSync(folder, { recursive: true });
  const median = times.toSorted((a, b) => a - b)[ROUNDS >> 1];
  console.log(
    `the page of ${EVENTS.toLocaleString('en-US')} events opens in ${median.toFixed(2)} s (median of ${ROUNDS})`,
  );
}
