import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { Channel, interrupted, Mutex, WaitGroup } from './threads.ts';

/** Returns the links of a page. */
type Fetch = (url: string) => Promise<readonly string[]>;

/** Fetches one page after the other, depth first. */
async function serial(url: string, fetch: Fetch, fetched = new Set<string>()): Promise<void> {
  if (fetched.has(url)) return;
  fetched.add(url);
  for (const link of await fetch(url)) await serial(link, fetch, fetched);
}

/** Pages that some thread has begun to fetch. The lock protects the set. */
interface Fetched {
  readonly lock: Mutex;
  readonly urls: Set<string>;
}

/** Has a thread for each link. */
async function concurrentMutex(url: string, fetch: Fetch, fetched: Fetched): Promise<void> {
  await fetched.lock.lock();
  const isFetched = fetched.urls.has(url);
  await interrupted();
  fetched.urls.add(url);
  fetched.lock.unlock();
  if (isFetched) return;
  const threads = new WaitGroup();
  for (const link of await fetch(url)) {
    threads.add(1);
    void concurrentMutex(link, fetch, fetched).then(() => threads.done());
  }
  await threads.wait();
}

/** Has a coordinator that starts a worker for each page. The set of pages is the coordinator's own. */
async function concurrentChannel(url: string, fetch: Fetch): Promise<void> {
  const links = new Channel<readonly string[]>();
  void links.send([url]);
  const fetched = new Set<string>();
  for (let workers = 1; workers > 0; workers--) {
    for (const link of await links.receive()) {
      if (fetched.has(link)) continue;
      fetched.add(link);
      workers++;
      void fetch(link).then((found) => links.send(found));
    }
  }
}

const CRAWLERS: Readonly<Record<string, (url: string, fetch: Fetch) => Promise<void>>> = {
  serial,
  mutex: (url, fetch) => concurrentMutex(url, fetch, { lock: new Mutex(), urls: new Set() }),
  channel: concurrentChannel,
};

export interface CrawlerOptions {
  /** Node ids of the web servers. The first word of a URL is the place of its server in this list. */
  servers: readonly number[];
}

/** A crawler that the harness calls with a style and a first page, and that returns when it takes itself to be done. */
export function crawler(runtime: NodeRuntime<CrawlerOptions>): Program {
  const fetch: Fetch = async (url) => {
    const server = runtime.options.servers[Number.parseInt(url, 10)] as number;
    return (await callUntilAnswered<readonly string[] | null>(runtime, server, 'Fetch', url)) ?? [];
  };
  return { onRpc: () => null, onCall: (style, [url]) => CRAWLERS[style]?.(url as string, fetch) };
}
