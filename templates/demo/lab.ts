// The tests of a small auction. They are written like those of a lecturer's lab.
import { defineLab, type NodeEnv, type RpcHandlers } from 'labs/lab';

export interface Server {
  rpc: RpcHandlers;
}

export interface Clerk {
  bid(amount: number): Promise<void>;
  /** Returns 0 before the first bid. */
  highestBid(): Promise<number>;
}

interface Nodes {
  primary: Server;
  backup: Server;
}

export type Env = NodeEnv<keyof Nodes>;

const lab = defineLab<Nodes, Clerk, number>({
  name: 'auction',
  title: 'An auction',
  languages: ['typescript', 'go'],
  nodes: { primary: { make: 'makePrimary', count: 1 }, backup: { make: 'makeBackup', count: 1 } },
  clerk: { make: 'makeClerk', methods: ['bid', 'highestBid'] },
  model: {
    initial: 0,
    steps: {
      bid: (highest, amount) => ({ state: Math.max(highest, amount) }),
      highestBid: (highest) => ({ state: highest, result: highest }),
    },
    draw: (random) => (random.int(0, 1) === 0 ? ['highestBid'] : ['bid', random.int(1, 1000)]),
    reads: [['highestBid']],
  },
  parts: { auction: { title: 'An auction on two servers' } },
});

lab.test('auction/late-copy', { title: 'clerks see a bid before the backup has its copy' }, async (cluster) => {
  const atPrimary = cluster.clerk();
  const atBackup = cluster.clerk();
  await atPrimary.bid(10);
  await cluster.sleep(100);
  cluster.hold({ method: 'Copy' });
  await atPrimary.bid(20);
  await atBackup.highestBid();
});
