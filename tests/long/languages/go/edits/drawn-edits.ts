import { expect } from 'vitest';
import { RandomStream } from '../../../../../src/base/random.ts';
import { type CliRun, reportedRuns } from '../../../../cli/labs.ts';
import { EditedModule, REACHED, seeing, TEST } from './edited-module.ts';

export const SEED = Number(process.env.LABS_EDIT_SEED ?? 1);

/** An edit yields whenever the module is to be tested. It may clean up afterwards. */
type Edit = (module: EditedModule, random: RandomStream) => Generator<void>;

const EDITS: Record<string, Edit> = {
  *'a body, and then the same size and time'(module) {
    yield module.renumber('server');
    yield module.renumber('server');
  },
  *'code that the tests reach'(module, random) {
    yield module.renumber(random.pick(REACHED));
  },
  *'the tester'(module) {
    yield module.renumber('tester');
  },
  *'a new test'(module) {
    yield module.change({ 'kv/kv_test.go': ['output))\n}', 'output))\n}\n\nfunc TestNew(t *testing.T) {}'] });
  },
  *'an import'(module) {
    yield module.change({
      'kv/server.go': ['"fmt"', '"fmt"; import "container/ring"', 'size)', 'size, ring.New(3).Len())'],
    });
  },
  *'a new file'(module) {
    yield module.change({ 'kv/new.go': seeing('"new"') });
  },
  *'a deleted file'(module) {
    yield module.change({ 'kv/spare.go': null });
  },
  *'a build tag'(module) {
    yield module.change({ 'kv/tagged.go': ['!never', 'never'] });
  },
  *'an embedded file'(module) {
    const embeds = seeing('text', 'import _ "embed"\n//go:embed text.txt\nvar text string');
    yield module.change({ 'kv/embeds.go': embeds, 'kv/text.txt': 'one' });
    yield module.change({ 'kv/text.txt': 'two' });
    module.change({ 'kv/embeds.go': null });
  },
  // This changes what `panic(nil)` does.
  *'go.mod'(module) {
    yield module.change({ 'go.mod': ['1.19', '1.22'] });
  },
  *'a finding of vet'(module) {
    yield module.change({ 'kv/server.go': ['"%d"', '"%s"'] });
    module.change({ 'kv/server.go': ['"%s"', '"%d"'] });
  },
};

function outcomeOf(run: CliRun) {
  return reportedRuns(run).map(({ id, status, digest, failure }) => ({
    id,
    status,
    digest,
    message: failure?.message,
  }));
}

/**
 * Makes all edits in a drawn order. After each, the usual build must give what `--no-cache` gives, which leaves the build to the
 * `go` command.
 */
export async function expectNoStaleBuild(machine: 'native' | 'wasm'): Promise<void> {
  const random = new RandomStream(SEED, 'edits');
  const module = new EditedModule();
  const command = [...TEST, '--machine', machine];
  let previous = outcomeOf(await module.labs(...command));
  const calls: string[] = [];
  for (const [name, edit] of random.shuffle(Object.entries(EDITS))) {
    for (const _ of edit(module, random)) {
      const quick = await module.labs(...command);
      const binaries = module.binaries();
      const fresh = await module.labs(...command, '--no-cache');
      expect(outcomeOf(quick), name).toEqual(outcomeOf(fresh));
      expect(outcomeOf(fresh), `${name} has an effect`).not.toEqual(previous);
      expect(binaries, `the bytes after ${name}`).toEqual(expect.arrayContaining(module.binaries()));
      expect(fresh.calls).toContain('go test');
      previous = outcomeOf(fresh);
      calls.push(...quick.calls);
    }
  }
  if (machine === 'native') expect(calls).toContain('link');
}
