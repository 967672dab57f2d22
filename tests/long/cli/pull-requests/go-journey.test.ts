import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { handout2026, VOTES_FOR_LONGER_LOG } from '../../../go/handout-2026.ts';
import { hasGo } from '../../../go/has-go.ts';
import { journey } from '../../../pull-requests/journey.ts';
import { commit, git, requiring } from '../../../pull-requests/repository.ts';

describe.skipIf(!hasGo())('in a Go handout', () => {
  journey({
    async create() {
      const folder = handout2026();
      await labs(['init', folder, '--ci']);
      return folder;
    },
    required: '3B/TestRejoin3B',
    alsoRequired: '3B/rejoin',
    name: 'TestRejoin3B',
    later: '3A/initial-election',
    bug: { 'src/raft1/election.go': VOTES_FOR_LONGER_LOG['raft1/election.go'] },
    place: 'src/raft1/',
    disguise: {
      'src/raft1/raft_test.go': ['TestRejoin3B(t *testing.T) {', 'TestRejoin3B(t *testing.T) {\n\tt.Skip()'],
      "src/raft1/it's $(false) <b>_test.go": 'package raft\n',
    },
    brokenLab: { 'src/kvraft1/server.go': 'package' },
  });

  it('checks the names in ci.parts against the handout’s own tests, too', async () => {
    const cwd = handout2026({
      'raft1/mine_test.go': 'package raft\nimport "testing"\nfunc TestMine3A(t *testing.T) {}\n',
      '../grading.config.json': requiring(['3B/TestRejoin3B', 'TestMine3A', '3B/TestTypo'])['grading.config.json'],
    });
    const { stderr } = await labs(['list', '3A'], { cwd });
    expect(stderr.match(/there is no test '.*?'/g)).toEqual(["there is no test '3B/TestTypo'"]);
  });

  it('labs init --ci adds what is missing, and changes no file', async () => {
    const cwd = commit(handout2026(), requiring(['3A']));
    expect((await labs(['init', '.', '--ci'], { cwd })).stdout).toContain('Kept the existing grading.config.json');
    expect(git(cwd, 'status', '--short', '-uall')).toBe('?? .github/workflows/labs.yml\n?? .labs/labs.tgz');
    expect((await labs(['init', 'src', '--ci'], { cwd })).stderr).toContain('run `labs init . --ci`');
  });

  it('labs init --ci does not require all labs of a new handout, and refuses a folder without code', async () => {
    const cwd = folderWith({});
    expect((await labs(['init', '.', '--ci'], { cwd })).stderr).toContain('there is no code');
    await labs(['init', '.', '--go', '--course', '2026'], { cwd });
    await labs(['init', '.', '--ci'], { cwd });
    expect(JSON.parse(readFileSync(join(cwd, 'grading.config.json'), 'utf8')).ci.parts).toEqual(['raft/election']);
  });
});
