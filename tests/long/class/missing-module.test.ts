import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const configWith = (points: number) =>
  JSON.stringify({
    version: 1,
    course: '2022',
    parts: { '2A': { points, tests: { '2A/initial-election': points } } },
    grade: { parts: ['2A'], seeds: [1] },
  });

test.skipIf(!hasGo())(
  'Go that lacks a module needs review under the staff’s config, which names that module',
  async () => {
    const home = folderWith({
      'grading.config.json': configWith(3),
      'ann/grading.config.json': configWith(100),
      'ann/src/go.mod':
        'module 6.824\ngo 1.19\nrequire github.com/google/btree v1.1.2\nrequire students.example/containers v1.0.0\n',
      'ann/src/raft/raft.go':
        'package raft\nimport _ "github.com/google/btree"\nimport _ "students.example/containers/queue"\n',
    });
    const { stdout } = await labs(['grade', '.', '--out', '../run'], { cwd: join(home, 'ann') });
    expect(stdout).toMatch(
      /2A 0\/3.*needs review.*the package students.example\/containers\/queue is not on this machine/s,
    );
    expect(JSON.parse(readFileSync(join(home, 'run', 'grades.json'), 'utf8')).submissions[0].score).toBeNull();
  },
);
