import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { HAS_TERMINAL, smallTerminal } from '../../cli/in-terminal.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';

describe.skipIf(!hasGo())('in Go', () => {
  test.runIf(HAS_TERMINAL)('a loop that polls without sleeping is named while its test runs', async () => {
    const cwd = changedReference({ 'raft/election.go': ['time.Sleep(rest)', '_ = rest'] });
    const terminal = smallTerminal('labs test 2C/figure-8-unreliable --seeds 1', cwd);
    expect(await terminal.sees('runs without a pause')).toMatch(/note: the loop around raft\/election\.go:2[89] /);
    terminal.type('\u0003');
    await terminal.ended;
  });

  test('a module that nothing imports does not keep the course’s tests from their verdict', async () => {
    const cwd = join(handout2026(), 'src');
    appendFileSync(join(cwd, 'go.mod'), '\nrequire example.org/unused v1.0.0\n');
    const { stdout, stderr, exitCode } = await labs(['test', 'TestBasicAgree3B', '--seeds', '1', '--suite', 'course'], {
      cwd,
    });
    expect(stdout).not.toContain('could not');
    expect(stdout, stderr).toContain('the course’s tests: 1 of 1 pass');
    expect(exitCode).toBe(0);
  });

  test('a module that go.sum knows, but that was never downloaded, is named', async () => {
    const sum = `h1:${'A'.repeat(43)}=`;
    const cwd = changedReference({
      'go.mod': 'module 6.824\n\ngo 1.18\n\nrequire example.org/log v1.0.0\n',
      'go.sum': `example.org/log v1.0.0 ${sum}\nexample.org/log v1.0.0/go.mod ${sum}\n`,
      'raft/log.go': ['package raft', 'package raft\n\nimport _ "example.org/log/core"'],
    });
    const { stderr } = await labs(['test', '2A'], { cwd });
    expect(stderr).toMatch(
      /raft\/log.go:3:8: error: the package example.org\/log\S* is not on this machine\nhint: +run `go mod download`/,
    );
    expect(stderr).not.toContain('GOPROXY');
  });
});
