import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { crawler } from '../compare/systems/crawler.ts';
import { atMostOnce, bestEffort, slowServer } from '../compare/systems/rpc.ts';
import { rack, threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';
import { recordsIn } from './records-in.ts';

/** Time after which nobody believes any more that a crawler ends, ms. */
const LONGEST_CRAWL_MS = 10_000;

/** The state of things when a crawler takes itself to be done. */
interface Crawl {
  isDone: boolean;
  ms: number;
  /** URLs in the order in which the web servers were asked for them. */
  fetched: readonly string[];
}

/** Lets a crawler begin at the home page. The style is that of a function of `crawler.ts`. */
async function crawl({ world, system }: Stage, style: 'serial' | 'mutex' | 'channel'): Promise<Crawl> {
  const startMs = world.nowMs;
  const [crawler] = system.clients as [SimNode];
  const done = world.call(crawler, style, ['0/home']).then(() => true);
  const isDone = await Promise.race([done, world.sleep(LONGEST_CRAWL_MS).then(() => false)]);
  const ms = world.nowMs - startMs;
  const fetched = await Promise.all(system.servers.map((server) => world.call(server, 'visits', [])));
  return { isDone, ms, fetched: fetched.flatMap((urls) => JSON.parse(urls as string) as string[]) };
}

function castOf(stage: Stage): Record<'client' | 'server' | 'reader', SimNode> {
  const [client, reader] = stage.system.clients as [SimNode, SimNode];
  const cast = { client, server: stage.node('server'), reader };
  stage.name(cast);
  return cast;
}

/**
 * A client puts x = 10 and then x = 20. The first request is on its way for a second, so that the client sends it again.
 *
 * @returns the value in the end.
 */
async function lateRequest(stage: Stage): Promise<string> {
  const { server, client, reader } = castOf(stage);
  stage.delay(client, server, 1_000);
  const first = stage.write(client, 'x', '10');
  await stage.sleep(1);
  stage.delay(client, server, 0.01);
  await first;
  await stage.write(client, 'x', '20');
  await stage.sleep(1_000);
  return `x = ${(await stage.read(reader, 'x')).x}`;
}

export const THREAD_QUESTIONS = askedAbout(crawler, threeRegions, {
  'go-in-front': {
    question:
      'The serial crawler fetches one page after the other. What if we just put a “go” in front of its recursive call?',
    whatIf: true,
    async play(stage) {
      const { fetched } = await crawl(stage, 'serial');
      return `it ends with ${fetched.length} of 8 pages`;
    },
    answer: 'it ends with 8 of 8 pages',
    rule: 'a thread that starts others has to wait until they have ended (lecture 2, crawler)',
    bug: 'The crawler starts a thread for each link, and does not wait for them.',
    patches: inFile('crawler/crawler.ts', { find: 'await serial(', replace: 'void serial(' }),
    anomaly: 'it ends with 1 of 8 pages',
    decidedBy: ['fetch 1/news', 'serial(0/home) → done'],
  },

  'no-lock': {
    question:
      'A page has two links to another one, so two threads ask at the same moment whether that one has been fetched. What if we leave out Lock() and Unlock()?',
    whatIf: true,
    async play(stage) {
      const { fetched } = await crawl(stage, 'mutex');
      return new Set(fetched).size === fetched.length ? 'each page is fetched once' : 'a page is fetched twice';
    },
    answer: 'each page is fetched once',
    rule: 'a lock makes checking and updating shared data atomic (lecture 2, ConcurrentMutex)',
    bug: 'The threads share the set of fetched pages without a lock.',
    patches: inFile(
      'crawler/crawler.ts',
      { remove: 'await fetched.lock.lock();' },
      { remove: 'fetched.lock.unlock();' },
    ),
    anomaly: 'a page is fetched twice',
  },

  'at-the-same-time': {
    question:
      'A fetch takes 60 to 80 ms. The home page links to three other pages, and these to four more. How long does the crawler with a thread for each link take?',
    async play(stage) {
      const { ms } = await crawl(stage, 'mutex');
      return `it takes ${Math.round(ms / 100) / 10} seconds`;
    },
    answer: 'it takes 0.2 seconds',
    rule: 'threads wait for the network at the same time (lecture 2, I/O concurrency)',
    bug: 'The crawler waits for each thread before it starts the next one.',
    patches: inFile('crawler/crawler.ts', { find: 'void concurrentMutex(', replace: 'await concurrentMutex(' }),
    anomaly: 'it takes 0.6 seconds',
  },

  'how-many-threads': {
    question:
      'The crawler starts a thread for each link. The home page links to three other pages, and these to four more. All fetches take about equally long. How many are in flight at the busiest moment?',
    async play(stage) {
      let [underWay, most] = [0, 0];
      stage.world.observers.add({
        onSend() {
          most = Math.max(most, ++underWay);
        },
        onReply() {
          underWay--;
        },
      });
      await crawl(stage, 'mutex');
      return `${most} at once`;
    },
    answer: '4 at once',
    rule: 'nothing but the number of links limits the threads (lecture 2, how many concurrent threads?)',
    bug: 'The crawler waits for each thread before it starts the next one.',
    patches: inFile('crawler/crawler.ts', { find: 'void concurrentMutex(', replace: 'await concurrentMutex(' }),
    anomaly: '1 at once',
  },

  'last-worker': {
    question:
      'The coordinator of the channel crawler receives links from a channel that nobody closes. Does it ever notice that it is done?',
    async play(stage) {
      const { isDone, fetched } = await crawl(stage, 'channel');
      const found = isDone ? `it ends with ${fetched.length} pages` : 'it waits forever';
      return found === 'it ends with 8 pages' ? `yes: ${found}` : `no: ${found}`;
    },
    answer: 'yes: it ends with 8 pages',
    rule: 'each worker sends exactly once, and the coordinator counts the workers (lecture 2, ConcurrentChannel)',
    bug: 'The coordinator does not count the workers that have sent.',
    patches: inFile('crawler/crawler.ts', { find: 'workers > 0; workers--', replace: 'workers > 0; ' }),
    anomaly: 'no: it waits forever',
  },

  'first-send': {
    question:
      'The channel crawler starts a thread that only sends the first URL into the channel. What if the coordinator sent that URL itself?',
    whatIf: true,
    async play(stage) {
      const { isDone, fetched } = await crawl(stage, 'channel');
      return isDone ? `it ends with ${fetched.length} pages` : 'it waits forever';
    },
    answer: 'it ends with 8 pages',
    rule: 'a sender waits until somebody receives, so one thread cannot do both (lecture 2, channels)',
    bug: 'The coordinator itself sends the first URL.',
    patches: inFile('crawler/crawler.ts', { find: 'void links.send([url]);', replace: 'await links.send([url]);' }),
    anomaly: 'it waits forever',
  },
});

export const RPC_QUESTIONS = askedAbout(atMostOnce, rack, {
  'late-put': {
    question:
      'With best-effort RPC, a client executes Put("x", 10) and then Put("x", 20), and both succeed. The first one was sent twice, and its original arrives last. What is x?',
    whatIf: true,
    play: lateRequest,
    answer: 'x = 20',
    rule: 'the server executes a request at most once, whatever the number of copies (lecture 2, at-most-once RPC)',
    bug: 'The client repeats requests, and the server executes whatever arrives (best-effort RPC).',
    playedOn: bestEffort,
    anomaly: 'x = 10',
    decidedBy: ['ignored', 'Put x = 10 (late)'],
  },

  'harmless-repeat': {
    question:
      'With best-effort RPC, the reply to Put("x", 10) gets lost, and the server executes the put a second time. There is no other write of x. Is best effort good enough here?',
    system: bestEffort,
    async play(stage) {
      const { server, client } = castOf(stage);
      const replies = stage.cut({ from: server, to: client });
      const writing = stage.write(client, 'x', '10');
      await stage.sleep(1);
      replies.stop();
      await writing;
      const { x } = await stage.read(client, 'x');
      return `${x === '10' ? 'yes' : 'no'}: x = ${x}`;
    },
    answer: 'yes: x = 10',
    rule: 'best effort will do for operations that change nothing when they are repeated (lecture 2)',
    bug: 'The operation adds 10 to x.',
    patches: inFile('rpc/server.ts', {
      find: 'this.#values.set(call.key, call.value);',
      replace: 'this.#values.set(call.key, String(Number(this.#values.get(call.key) ?? 0) + Number(call.value)));',
    }),
    anomaly: 'no: x = 20',
    decidedBy: [/Put x = 10$/, '⇒ x = 20'],
  },

  'lost-reply': {
    question:
      'The server has appended a record, but its reply gets lost, and the client sends the request again. How many records are there?',
    async play(stage) {
      const { server, client, reader } = castOf(stage);
      const replies = stage.cut({ from: server, to: client });
      const appending = stage.request(client, { op: 'append', key: 'list', value: 'record' });
      await stage.sleep(1);
      replies.stop();
      await appending;
      return recordsIn(stage, reader);
    },
    answer: 'one record',
    plantedBug: 'X01',
    anomaly: '2 records',
    decidedBy: [/Append list = record, XID 1$/, '⇒ list = record, record'],
  },

  'same-xid': {
    question: 'Two clients each send a put. What if both use the same XID?',
    whatIf: true,
    async play(stage) {
      const [one, two] = stage.system.clients as [SimNode, SimNode];
      stage.name({ C1: one, server: stage.system.servers, C2: two });
      await stage.write(one, 'x', '1');
      await stage.write(two, 'y', '2');
      const { y } = await stage.read(one, 'y');
      return y === '2'
        ? 'both requests are executed'
        : 'the second put is not executed, although its client gets an answer';
    },
    answer: 'both requests are executed',
    plantedBug: 'X02',
    anomaly: 'the second put is not executed, although its client gets an answer',
    decidedBy: ['C2 → server: Put', 'C2 → server: Put'],
  },

  'table-size': {
    question:
      'A client has made a hundred requests. How many results does the server keep in case a duplicate arrives?',
    async play(stage) {
      const { server, client } = castOf(stage);
      for (let i = 0; i < 100; i++) await stage.write(client, 'x', String(i));
      const kept = await stage.call(server, 'remembered');
      stage.note(`results in the server’s table: ${kept}`);
      return `it keeps ${kept} of the 100 results`;
    },
    answer: 'it keeps 1 of the 100 results',
    rule: 'with every request, the client reports the number up to which it has seen all replies (lecture 2)',
    bug: 'The server never forgets a result.',
    patches: inFile('rpc/server.ts', { remove: 'this.#replies.forget(xid.client, seen);' }),
    anomaly: 'it keeps 100 of the 100 results',
  },

  'when-to-forget': {
    question:
      'The client says that it has the result of Put("x", 10), so the server discards it, and executes Put("x", 20). Then an old copy of the first request arrives. Is x = 10 again?',
    async play(stage) {
      const found = await lateRequest(stage);
      return found === 'x = 20' ? `no: ${found}` : `yes: ${found}`;
    },
    answer: 'no: x = 20',
    plantedBug: 'X03',
    anomaly: 'yes: x = 10',
    decidedBy: ['ignored', '(late) ⇒ x = 10'],
  },

  'while-it-runs': {
    question:
      'The handler of an append takes a second. The client times out, and retries while the server has no result yet. How many records are there in the end?',
    system: slowServer,
    async play(stage) {
      const { client, reader } = castOf(stage);
      await stage.request(client, { op: 'append', key: 'list', value: 'record' });
      return recordsIn(stage, reader);
    },
    answer: 'one record',
    rule: 'a request that is being executed is marked as pending, and its duplicates wait (lecture 2)',
    bug: 'The server checks only for requests that already have a result.',
    patches: inFile('rpc/server.ts', { remove: 'this.#running.get(name) ?? ' }),
    anomaly: '4 records',
    decidedBy: ['server: list = record', 'server: list = record, record'],
  },

  'server-restarts': {
    question:
      'The server has appended a record to its disk, and crashes before it could reply. The client asks the restarted server again. How many records are there?',
    async play(stage) {
      const { server, client, reader } = castOf(stage);
      stage.crashAfter(server, 'persist');
      const appending = stage.request(client, { op: 'append', key: 'list', value: 'record' });
      await stage.sleep(100);
      stage.restart(server);
      await appending;
      return recordsIn(stage, reader);
    },
    answer: 'one record',
    rule: 'the server writes to its disk which requests it has executed (lecture 2)',
    bug: 'The table of executed requests is in memory only, so the restarted server treats the duplicate as a new request.',
    patches: inFile('rpc/server.ts', {
      find: 'this.#execute(JSON.parse(line))',
      replace: 'this.#apply(JSON.parse(line).call)',
    }),
    anomaly: '2 records',
    decidedBy: [/Append list = record, XID 1$/, '⇒ list = record, record'],
  },

  'table-in-snapshot': {
    question:
      'The reply to an append gets lost. The server replaces its log by a snapshot, and restarts. Then the client sends the append again. How many records are there?',
    async play(stage) {
      const { server, client, reader } = castOf(stage);
      const other = stage.node('client 2');
      const appending = stage.request(client, { op: 'append', key: 'list', value: 'record' });
      await stage.sleep(0.001);
      stage.partition([client]);
      await stage.sleep(1);
      // These writes fill the log.
      for (const size of [60_000, 60_000, 1]) await stage.write(other, 'x', '.'.repeat(size));
      stage.restart(server);
      stage.connectAll();
      await appending;
      return recordsIn(stage, reader);
    },
    answer: 'one record',
    rule: 'the disk has the duplicate information as long as it has the data (lecture 2, what if the server crashes?)',
    bug: 'The snapshot has only keys and values.',
    patches: inFile('rpc/server.ts', { find: 'new ReplyTable(replies)', replace: 'new ReplyTable()' }),
    anomaly: '2 records',
    decidedBy: [/Append list = record, XID 1$/, '⇒ list = record, record'],
  },
});
