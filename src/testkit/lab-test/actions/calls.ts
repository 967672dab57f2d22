// What any node does with calls, messages and memory.

import { showNumber } from '../../../base/show-number.ts';
import type { NodeName } from '../observations/kind.ts';

export const CALL_ACTIONS = {
  crashes: () => 'crashes',
  'reads-unsent-field': ({ rpc, isReply, field }: { rpc: string; isReply: boolean; field: string }) =>
    `gets ${isReply ? 'the reply to ' : ''}${rpc}, and reads the unexported field ${field}, which RPCs do not send`,
  'never-returns': ({ call, deposal }: { call: string; deposal?: string }) =>
    `never returns from ${call}${deposal ?? ''}`,
  'ignores-message': ({ request, client }: { request: string; client: NodeName }) =>
    `receives ${request} of ${client}, and does not reply`,
  'answers-message': ({ request, client, reply }: { request: string; client: NodeName; reply: string }) =>
    `answers ${request} of ${client} with ${reply}`,
  'echoes-type': ({ type }: { type: string }) => `answers ${type} with ${type}`,
  'writes-invalid-output': ({ flaw }: { flaw: string }) => `writes ${flaw}`,
  'sends-one-of-many': ({ count }: { count: number }) => `sends one of ${showNumber(count)} messages`,
  'sends-last-copy': ({ body, to, isLost, value }: { body: string; to: NodeName; isLost: boolean; value: string }) =>
    `sends ${body} to ${to}${isLost ? '; it is lost, and never sent again' : `, which later lacks ${value}`}`,
  'still-lacks': ({ value }: { value: string }) => `still lacks ${value}`,
  'lacks-for-long': ({ value, after }: { value: string; after: string }) => `still lacks ${value}, ${after} later`,
  'sends-rpc': ({ rpc, to }: { rpc: string; to: NodeName }) => `sends ${rpc} to ${to}`,
  'gets-result': ({ call, result }: { call: string; result: string }) => `${call} → ${result}`,
  'returns-from-method': ({ value, method }: { value: string; method: string }) => `returns ${value} from ${method}()`,
  'shows-state': () => 'shows its state',
  'ends-operation': ({ method, client }: { method: string; client: NodeName }) => `ends the ${method} of ${client}`,
  'returns-from': ({ call }: { call: string }) => `returns from ${call}`,
  replies: ({ client }: { client: NodeName }) => `replies to ${client}`,
  accesses: ({ access }: { access: string }) => access,
  races: ({ access, other }: { access: string; other: string }) => `${access}, while another goroutine ${other}`,
  'returns-value': ({ value, method }: { value: string | undefined; method: string }) =>
    `returns ${value ?? 'nothing'} from ${method}`,
  'gets-same-reply': ({ rpc }: { rpc: string }) => `gets the same reply to ${rpc} again`,
  'does-not-answer': ({ rpc, from }: { rpc: string; from: NodeName }) =>
    `gets ${rpc} from ${from}, and does not answer`,
  'answers-in-vain': ({ client }: { client: NodeName }) => `answers ${client}, which keeps waiting`,
};
