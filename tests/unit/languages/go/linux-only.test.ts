import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linuxOnly } from '../../../../src/languages/go/build/linux-only.ts';
import { folderWith } from '../../../cli/labs.ts';

const top = folderWith({
  'unix/calls.go':
    'package unix\n\nfunc Getpid() int\n\nconst (\n\tLOCK_EX   = 0x2\n)\n\n// Absent is only mentioned.\n',
  'tty/tty_linux.go': 'package tty\n\nfunc isTerminal() bool\n',
  'src/mr/worker.go': 'package mr\n\nimport (\n\tsys "x/sys/unix"\n\t. "x/sys/unix"\n)\n\nfunc own() {}\n',
});

const ON_LINUX = [
  { ImportPath: 'x/sys/unix', Name: 'unix', Dir: join(top, 'unix'), GoFiles: ['calls.go'] },
  { ImportPath: 'x/tty', Name: 'tty', Dir: join(top, 'tty'), GoFiles: ['tty_linux.go'] },
  { ImportPath: 'x/windows', Dir: join(top, 'windows') },
  { ImportPath: 'lab/mr', Name: 'mr', Dir: join(top, 'src', 'mr'), GoFiles: ['worker.go'] },
];

const at = (error: string) => `mr/worker.go:3:9: ${error}`;
const excluded = (folder: string) =>
  `package lab/mr\n\timports x/${folder}: build constraints exclude all Go files in ${join(top, folder)}`;

test.each([
  ['a function', `# lab/mr\n${at('undefined: unix.Getpid')}`, ['x/sys/unix.Getpid']],
  ['a constant', `${at('undefined: unix.LOCK_EX')}\n${at('too many errors')}`, ['x/sys/unix.LOCK_EX']],
  ['a name within another module', '../tty/color.go:5:2: undefined: isTerminal', ['x/tty.isTerminal']],
  ['a package under another name', at('undefined: sys.Getpid'), ['x/sys/unix.Getpid']],
  ['a package without a name', at('undefined: Getpid'), ['x/sys/unix.Getpid']],
  ['a whole package', excluded('tty'), ['x/tty']],
  ['a package that Linux lacks, too', excluded('windows'), undefined],
  ['a name that Linux lacks, too', at('undefined: unix.Absent'), undefined],
  ['a name of the student', at('undefined: own'), undefined],
  ['a mistake beside a missing function', `${at('undefined: unix.Getpid')}\n${at('missing return')}`, undefined],
  ['nothing', '', undefined],
])('a build that complains about %s', (_, output, expected) => {
  expect(linuxOnly(output, join(top, 'src'), ON_LINUX)).toEqual(expected);
});
