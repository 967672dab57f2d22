import type { Examples } from '../example.ts';

const MACHINE = 'shardctrler/ctrler-machine.ts';

function answering(answer: string) {
  const find = 'return this.configs[num] ?? this.latest();';
  return [{ file: MACHINE, find, replace: `const config = this.configs[num] ?? this.latest(); return ${answer};` }];
}

/** Only the clerks of the short runs have colons in the names of their servers. */
function renamed(value: string): string {
  return `JSON.parse(JSON.stringify(${value}).replace(/(-\\d+):/g, '$1;'))`;
}

function applying(replace: string) {
  return [{ file: MACHINE, find: 'this.configs.push(changed(this.latest(), change));', replace }];
}

export const examples: Examples = {
  'wrong-config': 'C16',
  'stale-config': { patches: answering('config.num === 3 ? FIRST_CONFIG : config'), test: 'shardctrler/late-copies' },
  'two-configs': { patches: answering(`num < 0 ? config : ${renamed('config')}`), test: 'shardctrler/swarm' },
  'misplaced-shards': 'C04',
  'unbalanced-config': 'C15',
  'needless-moves': 'C02',
  'wrong-config-count': 'C17',
  'misapplied-change': {
    patches: applying('if (!/-\\d+:/.test(JSON.stringify(change))) this.configs.push(changed(this.latest(), change));'),
    test: 'shardctrler/swarm',
  },
  'answer-without-leader': {
    patches: [
      {
        file: 'shardctrler/server.ts',
        find: 'raft: replica.raft',
        replace: 'raft: { rpc: replica.raft.rpc, getState: () => ({ ...replica.raft.getState(), isLeader: false }) }',
      },
    ],
    test: 'shardctrler/same-config-on-servers',
  },
  'unrequested-change': {
    patches: applying(`this.configs.push(changed(this.latest(), ${renamed('change')}));`),
    test: 'shardctrler/swarm',
  },
};
