import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const AT_MOST_ONCE_BUGS: readonly SystemBug[] = [
  {
    id: 'X01',
    name: 'executes-copies',
    system: 'at-most-once',
    bug: 'The server executes every copy of a request that arrives.',
    rule: 'the server looks for the XID, and returns the earlier result (lecture 2, at-most-once RPC)',
    expected: 'linearizability',
    shownBy: { workload: 'records', topology: 'rack', faults: 'late-copies', seeds: 5, requests: 1000 },
    patches: [{ file: 'rpc/server.ts', find: 'if (result !== undefined) return { result };', replace: '' }],
  },
  {
    id: 'X02',
    name: 'same-xid',
    system: 'at-most-once',
    bug: 'All clients use the same numbers for their requests.',
    rule: 'each client has a unique id, for example a big random number (lecture 2)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'rack', faults: 'none', seeds: 5, requests: 1000 },
    patches: [{ file: 'rpc/client.ts', find: 'Math.random().toString(36).slice(2, 10)', replace: "'client'" }],
  },
  {
    id: 'X03',
    name: 'forgets-too-much',
    system: 'at-most-once',
    bug: 'A request whose result the server has discarded counts as a new one.',
    rule: 'results are discarded when the client has them, and older requests are ignored (lecture 2)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'rack', faults: 'late-copies', seeds: 5, requests: 1000 },
    patches: [{ file: 'rpc/server.ts', find: 'if (this.#replies.isOld(xid)) return null;', replace: '' }],
  },
  {
    id: 'X04',
    name: 'new-xid',
    system: 'at-most-once',
    bug: 'A client sends a request again under a new XID.',
    rule: 'a request that is sent again has the same XID (lecture 2, at-most-once RPC)',
    expected: 'linearizability',
    shownBy: { workload: 'records', topology: 'rack', faults: 'message-loss', seeds: 5, requests: 1000 },
    patches: [
      {
        file: 'rpc/client.ts',
        find: 'const reply = await this.#send({ call, xid, seen: this.#seen });',
        replace: 'const reply = await this.#send({ call, xid: { ...xid, seq: ++this.#seq }, seen: 0 });',
      },
    ],
  },
];
