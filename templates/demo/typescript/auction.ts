// An auction on two servers. The primary takes the bids, and copies them to the backup in the background.
// A clerk is a client. It may talk to either server.
import type { Clerk, Env, Server } from 'labs/auction';
import type { Peer } from 'labs/lab';

interface Bid {
  amount: number;
}

export function makePrimary({ peers }: Env): Server {
  const [backup] = peers.backup;
  let highest = 0;
  return {
    rpc: {
      PlaceBid({ amount }: Bid) {
        highest = Math.max(highest, amount);
        void call(backup, 'Copy', { amount });
        return {};
      },
      GetHighest() {
        return { amount: highest };
      },
    },
  };
}

export function makeBackup({ peers }: Env): Server {
  const [primary] = peers.primary;
  let copy = 0;
  return {
    rpc: {
      Copy({ amount }: Bid) {
        copy = Math.max(copy, amount);
        return {};
      },
      PlaceBid(bid: Bid) {
        return call(primary, 'PlaceBid', bid);
      },
      GetHighest() {
        return call(primary, 'GetHighest', {});
      },
    },
  };
}

export function makeClerk({ me, peers }: Env): Clerk {
  const [server] = me % 2 === 0 ? peers.primary : peers.backup;
  return {
    async bid(amount) {
      await call(server, 'PlaceBid', { amount });
    },
    async highestBid() {
      const { amount } = await call<Bid>(server, 'GetHighest', {});
      return amount;
    },
  };
}

/** Repeats a request until it is answered. A bid that arrives twice does no harm. */
async function call<Reply>(peer: Peer, method: string, args: object): Promise<Reply> {
  for (;;) {
    const reply = await peer.call<Reply>(method, args);
    if (reply !== undefined) return reply;
  }
}
