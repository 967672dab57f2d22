import { casRegisterModel } from 'porcupine-ts';
import { checkLinearizable } from '../../../checker/check-linearizable.ts';
import { LEAST_TIMEOUT_MS } from '../../../testkit/lab-test/observed-run/recorded-exchanges.ts';
import { type Exchange, mentionsKey } from '../client.ts';
import { linearizableKeys } from '../contract.ts';
import type { Workload } from '../workload.ts';
import { expectLegal, timesOf } from './expect-legal.ts';

/** Requests for one key. The checker's work doubles with each one that stays open. */
const REQUESTS_PER_KEY = 30;

export const linKv: Workload = {
  property: linearizableKeys,
  forms: { read: { value: 'anything' }, write: {}, cas: {} },
  begin: ({ history, random, settings }) => ({
    operate(client) {
      const key = Math.floor(history.length / REQUESTS_PER_KEY);
      const [from, to] = [random.int(0, 4), random.int(0, 4)];
      const change = random.chance(1 / 3) ? { type: 'write', key, value: to } : { type: 'cas', key, from, to };
      const timeoutMs = Math.max(10 * settings.latencyMs, LEAST_TIMEOUT_MS);
      return client.request(random.chance(0.5) ? { type: 'read', key } : change, timeoutMs);
    },
    judge() {
      for (let at = 0; at < history.length; at += REQUESTS_PER_KEY) judgeKey(history.slice(at, at + REQUESTS_PER_KEY));
    },
  }),
};

function judgeKey(all: readonly Exchange[]): void {
  const exchanges = all.filter((each) => each.status !== 'refused' || mentionsKey(each));
  const operations = exchanges.map((exchange) => {
    const { client, request, reply, status } = exchange;
    const op = request.type as 'read' | 'write' | 'cas';
    const input = { op, value: Number(request.value), from: Number(request.from), to: Number(request.to) };
    const value = (status === 'ok' ? reply.value : null) as number | null;
    const output = op === 'read' ? { value } : { swapped: status === 'ok' };
    return { clientId: Number(client.slice(1)), input, ...timesOf(exchange), ...(status === 'open' ? {} : { output }) };
  });
  const verdict = checkLinearizable(casRegisterModel<number | null>(null), operations);
  expectLegal(verdict, exchanges, linearizableKeys, { key: Number(all[0]?.request.key) });
}
