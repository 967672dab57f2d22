import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, withoutProgress } from '../../cli/labs.ts';

/** Output that differs between machines or runs, and the text that the manual shows in its place. */
const UNSTABLE: readonly [RegExp, string][] = [
  [/(?<=^\d+ passed, .*\S) +[\d.]+ s$/gm, ''],
  [/^first failure: .*\n/gm, ''],
  [/ --go [\d.]+/g, ''],
  [/labs-demo-\w{6}/g, 'labs-demo'],
  [/^\d+ of \d+ (verdicts|runs$|checks with plain Go).*\n/gm, ''],
  [/(?<=^Specification\s+)[\da-f]{12}$/gm, 'DIGEST'],
  [/ +$/gm, ''],
];

/** A reader's terminal, which begins in an empty folder. It keeps its folder and its exported variables. */
export class Terminal {
  readonly #home = folderWith({});
  readonly #state = folderWith({ variables: '', folder: this.#home });
  readonly #env: NodeJS.ProcessEnv;
  readonly #prefix: string;

  constructor({ env, prefix }: { env: NodeJS.ProcessEnv; prefix: string }) {
    this.#env = { ...env, CI: undefined, CLONE: packagePath() };
    this.#prefix = prefix;
  }

  path(file = ''): string {
    return join(readFileSync(join(this.#state, 'folder'), 'utf8').trimEnd(), file);
  }

  start(lines: string) {
    const save = `export -p > ${this.#state}/variables; pwd > ${this.#state}/folder`;
    const script = `exec 2>&1; . ${this.#state}/variables; trap '${save}' EXIT\n${lines}`;
    return spawn('/bin/sh', ['-c', script], { cwd: this.path(), env: this.#env, stdio: ['ignore', 'pipe', 'pipe'] });
  }

  /** Returns the output of lines that have to end with one of these exit codes. */
  async raw(lines: string, exitCodes = [0, 1]): Promise<string> {
    const child = this.start(lines);
    const [output, [exitCode]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    expect(exitCodes, `${lines}\n${output}`).toContain(exitCode);
    return output;
  }

  /** The same, as the manual shows it. */
  async type(lines: string, exitCodes?: number[]): Promise<string> {
    return this.stable(await this.raw(lines, exitCodes)).replaceAll(/^\n+|\s+$/g, '');
  }

  stable(output: string): string {
    const placed = withoutProgress(output)
      .replaceAll(this.#home, '~')
      .replaceAll(this.#prefix, '/usr/local')
      .replaceAll(tmpdir(), '/tmp');
    return UNSTABLE.reduce((result, [pattern, shown]) => result.replaceAll(pattern, shown), placed);
  }

  write(file: string, content: string): void {
    mkdirSync(dirname(this.path(file)), { recursive: true });
    writeFileSync(this.path(file), content);
  }

  /** Applies a diff with one hunk. */
  edit(diff: string): void {
    const [head, ...lines] = diff.trimEnd().split('\n');
    const file = head.slice('--- '.length);
    const without = (sign: string) => lines.flatMap((line) => (line.startsWith(sign) ? [] : line.slice(1))).join('\n');
    const around = readFileSync(this.path(file), 'utf8').split(without('+'));
    expect(around.length - 1, `places that match\n${diff}`).toBe(1);
    this.write(file, around.join(without('-')));
  }
}
