import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { remembered } from '../../../src/base/remembered.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { HAS_TERMINAL, smallTerminal } from '../../cli/in-terminal.ts';
import { folderWith, reportedRuns, startLabs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { LOCK_BUGS, lockHandout } from '../../go/lock-handout.ts';
import { openUi } from '../../ui/start-ui.ts';

const PASSES = 'the course’s tests: 2 of 2 pass, each in one run';
const ADDED_TEST = '\nfunc TestAdded(t *testing.T) { t.Fatal("not yet") }\n';
const POLLS = 'for { time.Sleep(20 * time.Millisecond) }';
const FOUND = /labs found (1 bug|\d+ errors), which the course’s tests/;

/** Tests that edit nothing share a folder, and with it the builds. */
const unchangedHandout = remembered(lockHandout);

/** The words of a report, without its title, its real time, and what depends on earlier commands. */
function wordsOf(report: string): string {
  return report
    .replace(/^(Testing the code|\(cached: |fixed: |new: ).*/gm, '')
    .replace(/[\d.]+ s\s*$/, '')
    .replace(/\s+/g, ' ')
    .trim();
}

describe.skipIf(!hasGo() || whyNoNativeMachine() !== undefined)('with the budget on', () => {
  test('a lock that takes ErrMaybe for success is told how often the course’s test fails', async () => {
    const cwd = lockHandout(LOCK_BUGS.takesMaybeForSuccess);
    const { stdout, exitCode } = await labs(['test', '--jobs', '1'], { cwd });
    expect(stdout).toMatch(
      /✗ the course’s tests: 1 of 2 pass, in one run\n {4}TestManyClientsUnreliable fails [1-4] of 4 runs\n/,
    );
    expect(stdout).not.toMatch(/tests miss|\bports?\b/);
    expect(exitCode).toBe(1);
  });

  test('a pipe hears of a first build, and gets the course’s verdict before our tests are built', async () => {
    const child = startLabs(['test', '--jobs', '1'], { cwd: lockHandout(), env: { XDG_CACHE_HOME: folderWith({}) } });
    const [stderr] = await Promise.all([text(child.stderr), text(child.stdout)]);
    expect(stderr.match(/library for [^:]*|so far.*/g)).toEqual([
      'library for the native machine',
      expect.stringMatching(/^so far in \S+, the course’s tests: 2 of 2 pass, each in one run$/),
      'library for WebAssembly',
    ]);
  });

  test.runIf(HAS_TERMINAL)(
    'with --no-bail, a terminal shows the course’s verdict, then the first error, and ends with the report of a pipe',
    async () => {
      const cwd = unchangedHandout(LOCK_BUGS.missesOwnPut);
      const terminal = smallTerminal('labs test --jobs 2 --no-bail', cwd);
      const screen = await terminal.screen();
      const frames = terminal.raw().split('\u001B[?2026h').map(stripVTControlCharacters);
      const running = frames.slice(0, -1);
      const first = running.findIndex((frame) => frame.includes(`✓ ${PASSES}`));
      const ticks = frames.flatMap((frame) => frame.match(/(?<=✓ )the course.*/) ?? []);
      expect(new Set(ticks)).toEqual(new Set([PASSES]));
      expect(running[first]).not.toMatch(FOUND);
      // The error is shown at once, so it may still lack its explanation.
      const firstError = running.slice(first).find((frame) => FOUND.test(frame));
      expect(firstError).toMatch(/error: .*client \d has been waiting for too long.* of \d+ runs/s);
      const piped = await labs(['test', '--jobs', '1'], { cwd });
      expect(piped.stdout).toContain(`✓ ${PASSES}\n  ✗ labs found`);
      // A terminal only counts the other errors.
      const shared = piped.stdout.replace(/^labs also found:\n(.+\n)+/m, '');
      const essentials = shared.match(/^(\S*error: |\S+ error: | +[✓✗] |\d+ passed, ).*?(?= +[\d.]+ s$|$)/gm);
      expect(essentials.join('\n')).toMatch(
        /error: .*✓ the course’s tests.*✗ labs found.*\d+ passed, [1-9]\d* failed/s,
      );
      for (const line of essentials) expect(wordsOf(screen.join('\n'))).toContain(wordsOf(line));
    },
  );

  test.runIf(HAS_TERMINAL)('the first error gets its hint while the other runs go on', async () => {
    const cwd = unchangedHandout(LOCK_BUGS.missesOwnPut);
    const terminal = smallTerminal('labs test --suite extra --seeds 1000 --jobs 2 --no-bail', cwd);
    const frames = () => terminal.raw().split('\u001B[?2026h').slice(0, -1).map(stripVTControlCharacters);
    await expect.poll(frames).toContainEqual(expect.stringMatching(/error: .*hint .* of [\d,]+ runs/s));
    terminal.type('\u0003');
    await terminal.ended;
  });

  test.runIf(HAS_TERMINAL)('an error of our tests ends a terminal’s command, after the course’s verdict', async () => {
    const screen = await smallTerminal('labs test --jobs 1', unchangedHandout(LOCK_BUGS.missesOwnPut)).screen();
    expect(screen.join(' ')).toMatch(
      /error: .*✗ Lab 2: the course’s 2 tests pass, but our .* fails\..* next: labs explain/,
    );
    expect(screen.join(' ')).not.toMatch(/points?\b|skipped/);
  });

  test.runIf(HAS_TERMINAL)('an error of the course’s tests that points to no code suggests our tests', async () => {
    const cwd = lockHandout();
    appendFileSync(join(cwd, 'lock_test.go'), ADDED_TEST);
    const screen = await smallTerminal('labs test --jobs 1', cwd).screen();
    expect(screen.join(' ')).toMatch(/not yet.* next: labs test \S+ --no-originals +# runs our tests/);
  });

  // `tests/long/release/one-verdict.test.ts` has the native machine with `select {}`.
  test.each([
    ['native', POLLS, '; 1 skipped'],
    ['wasm', 'select {}', ''],
    ['wasm', POLLS, '; 1 skipped'],
  ])('on the %s machine, a lock that hangs in `%s` passes no test%s', async (machine, hang, skipped) => {
    const cwd = lockHandout(['Acquire() {', `Acquire() {\n${hang}`]);
    const { stdout, exitCode } = await labs(['test', '--suite', 'course', '--machine', machine], { cwd });
    expect([exitCode, stdout]).toEqual([
      1,
      expect.stringMatching(`✗ the course’s tests: 0 of 2 pass, after \\w+ runs?${skipped}\n`),
    ]);
  });

  test('--bail runs the course’s tests before a stricter failure can stop it', async () => {
    const cwd = unchangedHandout(LOCK_BUGS.missesOwnPut);
    const runs = reportedRuns(await labs(['test', '--bail', '--jobs', '1', '--reporter', 'json'], { cwd }));
    expect(runs.filter(({ suite }) => suite === 'handout').map(({ status }) => status)).toEqual(
      Array(2).fill('passed'),
    );
    expect(runs.filter(({ failure }) => failure !== null)).toHaveLength(1);
  });

  test.runIf(HAS_TERMINAL)('in WebAssembly, too, the course’s tests of a service answer first', async () => {
    const terminal = smallTerminal('labs test --machine wasm --jobs 1', unchangedHandout(LOCK_BUGS.missesOwnPut));
    const screen = (await terminal.screen()).join('\n');
    const shown = stripVTControlCharacters(terminal.raw());
    expect(screen).toMatch(/error: .*✗ Lab 2: the course’s 2 tests pass, but our/s);
    expect(shown.split('error: ')[0]).toMatch(/the course’s tests: 2 of 2 pass.*\d+ of \d+ runs/s);
  });

  test.runIf(HAS_TERMINAL)('--watch clears the screen, and runs a test that was added', async () => {
    const cwd = lockHandout();
    const terminal = smallTerminal('labs test --suite course --watch --jobs 1', cwd);
    expect(await terminal.sees('q ends')).toContain(PASSES);
    appendFileSync(join(cwd, 'lock_test.go'), ADDED_TEST);
    await expect.poll(terminal.raw).toContain('\u001B[2J');
    expect(await terminal.sees('q ends')).toMatch(/not yet.*1 of the course’s 3 tests fails: TestAdded/s);
    terminal.type('q');
    expect(await terminal.ended).toBe(1);
  });

  test.runIf(hasChromium('the two verdicts on the page'))(
    'a browser shows the course’s verdict before the other one, each test once, and a test that was added',
    async ({ onTestFinished }) => {
      const cwd = lockHandout(LOCK_BUGS.missesOwnPut);
      const browser = await launchChromium();
      const { page, close } = await openUi(browser, startLabs(['ui', 'lock', '--no-open'], { cwd }));
      onTestFinished(() => close().finally(() => browser.close()));
      const first = await page.waitForFunction(() => document.querySelector('.verdicts:has(p)')?.textContent);
      expect(await first.jsonValue()).toMatch(/^The course’s tests: [12] of 2 pass[^:]*$/);
      await page.getByText(FOUND).waitFor();
      await page.getByText(PASSES).waitFor();
      const names = await page.locator('.test .name span').allInnerTexts();
      expect(names.filter((name) => /many.?clients.?unreliable/i.test(name))).toEqual(['TestManyClientsUnreliable']);
      appendFileSync(join(cwd, 'lock_test.go'), ADDED_TEST);
      await page.getByText('The course’s tests: 2 of 3 pass').waitFor();
    },
  );
});
