// What one screen prints, the next command accepts.

import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, vi } from 'vitest';
import { remembered } from '../../../src/base/remembered.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
import { useOwnCache } from '../../own-cache.ts';
import { checkProperty } from '../../property.ts';
import { type BuggySolution, courseOf, planted } from '../failures/explain-bug.ts';
import { IN_GO, IN_TYPESCRIPT } from '../round/selfcheck/planted-bugs/bugs.ts';

useOwnCache();
beforeEach(() => {
  for (const name of ['LABS_NO_CACHE', 'CI']) vi.stubEnv(name, undefined);
});
afterEach(() => vi.unstubAllEnvs());

const WHO = String.raw`(?<who>\S+(?: \d+)?) {2,}(?<text>.*)`;
const TIME = String.raw`(?<time>[\d,.]+ ms)`;
/** The rows of a history, and those of a store's table. */
const ROWS = [
  RegExp(String.raw`^. +${TIME} #(?<event>\d+) +${WHO}`, 'gm'),
  RegExp(String.raw`^  #(?<event>\d+) +(?:${TIME} )?${WHO}`, 'gm'),
];
const CHANGE =
  /^(?:restarts: |gets a snapshot: )?([\w.#]+(?:\[[^\]]+\][\w.#]*)*) (?:= |removed|(?:none|null|nil|true|false|[-\d"{[]).* → )/;

async function giveRowsBack(bug: BuggySolution): Promise<void> {
  const { folder: cwd } = planted(bug);
  const command = ['explain', `${bug.test}@1v9`, '--submission', '.', '--course', courseOf(bug)];
  const answerTo = remembered(async (options: string) => {
    const { stdout, stderr } = await labs([...command, ...JSON.parse(options)], { cwd });
    return stdout + stderr;
  });
  const ask = (...options: string[]) => answerTo(JSON.stringify(options));
  const screen = await ask();
  const rows = ROWS.flatMap((pattern) => [...screen.matchAll(pattern)].map(({ groups }) => groups!));
  fc.pre(rows.length > 0);
  for (const { event, time, who, text } of rows) {
    expect(await ask('--at', `#${event}`)).toContain(`event ${event},`);
    // In the table of a hang, this row belongs to no server.
    if (who === 'faults') continue;
    if (time === undefined) {
      const [, table] = /(\w+\[[\d,-]+\]) = /.exec(text) ?? [];
      if (table) expect(await ask('--var', table, '--server', who)).toMatch(/: \d+ changes?/);
      expect(await ask('--rpc', '--server', who)).toContain('RPCs and operations');
      continue;
    }
    const hasEvent = RegExp(`(#|event )${event}\\b`);
    const filters = ['--server', who, '--from', time, '--to', time, '--no-fold'];
    expect(await ask('--at', time, '--server', who)).toMatch(hasEvent);
    const [, name] = CHANGE.exec(text) ?? [];
    if (name) expect(await ask('--var', name, ...filters), text).toMatch(hasEvent);
    const [, line] = /\[(\S+:\d+)\]$/.exec(text) ?? [];
    if (line) expect(await ask('--line', line, ...filters), text).toMatch(hasEvent);
    const [, call] = /^(?:gets .* from|returns from) (\w+\(.*\))$/.exec(text) ?? [];
    if (call) expect(await ask('--rpc', call, ...filters), text).toMatch(hasEvent);
  }
}

function checkBugs(title: string, bugs: [string, BuggySolution][], test: RegExp, count: number): void {
  const byName = new Map(bugs.filter(([, bug]) => test.test(bug.test)));
  const names = fc.noShrink(fc.noBias(fc.constantFrom(...byName.keys())));
  checkProperty(
    title,
    fc.property(names, (name) => giveRowsBack(byName.get(name)!)),
    count,
  );
}

describe('the names, times and numbers of a row lead back to it', () => {
  checkBugs('in Raft', IN_TYPESCRIPT, /^raft/, 8);
  checkBugs('in a store', IN_TYPESCRIPT, /^kv/, 8);
  checkBugs('in a sharded store', IN_TYPESCRIPT, /^shardkv/, 8);
  describe.skipIf(!hasGo())('in Go', () => checkBugs('in a store', IN_GO, /kv/, 4));
});
