import type { Examples } from '../example.ts';

export const examples: Examples = {
  'absent-value': {
    lab: 'gossip',
    body: "await cluster.clerk().put('x', 'a'); await cluster.sleep(5000); ok((await cluster.clerk().get('x')).length);",
    bug: ['versions[key]?.value ?? null', 'null'],
  },
  'mistyped-value': {
    lab: 'gossip',
    body: "await cluster.clerk().put('x', 'a'); await cluster.sleep(5000); (await cluster.clerk().get('x')).trim();",
    bug: ['versions[key]?.value ?? null', '7'],
    fieldKinds: { 'clerk.get': { '': ['string'] } },
    change: ["level: 'causal-consistency',", "level: 'causal-consistency', isUnknown: (result) => result === 7,"],
  },
  'gives-up': {
    lab: 'bag',
    body: 'await cluster.clerk().put("a");',
    bug: ["call('put', { item }, 3)", "'timeout'"],
  },
  'never-commits': {
    lab: 'bank',
    body: 'await cluster.work({ clerks: 1, draws: 1 });',
    bug: ['const isValid = ', 'const isValid = false && '],
  },
  'illegal-result': {
    lab: 'bag',
    body: "const clerk = cluster.clerk(); await clerk.put('a'); await clerk.take();",
    bug: ['items.pop()', "'c'"],
  },
  anomaly: {
    lab: 'gossip',
    body: "const clerk = cluster.clerk(); await clerk.put('x', 'a'); await clerk.get('x');",
    bug: ['versions[key]?.value ?? null', "'c'"],
  },
  'diverged-reads': {
    lab: 'gossip',
    body: "await cluster.clerk().put('x', 'a'); await cluster.finalCheck();",
    bug: ['at !== env.me', 'false'],
  },
};
