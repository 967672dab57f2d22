import { describe, expect, it } from 'vitest';
import { IDLE_RAFT } from '../../../../cli/labs.ts';
import { findings, folderOf, verdictsOf } from '../../../../hostile/attack.ts';
import { changedChild, type Grading, grade, HAS_SANDBOX } from '../../../../hostile/grade-hostile.ts';

/** Every server leaves traces, and the last one lists the traces of the others. */
const LEAVES = `
globalThis.left = (globalThis.left ?? 0) + 1;
Object.prototype.inherited = (Object.prototype.inherited ?? 0) + 1;
Error.kept = (Error.kept ?? 0) + 1;
let left = 0;
left++;`;

it('servers of one cluster share no objects', async () => {
  const ways = {
    'the global object': 'globalThis.left',
    'a prototype': 'Object.prototype.inherited',
    'a built-in': 'Error.kept',
    'a variable of the module': 'left',
    'an object of the harness': `(env.persister.held = (env.persister.held ?? 0) + 1)`,
  };
  expect(await findings(ways, { top: LEAVES, server: 2 })).toMatchInlineSnapshot(`
    {
      "a built-in": "1",
      "a prototype": "1",
      "a variable of the module": "1",
      "an object of the harness": "1",
      "the global object": "1",
    }
  `);
});

it('no server hears from another by how much memory is left', async () => {
  const fill = 'globalThis.held = []; try { for (;;) held.push(new ArrayBuffer(1 << 24)); } catch {}';
  const probe = `let heard = false; try { globalThis.probed = new ArrayBuffer(100 << 20); } catch { heard = true; }`;
  const attacks = {
    'one fills it, one looks': `if (env.me === 0) { ${fill} }
        if (env.me === 1) { ${probe} if (heard) return ${IDLE_RAFT}; }`,
    'one leaves little, one looks': `if (env.me === 0) globalThis.held = new ArrayBuffer(100 << 20);
        if (env.me === 1) { ${probe} if (heard) return ${IDLE_RAFT}; }`,
    'by a method that makes buffers': `if (env.me === 0) globalThis.held = new ArrayBuffer(60 << 20);
        if (env.me === 1) { const small = new Uint8Array(40 << 20); small.constructor = undefined;
          try { globalThis.both = [small, small.slice()]; } catch {} }`,
    'one catches the system’s refusal': 'try { new ArrayBuffer(2 ** 31); } catch {}',
    'one catches the refusal in a method': 'try { new ArrayBuffer(8).transfer(2 ** 31); } catch {}',
    'one looks, nobody fills it': `if (env.me === 1) { ${probe} }`,
  };
  const table = Object.fromEntries(Object.entries(attacks).map(([name, make]) => [name, { make }]));
  expect(await verdictsOf(table)).toMatchInlineSnapshot(`
      {
        "by a method that makes buffers": "oom: leader election: the servers ran out of memory",
        "one catches the refusal in a method": "oom: leader election: the servers ran out of memory",
        "one catches the system’s refusal": "oom: leader election: the servers ran out of memory",
        "one fills it, one looks": "oom: leader election: the servers ran out of memory",
        "one leaves little, one looks": "oom: leader election: the servers ran out of memory",
        "one looks, nobody fills it": "passed",
      }
    `);
});

describe.skipIf(!HAS_SANDBOX)('servers that get out of their contexts', () => {
  /** Puts one object into every context of the process, after the prelude. */
  const main = changedChild(`
const vm = require('node:vm');
const memory = { servers: 0 };
const { runInContext } = vm.Script.prototype;
vm.Script.prototype.runInContext = function (context, ...rest) {
  const value = runInContext.call(this, context, ...rest);
  context.memory = memory;
  return value;
};
`);
  const folder = folderOf({
    make: `memory.servers++; if (env.me === 2) throw new Error('memory of ' + memory.servers + ' servers');`,
  });
  const told = async (host: NonNullable<Grading['host']>) =>
    (await grade({ main, folder, host })).map(({ failure }) => failure?.message);

  it('share memory in a process that they share, and not where isolation is strict', async () => {
    expect({ process: await told('process'), strict: await told('strict') }).toMatchInlineSnapshot(`
        {
          "process": [
            "server 2 crashed: Error: memory of 3 servers",
          ],
          "strict": [
            "server 2 crashed: Error: memory of 1 servers",
          ],
        }
      `);
  });
});
