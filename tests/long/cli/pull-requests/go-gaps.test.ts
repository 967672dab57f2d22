import { describe, expect, it } from 'vitest';
import { hasGo } from '../../../go/has-go.ts';
import { config, judgedWith, POINTER } from '../../../pull-requests/gaps.ts';

const PICTURE = 'src/raft/design.png';
const GO = { ...config(), 'src/go.mod': 'module 6.824\n', 'src/raft/raft.go': 'package raft\n' };

describe.skipIf(!hasGo())('a gap in a Go module', () => {
  it('stops the command if it may hold the data of a test, which the change replaces', async () => {
    await expect(judgedWith({ ...GO, [PICTURE]: POINTER }, { changes: { [PICTURE]: '' } })).rejects.toMatchObject({
      code: 'no-base',
      hint: expect.stringMatching(/^fetch it: `git /),
    });
  });

  it.each([
    ['a picture that the change lacks, too', { ...GO, [PICTURE]: POINTER }, { changes: {} }],
    ['a link to nothing', GO, { link: 'src/raft/logs', changes: {} }],
  ])('is ignored if it is %s', async (_, files, gap) => {
    expect((await judgedWith(files, gap)).required).toContain('2A/initial-election');
  });
});
