import { LabsError } from '../../base/errors.ts';

/** The exports of the optional packages that the queue needs. */
export interface QueuePackages {
  bullmq: typeof import('bullmq');
  Redis: typeof import('ioredis').Redis;
}

const CONNECT_MS = 5_000;

/** @throws LabsError when the packages are not installed. */
export async function loadQueuePackages(): Promise<QueuePackages> {
  try {
    const [bullmq, { Redis }] = await Promise.all([import('bullmq'), import('ioredis')]);
    return { bullmq, Redis };
  } catch (cause) {
    throw new LabsError('no-queue', 'the npm packages for grading through a Redis job queue are not installed', {
      hint: 'install them with `npm install bullmq ioredis`, or split the grading with --shard, which needs no queue',
      cause,
    });
  }
}

/**
 * Connects to Redis or Valkey. The connection is restored by itself after a loss.
 *
 * @throws LabsError when the address makes no sense, or no server answers there.
 */
export async function connect({ Redis }: QueuePackages, url: string): Promise<InstanceType<QueuePackages['Redis']>> {
  const shown = withoutPassword(url);
  const probe = new Redis(url, { lazyConnect: true, connectTimeout: CONNECT_MS, retryStrategy: () => null });
  // `connect` reports the same error.
  probe.on('error', () => {});
  try {
    await probe.connect();
    await probe.ping();
  } catch (cause) {
    throw new LabsError('no-redis', `no Redis answers at ${shown}: ${(cause as Error).message}`, {
      hint: 'check that Redis is running and can be reached from this machine',
      cause,
    });
  } finally {
    probe.disconnect();
  }
  const connection = new Redis(url, { maxRetriesPerRequest: null });
  let isLost = false;
  connection.on('error', (error) => {
    if (!isLost) console.error(`lost the connection to ${shown} (${error.message}); trying again`);
    isLost = true;
  });
  connection.on('ready', () => {
    isLost = false;
  });
  return connection;
}

/** @throws LabsError when the text is not the address of a Redis. */
export function withoutPassword(url: string): string {
  const address = URL.canParse(url) ? new URL(url) : undefined;
  if (address === undefined || !['redis:', 'rediss:'].includes(address.protocol)) {
    throw new LabsError('bad-option', `--redis expects the address of a Redis server, but got '${url}'`, {
      hint: 'an address is redis://HOST:6379, or rediss://HOST:6379 with TLS',
    });
  }
  if (address.password !== '') address.password = '…';
  return decodeURI(address.href);
}
