import type { Redis } from 'ioredis';
import { KEPT_S } from './unit-job.ts';

/** Hides Lua's `redis` behind one that gives an expiry to each new key. A command that moves an item has two keys. */
const PRELUDE = `
local redis = (function(real)
  local function expire(key)
    if type(key) == 'string' and key:sub(1, 5) == 'bull:' and real.call('TTL', key) == -1 then
      real.call('EXPIRE', key, ${KEPT_S})
    end
  end
  local function expiring(call)
    return function(command, ...)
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

/**
 * Makes each key of BullMQ expire from its first write. BullMQ has no option for that, and a process may be killed before
 * its next command. But BullMQ writes through scripts, which Redis runs in one step.
 */
export function withExpiringScripts(redis: Redis): Redis {
  const define = redis.defineCommand.bind(redis);
  redis.defineCommand = (name, script) => define(name, { ...script, lua: PRELUDE + script.lua });
  return redis;
}
