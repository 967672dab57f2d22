import type { Examples } from '../example.ts';

export const examples: Examples = {
  'absent-value': {
    lab: 'gossip',
    body: "await cluster.clerk().put('x', 'a'); await cluster.sleep(5000); ok((await cluster.clerk().get('x')).length);",
    bug: ['versions[key]?.value ?? null', 'null'],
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
