import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { commonModulesFolder } from '../../../../src/languages/go/build/common-modules.ts';
import { compileGo } from '../../../../src/languages/go/build/compile.ts';
import { findLabTree } from '../../../../src/languages/go/build/go-target.ts';
import { preparationTool } from '../../../../src/languages/go/build/preparation-tool.ts';
import { findToolchain } from '../../../../src/languages/go/build/toolchain.ts';
import { compileModule } from '../../../../src/languages/go/wasm/web-assembly.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { type Changes, changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

/** A field, a data race, and a panic in the second leader. They move nearly all of the program's data. */
const EDIT: Changes = {
  'raft/raft.go': ['type Raft struct {', 'type Raft struct {\n\tledIn map[int]bool'],
  'raft/election.go': [
    '\t\trf.mu.Lock()\n\t\tif rf.role == leader {',
    '\t\tterm := rf.currentTerm\n\t\trf.mu.Lock()\n\t\tif rf.role == leader || term < 0 {',
  ],
  'raft/replication.go': [
    '\trf.role = leader\n',
    '\trf.role = leader\n\tif rf.currentTerm > 1 {\n\t\trf.ledIn[rf.currentTerm] = true\n\t}\n',
  ],
};

/** @param cache the folder of the rewritten libraries. */
async function moduleOf(changes: Changes, cache: string): Promise<Buffer> {
  const toolchain = findToolchain();
  const { code } = await compileGo({
    target: known(findLabTree(changedReference(changes)), 'hand-out'),
    entry: 'raft',
    toolchain,
    preparationTool: await preparationTool(toolchain, false),
    commonModules: commonModulesFolder(),
    isRewritten: true,
    isInstrumented: true,
    libraryStem: join(cache, 'library-'),
  });
  return Buffer.from(code, 'base64');
}

describe.skipIf(!hasGo())('a split module', () => {
  test('keeps its library over an edit, on the disk and in V8, and does not depend on earlier builds', async () => {
    const cache = folderWith({});
    const [before, after] = [await moduleOf({}, cache), await moduleOf(EDIT, cache)];
    expect(after.equals(before)).toBe(false);
    expect(readdirSync(cache)).toHaveLength(1);
    expect(known(compileModule(after).library, 'library')).toBe(compileModule(before).library);
    expect(after.equals(await moduleOf(EDIT, folderWith({})))).toBe(true);
  });

  test('has the digest, races, stacks and variables of the module that the linker wrote', async () => {
    const cwd = changedReference(EDIT);
    const seenWith = async (LABS_GO_REWRITE: string) => {
      const env = { LABS_GO_REWRITE };
      const args = ['test', '2A/re-election', '--seeds', '1', '--jobs', '1', '--reporter', 'json'];
      const [{ digest, failure, findings }] = JSON.parse((await labs(args, { cwd, env })).stdout).parts[0].tests;
      const { stdout: explanation } = await labs(['explain', '2A/re-election@1'], { cwd, env });
      return { digest, failure, findings, explanation };
    };
    const split = await seenWith('on');
    expect(split.failure.stack.join()).toContain('becomeLeader');
    expect(JSON.stringify(split.findings)).toContain('currentTerm');
    expect(split.explanation).toMatch(/ election\.go:\d+: rf\.currentTerm\+\+.* rf\.currentTerm = 2\n/s);
    expect(split).toEqual(await seenWith('off'));
  });
});
