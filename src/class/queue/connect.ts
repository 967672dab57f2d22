import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import type { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { LabsError } from '../../base/errors.ts';
import { orElse } from '../../base/or-else.ts';
import { packagePath } from '../../base/package-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { KEPT_S } from './unit-job.ts';

const CONNECT_MS = 5_000;
/** A connection is made anew if an answer takes this long. Workers wait for a job for 10 s at most. */
const SILENT_MS = 30_000;

/** The address of a Redis server. */
interface Address {
  /** With the password escaped. */
  url: string;
  /** Without the password. */
  shown: string;
  password: string;
}

/**
 * Hides Lua's `redis` behind one that gives an expiry to each new key. A command that moves an item has two keys. It also drops
 * BullMQ's stream of events, which nobody reads, and which would keep a copy of every result.
 */
const PRELUDE = `
local redis = (function(real)
  local function expire(key)
    if type(key) == 'string' and key:sub(1, 5) == 'bull:' and real.call('TTL', key) == -1 then
      real.call('EXPIRE', key, ${KEPT_S})
    end
  end
  local function expiring(call)
    return function(command, ...)
      if command == 'XADD' then return '0-0' end
      local reply = call(command, ...)
      local key, target = ...
      expire(key)
      expire(target)
      return reply
    end
  end
  return setmetatable({ call = expiring(real.call), pcall = expiring(real.pcall) }, { __index = real })
end)(redis)
`;

/** A connection to Redis or Valkey, which is restored by itself after a loss. No message about it has the password. */
export class Connection {
  readonly bullmq: typeof import('bullmq');
  readonly redis: Redis;
  readonly #address: Address;
  /** The kinds of trouble that have been told since the connection was last made. */
  readonly #told = new Set<string>();

  private constructor(bullmq: typeof import('bullmq'), redis: Redis, address: Address) {
    this.bullmq = bullmq;
    this.redis = redis;
    this.#address = address;
  }

  /** @throws LabsError when the address makes no sense, the packages are missing, or the server cannot be used. */
  static async open(text: string): Promise<Connection> {
    const address = parseAddress(text);
    const [bullmq, { Redis }] = await Promise.all([import('bullmq'), import('ioredis')]).catch((cause: unknown) => {
      throw new LabsError('no-queue', 'the npm packages for grading through a Redis job queue are not installed', {
        hint: `install them with \`${installCommand(packagePath())}\`, or split the grading with --shard, which needs no queue`,
        cause,
      });
    });
    const options = { lazyConnect: true, connectTimeout: CONNECT_MS, socketTimeout: CONNECT_MS };
    const probe = new Redis(address.url, { ...options, retryStrategy: () => null });
    // The first event has the reason. The promises only say that the connection is closed.
    const errors: Error[] = [];
    probe.on('error', (error) => errors.push(error));
    await probe
      .connect()
      .then(() => probe.ping())
      .catch((error: Error) => errors.push(error));
    probe.disconnect();
    if (errors[0] !== undefined) throw explained(errors[0], address);
    const redis = withExpiringScripts(new Redis(address.url, { maxRetriesPerRequest: null, socketTimeout: SILENT_MS }));
    const connection = new Connection(bullmq, redis, address);
    redis.on('error', (error) => connection.tell(error));
    redis.on('ready', () => connection.#told.clear());
    return connection;
  }

  queue<Data, Answer>(name: string): Queue<Data, Answer> {
    // BullMQ would write its version without a script, and so without an expiry.
    return new this.bullmq.Queue<Data, Answer>(name, { connection: this.redis, skipMetasUpdate: true });
  }

  /** The address without its password. */
  get shown(): string {
    return this.#address.shown;
  }

  /** Prints an error that does not end the work, unless one of its kind has been printed. */
  tell(error: Error): void {
    const isLost = !isReply(error) && (this.redis.status !== 'ready' || 'syscall' in error);
    const reason = reasonOf(error, this.#address);
    const kind = isLost ? 'lost' : (reason.split(' ')[0] ?? '');
    if (this.#told.has(kind)) return;
    this.#told.add(kind);
    if (isLost) console.error(`lost the connection to ${this.shown} (${reason}); trying again`);
    else console.error(isReply(error) ? `${this.explain(error).message}; trying again` : `queue: ${reason}`);
  }

  explain(error: Error): LabsError {
    return explained(error, this.#address);
  }
}

/** True for an error with which the server has answered. */
export function isReply(error: unknown): error is Error {
  return error instanceof Error && error.name === 'ReplyError';
}

const HOW_TO_LOG_IN = 'an address with a password is redis://:PASSWORD@HOST:6379, or redis://USER:PASSWORD@HOST:6379';

/** The code with which an error of Redis begins → what the server does, and the remedy. */
const REFUSALS: Readonly<Record<string, readonly [what: string, hint: string]>> = {
  NOAUTH: ['needs a password', HOW_TO_LOG_IN],
  WRONGPASS: ['refuses the user name or the password', `${HOW_TO_LOG_IN}; write a % in a password as %25`],
  NOPERM: ['does not let this user work with the queue', 'allow all commands on the keys bull:* and labs:*'],
  DENIED: ['accepts no connections from other machines', 'give Redis a password, which ends its protected mode'],
  OOM: ['has no memory left', 'raise its maxmemory'],
  READONLY: ['is a replica', 'name the primary server'],
};

function explained(error: Error, address: Address): LabsError {
  const reason = reasonOf(error, address);
  if (!isReply(error)) {
    return new LabsError('no-redis', `no Redis answers at ${address.shown}: ${reason}`, {
      hint: 'check that Redis is running and can be reached from this machine; rediss:// is for a server with TLS',
    });
  }
  const [code = ''] = error.message.split(' ');
  const [what, hint] = REFUSALS[code] ?? ['answers with an error', 'check the address, and the log of Redis'];
  return new LabsError('no-redis', `Redis at ${address.shown} ${what}: ${reason}`, { hint });
}

function reasonOf(error: Error, { password }: Address): string {
  // A name with several addresses gives an error for each, and no message of its own.
  const { message }: Error = error instanceof AggregateError ? error.errors[0] : error;
  const [line = ''] = message.split('\n');
  // Redis quotes the arguments of a command that it does not know.
  return password === '' ? line : line.replaceAll(`'${password.slice(0, 100)}`, "'…");
}

/**
 * Reads an address whose password may have any character, escaped or not.
 *
 * @throws LabsError when the text is not the address of a Redis.
 */
export function parseAddress(text: string): Address {
  const [, scheme = '', rest = ''] = /^(\w+:\/\/)?(.*)$/s.exec(text) ?? [];
  // ioredis takes `?password=`, too.
  const at = rest.split(/[?&]password=/)[0]?.lastIndexOf('@') ?? -1;
  const [login, place] = [rest.slice(0, Math.max(0, at)), rest.slice(at + 1)];
  const [user = '', secret] = login.split(/:(.*)/s);
  // A word without a colon before it may be meant as the password.
  const shownLogin = at < 0 ? '' : secret === undefined ? '…@' : `${user}:…@`;
  // What stands in place of a port may be a password, too.
  const shown = scheme + shownLogin + place.replace(/[?#].*/s, '').replace(/^([^:[]*):(?!\d+(\/\d*)?$).*/s, '$1:…');
  const url = URL.canParse(scheme + place) ? new URL(scheme + place) : undefined;
  if (url === undefined || !['redis:', 'rediss:'].includes(url.protocol) || !/^(\/\d*)?$/.test(url.pathname)) {
    throw new LabsError('bad-option', `--redis expects the address of a Redis server, but got '${shown}'`, {
      hint: 'an address is redis://HOST:6379, or rediss://HOST:6379 with TLS',
    });
  }
  const password = unescaped(secret ?? '');
  url.username = encodeURIComponent(unescaped(user));
  url.password = encodeURIComponent(password);
  return { url: url.href, shown, password: password || (url.searchParams.get('password') ?? '') };
}

function unescaped(text: string): string {
  return orElse(() => decodeURIComponent(text), text);
}

/** The command that puts the queue's packages where the `labs` in a folder finds them. */
export function installCommand(root: string): string {
  const { peerDependencies } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8')) as {
    peerDependencies: Record<string, string>;
  };
  const packages = ['bullmq', 'ioredis'].map((name) => `${name}@${/\d+/.exec(peerDependencies[name] ?? '')}`).join(' ');
  const [project = root] = root.split(`${sep}node_modules${sep}`);
  if (root.includes(`${sep}.pnpm${sep}`))
    return root.includes(`${sep}global${sep}`)
      ? `pnpm add --global ${packages}`
      : `pnpm add --dir ${shellWord(project)} ${packages}`;
  if (existsSync(join(project, 'package.json'))) return `npm install --prefix ${shellWord(project)} ${packages}`;
  return `npm install --global --prefix ${shellWord(basename(project) === 'lib' ? dirname(project) : project)} ${packages}`;
}

/**
 * Makes each key of BullMQ expire from its first write. BullMQ has no option for that, and a process may be killed before
 * its next command. But BullMQ writes through scripts, which Redis runs in one step.
 */
function withExpiringScripts(redis: Redis): Redis {
  const define = redis.defineCommand.bind(redis);
  redis.defineCommand = (name, script) => define(name, { ...script, lua: PRELUDE + script.lua });
  return redis;
}
