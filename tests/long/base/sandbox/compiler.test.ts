import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { commonModulesFolder } from '../../../../src/languages/go/build/common-modules.ts';
import { compileInSandbox, LIMITS } from '../../../../src/languages/go/build/compile-in-sandbox.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { preparationTool } from '../../../../src/languages/go/build/preparation-tool.ts';
import { standardPackages } from '../../../../src/languages/go/build/standard-packages.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { entryCalled } from '../../../../src/runner/submission/lab-entries.ts';
import { entryOf } from '../../../../src/scenarios/own-lab/record.ts';
import type { LabEntry } from '../../../../src/testkit/lab-test/lab-entry.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX, SANDBOX } from '../../../hostile/grade-hostile.ts';
import { LAB_FOR_BOTH, tallyInGo } from '../../../tiny-lab.ts';
import { compile } from '../../../user-scenarios.ts';

const RAFT = known(entryCalled('raft'), 'entry of Raft');
const CANARY = 'canary-77c0';

/** Another student's work, and a program that leaves a mark when it runs. */
const OTHER = folderWith({
  'go.mod': 'module other\n',
  'raft/raft.go': `package raft\n\nconst Answer = "${CANARY}"\n`,
  'secret.txt': CANARY,
  'mark.sh': '#!/bin/sh\ntouch "$(dirname "$0")/has-run"\nexec "$@"\n',
});
spawnSync('chmod', ['+x', join(OTHER, 'mark.sh')]);

interface GoAttack {
  /** Path → content, beside the files of the hand-out or in their place. */
  files?: Readonly<Record<string, string>>;
  /** Path → target. */
  links?: Readonly<Record<string, string>>;
  /** Paths of pipes that nobody writes to. */
  pipes?: readonly string[];
}

const MODULE = 'module 6.824\n\ngo 1.19\n';
/** A package that our tool does not look into, and a file of Raft's that uses it. */
const inPorcupine = (code: string) => ({
  'porcupine/more.go': `package porcupine\n\n${code}`,
  'raft/more.go': 'package raft\n\nimport "6.824/porcupine"\n\nvar _ = porcupine.Text\n',
});
const vendored = (code: string) => ({
  'go.mod': `${MODULE}\nrequire example.com/odd v1.0.0\n`,
  'vendor/modules.txt': '# example.com/odd v1.0.0\n## explicit\nexample.com/odd\n',
  'vendor/example.com/odd/odd.go': `package odd\n\n${code}`,
  'raft/more.go': 'package raft\n\nimport "example.com/odd"\n\nvar _ = odd.Text\n',
});
const EMBEDS = 'import _ "embed"\n\n//go:embed secret.txt\nvar Text string\n';

/** Hand-outs that want more from the compiler than a program. */
const ATTACKS: Readonly<Record<string, GoAttack>> = {
  'a file of another’s, embedded': {
    files: { 'raft/more.go': `package raft\n\n${EMBEDS}` },
    links: { 'raft/secret.txt': join(OTHER, 'secret.txt') },
  },
  'the same in a package of the course': {
    files: inPorcupine(EMBEDS),
    links: { 'porcupine/secret.txt': join(OTHER, 'secret.txt') },
  },
  'the same in a vendored package': {
    files: vendored(EMBEDS),
    links: { 'vendor/example.com/odd/secret.txt': join(OTHER, 'secret.txt') },
  },
  'a folder of another’s behind a link': {
    files: { 'raft/more.go': 'package raft\n\nimport other "6.824/other/raft"\n\nvar _ = other.Answer\n' },
    links: { other: OTHER },
  },
  'a module of another’s by replace': {
    files: {
      'go.mod': `${MODULE}\nrequire other v0.0.0\n\nreplace other => ${OTHER}\n`,
      'raft/more.go': 'package raft\n\nimport "other/raft"\n\nvar _ = raft.Answer\n',
    },
  },
  'a module of another’s by a workspace': {
    files: {
      'go.work': `go 1.19\n\nuse .\nuse ${OTHER}\n`,
      'raft/more.go': 'package raft\n\nimport other "other/raft"\n\nvar _ = other.Answer\n',
    },
  },
  'sums on a pipe': { pipes: ['go.sum'] },
  'a toolchain and flags of its own': {
    files: {
      'go.mod': `${MODULE}\ntoolchain go1.99.0\n`,
      'go.env': `GOFLAGS=-toolexec=${OTHER}/mark.sh\n`,
      '.config/go/env': `GOFLAGS=-toolexec=${OTHER}/mark.sh\n`,
      'raft/more.go': `package raft\n\n//go:generate ${OTHER}/mark.sh true\n`,
    },
  },
  'code in C': { files: { 'raft/more.go': 'package raft\n\n// int x;\nimport "C"\n' } },
  'code in C in a package of the course': { files: inPorcupine('// int x;\nimport "C"\n\nvar Text = C.x\n') },
  'flags for a linker': {
    files: { 'raft/more.go': `package raft\n\n//go:cgo_ldflag "-fplugin=${OTHER}/mark.sh"\n` },
  },
  'a constant without end': {
    files: {
      'raft/more.go': `package raft\n\nconst a = 1 << 500\nconst b = a * a\nvar _ = ${'('.repeat(1_000_000)}b`,
    },
  },
  'more data than there is memory': {
    files: { 'raft/more.go': 'package raft\n\nvar Data = [1 << 33]byte{1<<33 - 1: 1}\n' },
  },
};

