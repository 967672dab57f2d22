// Which files of a workspace are still as `labs init` wrote them.

import { hash } from 'node:crypto';
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { writeWhole } from '../../base/write-whole.ts';
import { SOLVED_MARK } from '../../round/plan/scenarios/solved-mark.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { TOOL } from './workspace-files.ts';

/** In a lab's folder. Each line has a digest and a path from the workspace, as `sha256sum` prints them. */
const RECORD = '.handed-out';

export class HandedOut {
  readonly #workspace: string;
  readonly #lines: ReadonlySet<string>;
  /** The unpacked copy of `labs`, from which the types and Go's declarations have come. */
  #tool: Buffer | undefined;

  /** @param labs the folders of the workspace's labs. A lab without a record has no file that is known to be unchanged. */
  constructor(workspace: string, labs: readonly string[]) {
    this.#workspace = workspace;
    this.#lines = new Set(
      labs.flatMap((lab) => orNothing(() => readFileSync(join(lab, RECORD), 'utf8').split(/\r?\n/)) ?? []),
    );
  }

  /** True if a lab has brought a file to this place, whatever is there now. */
  has(way: string): boolean {
    return this.#lines.values().some((line) => line.endsWith(`  ${way}`));
  }

  /** True if replacing this file loses nobody's work. */
  isUnchanged(way: string): boolean {
    const path = join(this.#workspace, way);
    const bytes = orNothing(() => (lstatSync(path).isFile() ? readFileSync(path) : undefined));
    if (bytes === undefined) return false;
    if (this.#lines.has(lineOf(way, bytes))) return true;
    if (way.endsWith(`/${SOLVED_MARK}`)) return /^[\da-f\s]*$/.test(bytes.toString());
    if (way === TOOL) return this.#isInTool('package/package.json');
    // `addSdk` gives the modules other names.
    return (
      /^types\/labs\/|(^|\/)lab\/lab\.go$/.test(way) &&
      this.#isInTool(withUnixLines(bytes).replaceAll('.sdk.js', '.js'))
    );
  }

  #isInTool(latin1: string): boolean {
    this.#tool ??= orNothing(() => gunzipSync(readFileSync(join(this.#workspace, TOOL))));
    return this.#tool?.includes(latin1, 0, 'latin1') ?? false;
  }
}

/** Records the files that a lab has brought. @param ways their paths from `staged`, and from the workspace. */
export function recordHandout(lab: string, staged: string, ways: readonly string[]): void {
  const text = ways.map((way) => `${lineOf(way, readFileSync(join(staged, way)))}\n`).join('');
  writeWhole(join(lab, RECORD), text);
}

function lineOf(way: string, bytes: Buffer): string {
  return `${hash('sha256', Buffer.from(withUnixLines(bytes), 'latin1'))}  ${way}`;
}

/** Git on Windows changes the ends of lines. */
function withUnixLines(bytes: Buffer): string {
  return bytes.toString('latin1').replaceAll('\r\n', '\n');
}
