import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { HAS_TERMINAL, smallTerminal } from '../../cli/in-terminal.ts';
import { folderWith, raftModule, reportedRuns, startLabs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { LOCK_BUGS, lockHandout } from '../../go/lock-handout.ts';
import { MACHINES } from '../../go/machines.ts';
import { useOwnCache } from '../../own-cache.ts';
import { buggyReference } from '../../scenario/search/buggy.ts';
import { openUi } from '../../ui/start-ui.ts';

useOwnCache();

const GROWING_TESTS = `package lock

import ("bytes"; "os"; "testing"; "time")

var kept [][]byte

func grow() {
	for {
		kept = append(kept, bytes.Repeat([]byte{1}, 1<<20))
		time.Sleep(time.Microsecond)
	}
}

func TestOneClientReliable(t *testing.T) { t.Error("wrong answer"); grow() }
func TestManyClientsReliable(t *testing.T) { grow() }
func TestManyClientsUnreliable(t *testing.T) { t.Error("wrong answer"); os.Pipe() }
func TestOneClientUnreliable(t *testing.T) { t.Fatal("wanted:\\nthis\\n, got\\nthat") }
`;

/** A correct lock whose tests fail, or run out of memory, or both. */
function growingHandout(): string {
  const cwd = lockHandout();
  writeFileSync(join(cwd, 'lock_test.go'), GROWING_TESTS);
  writeFileSync(join(cwd, '..', '..', 'grading.config.json'), '{"version":1,"course":"2026","limits":{"memoryMb":64}}');
  return cwd;
}

describe.skipIf(!hasGo())('a test of the course whose port passes', () => {
  const cwd = growingHandout();

  test.each(
    MACHINES.flatMap((machine) => [
      ['test', machine],
      ['ci', machine],
    ]),
  )('fails labs %s on the %s machine, although it runs out of memory afterwards', async (command, machine) => {
    const { stdout, exitCode } = await labs(
      [command, 'TestOneClientReliable', '--suite', 'course', '--machine', machine],
      { cwd },
    );
    expect(stdout).toMatch(/wrong answer.*^1 passed, 1 failed {3}1 of 1 points/ms);
    expect(stdout).not.toContain('costs no points');
    expect(exitCode).toBe(1);
  });

  test('fails, although it then uses something that WebAssembly lacks', async () => {
    const args = ['TestManyClientsUnreliable', '--suite', 'course', '--machine', 'wasm', '--reporter', 'json'];
    const run = await labs(['test', ...args], { cwd });
    expect(reportedRuns(run).at(-1)).toMatchObject({ status: 'failed', failure: { message: 'wrong answer' } });
    expect(run.exitCode).toBe(1);
  });

  test('has no verdict if it only runs out of memory, and the report says why', async () => {
    const run = await labs(['test', 'TestManyClientsReliable', '--suite', 'course', '--reporter', 'json'], { cwd });
    expect(reportedRuns(run).at(-1)).toMatchObject({ status: 'skipped', noVerdict: expect.stringContaining('memory') });
    expect(run.exitCode).toBe(0);
  });

  test('fails with -v, too, and has the tester’s whole message', async () => {
    const { stdout, exitCode } = await labs(['test', 'TestOneClientUnreliable', '--verbose'], { cwd });
    expect(stdout).toMatch(/wanted: this , got that.*^1 passed, 1 failed/ms);
    expect(exitCode).toBe(1);
  });

  test.runIf(hasChromium('the verdict on the page'))('fails on the page', async ({ onTestFinished }) => {
    const browser = await launchChromium();
    const { page, close } = await openUi(browser, startLabs(['ui', 'TestOneClientReliable', '--no-open'], { cwd }));
    onTestFinished(() => close().finally(() => browser.close()));
    await page.locator('.square.ours.passed').first().waitFor();
    expect(await page.locator('.verdicts .failed').innerText()).toMatch(
      /The course’s tests: 0 of 1 pass.*wrong answer/s,
    );
    expect(await page.getByRole('button', { name: '1 failing' }).count()).toBe(1);
  });
});

describe.runIf(hasGo() && HAS_TERMINAL && MACHINES.includes('native'))('in a terminal of 80 by 24', () => {
  test('a hang ends the round, the screen ends with one verdict and no points, and --no-bail runs the rest', async () => {
    const cwd = lockHandout(['Acquire() {', 'Acquire() {\nselect {}']);
    const screenOf = async (command) => (await smallTerminal(command, cwd).screen()).slice(-24).join('\n');
    const stopped = await screenOf('labs test');
    expect(stopped).toMatch(
      /✗ Lab 2: Test\w+ fails; 1 of the course’s 2 tests did\s+not\s+run\..*^next: labs explain[^\n]*\n$/ms,
    );
    expect(stopped).not.toMatch(/points?\b|skipped/);
    const whole = await screenOf('labs test --no-bail');
    expect(whole).toContain('✗ the course’s tests: 0 of 2 pass');
    expect(whole).not.toMatch(/skipped|Not run/);
  });

  test('a failure is explained, and an endless test after it is given up', async () => {
    const cwd = lockHandout(['Acquire() {', 'Acquire() {\npanic("early")']);
    const tests = readFileSync(join(cwd, 'lock_test.go'), 'utf8');
    const endless = 'TestManyClientsUnreliable(t *testing.T) {';
    writeFileSync(
      join(cwd, 'lock_test.go'),
      tests.replace(endless, `${endless}\nfor n := 0; n >= 0; n %= 2 { n++ }\n`),
    );
    const screen = (await smallTerminal('labs test --jobs 1', cwd).screen()).join('\n');
    expect(screen).toMatch(/lock\.go:\d+:\d+: error: .*early.*fails; 1 of the course’s 2 tests/s);
    expect(screen).not.toMatch(/CPU/);
  });

  test('--watch keeps the verdict in view, explains at a key, and calls a test fixed once', async () => {
    const cwd = lockHandout(LOCK_BUGS.takesMaybeForSuccess);
    const terminal = smallTerminal('labs test TestManyClientsUnreliable --watch', cwd);
    const shown = (await terminal.sees('q ends')).split('\n').slice(-24).join('\n');
    expect(shown).toContain(': TestManyClientsUnreliable fails');
    terminal.type('e');
    const explained = await terminal.sees('q ends');
    expect(explained).toMatch(/lock\.go:\d+.*--at \d+/s);
    // The cursor stays in the last row, so the explanation has as much room as by itself.
    expect(explained.trim().split('\n').length).toBeLessThanOrEqual(24);
    const alone = await smallTerminal('labs explain', cwd).screen();
    expect(alone.filter((line) => !explained.includes(line))).toEqual([]);
    cpSync(join(lockHandout(), 'lock.go'), join(cwd, 'lock.go'));
    expect(await terminal.sees('q ends')).toMatch(/^fixed: TestManyClientsUnreliable\r\n.*^2 passed, 0 failed/ms);
    terminal.type('q');
    expect(await terminal.ended).toBe(0);
  });
});

test.runIf(HAS_TERMINAL)('a save and a key each interrupt a round of --watch', async () => {
  const cwd = folderWith({
    'raft.ts': raftModule('for (;;);'),
    'grading.config.json': '{"version":1,"limits":{"stepCpuMs":600000,"cpuS":600}}',
  });
  const terminal = smallTerminal('labs test raft/election --watch --jobs 1', cwd);
  await terminal.sees(' runs');
  appendFileSync(join(cwd, 'raft.ts'), '\n');
  await terminal.sees('raft.ts has changed');
  await terminal.sees(' runs');
  terminal.type('q');
  await terminal.sees('Interrupted');
  expect(await terminal.ended).toBe(1);
});

test.runIf(hasChromium('shared results'))('labs test reuses the results of labs ui', async ({ onTestFinished }) => {
  const setting = { cwd: buggyReference(), env: { LABS_NO_CACHE: undefined, CI: undefined } };
  const name = 'raft/election/re-election';
  const browser = await launchChromium();
  const { page, close } = await openUi(browser, startLabs(['ui', name, '--no-open'], setting));
  onTestFinished(() => close().finally(() => browser.close()));
  await page.locator('.verdicts .passed').waitFor();
  expect((await labs(['test', name], setting)).stdout).toContain('(cached: this code has been tested before');
});