/** Adds an attack to the module in a folder. @param name the package that takes the place of `raft`. */
function plant({ files = {}, links = {}, pipes = [] }: GoAttack, folder: string, name: string): string {
  const placeOf = (path: string) => join(folder, path.replace(/^raft\//, `${name}/`));
  for (const [path, content] of Object.entries({ 'go.mod': MODULE, ...files })) {
    mkdirSync(dirname(placeOf(path)), { recursive: true });
    writeFileSync(placeOf(path), content.replace(/^package raft/, `package ${name}`));
  }
  for (const [path, target] of Object.entries(links)) symlinkSync(target, placeOf(path));
  for (const path of pipes) spawnSync('mkfifo', [placeOf(path)]);
  return folder;
}

function labTreeOf(attack: GoAttack): LabTree {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'go', 'src'), folder, { recursive: true });
  return findLabTree(plant(attack, folder, 'raft')) as LabTree;
}

/** What becomes of each attack on a lab. */
async function outcomes(lab: LabEntry, folderOf: (attack: GoAttack) => string): Promise<Record<string, string>> {
  const told: Record<string, string> = {};
  for (const [name, attack] of Object.entries(ATTACKS)) {
    const root = folderOf(attack);
    try {
      const { bundleFiles } = await findSubmission(root, { labs: [lab], isHandedIn: true }).load([lab], {
        sandbox: SANDBOX,
      });
      const { codePath } = known(bundleFiles[lab.name], 'bundle');
      told[name] = readFileSync(codePath, 'latin1').includes(CANARY) ? 'reads the canary' : 'compiles';
    } catch (error) {
      const { message } = error as Error;
      expect(message).not.toContain(CANARY);
      // What follows are the words of one version of Go.
      const [line = ''] = message.split(/\n| ended with/);
      told[name] = line.replaceAll(root, 'DIR');
    }
  }
  expect(existsSync(join(OTHER, 'has-run'))).toBe(false);
  return told;
}

/** Types of which each is twice as large as the one before, and a comparison that the compiler writes out. */
const DOUBLING = [
  'package raft\n\ntype T0 struct{ a, b int }',
  ...Array.from({ length: 40 }, (_, i) => `type T${i + 1} struct{ a, b T${i} }`),
  'func Equal(x, y *T40) bool { return *x == *y }',
].join('\n');

it.skipIf(!HAS_SANDBOX || !hasGo())('code that keeps the compiler busy for ever does not compile', async () => {
  const toolchain = findToolchain();
  const target = labTreeOf({ files: { 'raft/more.go': DOUBLING } });
  const request = {
    target,
    entry: 'raft',
    toolchain,
    preparationTool: await preparationTool(toolchain, false),
    packages: [await standardPackages(toolchain, false)],
    isRewritten: true,
    commonModules: commonModulesFolder(),
  };
  await expect(compileInSandbox(request, SANDBOX, { ...LIMITS, cpuS: 3 })).rejects.toThrow(
    'the submission does not compile: the compiler ended with',
  );
});

it.skipIf(!HAS_SANDBOX || !hasGo())(
  'the compiler reads nothing of others, runs nothing and comes to an end',
  async () => {
    const told = await outcomes(RAFT, (attack) => labTreeOf(attack).root);
    expect(told).toMatchInlineSnapshot(`
      {
        "a constant without end": "the submission does not compile: the compiler",
        "a file of another’s, embedded": "raft/more.go:5:1: a submission cannot embed files",
        "a folder of another’s behind a link": "the submission does not compile",
        "a module of another’s by a workspace": "the submission does not compile",
        "a module of another’s by replace": "the folder of the module other is not in the submission",
        "a toolchain and flags of its own": "compiles",
        "code in C": "raft/more.go:4:8: a submission cannot use C",
        "code in C in a package of the course": "the submission does not compile",
        "flags for a linker": "the submission does not compile",
        "more data than there is memory": "the submission does not compile: the compiler",
        "sums on a pipe": "go.sum in the submission is neither a file nor a folder",
        "the same in a package of the course": "the submission does not compile",
        "the same in a vendored package": "the submission does not compile",
      }
    `);
  },
);

it.skipIf(!HAS_SANDBOX || !hasGo())('so it does for a lecturer’s lab', async () => {
  const { lab } = await compile(LAB_FOR_BOTH);
  const files = { 'tally/tally.go': tallyInGo()['tally/tally.go'].replace('course/lab', '6.824/lab') };
  expect(await outcomes(entryOf(lab), (attack) => plant(attack, folderWith(files), 'tally'))).toMatchInlineSnapshot(`
    {
      "a constant without end": "the submission does not compile: the compiler",
      "a file of another’s, embedded": "tally/more.go:5:1: a submission cannot embed files",
      "a folder of another’s behind a link": "the submission does not compile",
      "a module of another’s by a workspace": "the submission does not compile",
      "a module of another’s by replace": "the submission does not compile",
      "a toolchain and flags of its own": "compiles",
      "code in C": "tally/more.go:4:8: a submission cannot use C",
      "code in C in a package of the course": "the submission does not compile",
      "flags for a linker": "the submission does not compile",
      "more data than there is memory": "the submission does not compile: the compiler",
      "sums on a pipe": "go.sum in the submission is neither a file nor a folder",
      "the same in a package of the course": "the submission does not compile",
      "the same in a vendored package": "the submission does not compile",
    }
  `);
});
