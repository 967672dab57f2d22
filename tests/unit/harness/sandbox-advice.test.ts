import { expect, test } from 'vitest';
import { bubblewrapRemedy } from '../../../src/base/sandbox/find-sandbox.ts';

test.each([
  [
    'Ubuntu 24.04',
    true,
    'bubblewrap 0.9.0\n',
    true,
    /^AppArmor .*sysctl -w kernel\.apparmor_restrict_unprivileged_userns=0/,
  ],
  ['Ubuntu 24.04 without bubblewrap', false, '', true, /^install bubblewrap .*; AppArmor/],
  ['Ubuntu 20.04', true, 'bubblewrap 0.4.0\n', false, /^install bubblewrap 0\.5 or newer: this is bubblewrap 0\.4\.0$/],
  ['a container', true, 'bubblewrap 0.11.0\n', false, /in a container, allow them/],
])('the advice on bubblewrap fits %s', (_, isInstalled, version, isRestricted, advice) => {
  expect(bubblewrapRemedy({ isInstalled, version, isRestricted })).toMatch(advice);
});

test('a Mac is not told to install what exists only on Linux', () => {
  const machine = { system: 'darwin', isInstalled: true, version: '', isRestricted: false } as const;
  expect(bubblewrapRemedy(machine)).toMatch(/^grade on Linux, for example in a virtual machine/);
});
