// Measures the CPU time and memory for the grades and pages of large classes, and the time that Chromium needs for the
// page of the class. The verdicts on all Raft tests are made up: a third of them fail.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { ClassResults } from '../dist/class/record/class-results.js';
import { unitsOf } from '../dist/class/record/units.js';
import { makeSpec } from '../dist/class/run/make-spec.js';
import { RunFolder } from '../dist/class/run/run-folder.js';
import { writeGrades } from '../dist/class/run/write-grades.js';
import { loadConfig } from '../dist/config/load-config.js';
import { EMPTY_RUN } from '../dist/execution/run-result.js';
import { unbuiltRun } from '../dist/execution/submission-fault.js';
import { sized } from './sized.mjs';

const PASSED = { ...EMPTY_RUN, status: 'passed', failure: null };
const FAILED = {
  ...PASSED,
  status: 'failed',
  failure: { ...unbuiltRun('two leaders in term 2').failure, kind: 'safety' },
};

function resultsOf(spec, size) {
  const facts = { student: {}, problem: null, isMissing: false, leftOut: [], submittedAtMs: null, extension: null };
  const entries = Array.from({ length: size }, (_, i) => ({ id: `s${i}`, digest: `d${i}`, ...facts }));
  const records = unitsOf(spec, entries).flatMap((unit, i) =>
    (i % 3 === 0 ? [FAILED, FAILED] : [PASSED]).map((run) => ({ type: 'unit', ...unit, run })),
  );
  return new ClassResults([{ type: 'class', entries }, ...records]);
}

/** The CPU time of the page's thread for opening and for sorting, s. */
async function inBrowser(browser, path) {
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const used = async () => {
    await page.evaluate('new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))');
    return (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
  };
  await page.goto(pathToFileURL(path).href);
  const openS = await used();
  await page.evaluate('document.querySelector(".map thead .score button").click()');
  return `opens in ${openS.toFixed(2)} s, sorts in ${((await used()) - openS).toFixed(2)} s`;
}

export async function run() {
  const home = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  const spec = makeSpec({ config: loadConfig(home), parts: ['raft'], host: 'process', secret: undefined });
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium' });
  for (const size of sized([150, 1_500], [3])) {
    const folder = RunFolder.prepare(join(home, String(size)), spec);
    const results = resultsOf(spec, size);
    const start = process.cpuUsage();
    writeGrades(folder, results);
    const { user, system } = process.cpuUsage(start);
    const cost = `${((user + system) / 1e6).toFixed(1)} s, ${Math.round(process.resourceUsage().maxRSS / 1_024)} MB`;
    console.log(
      `${size} students: ${cost}; the page ${await inBrowser(browser, join(folder.path, 'report', 'index.html'))}`,
    );
  }
  await browser.close();
  rmSync(home, { recursive: true });
}
