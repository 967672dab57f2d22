import type { Examples } from '../example.ts';

/** A change of one of the reference's files, in one test. */
function changed(test: string, file: string, find: string, replace: string) {
  return { test, patches: [{ file: `glomers/${file}.ts`, find, replace }] };
}

const BOUNCE = `
  if (body.type === 'bounce') return send(src, body);
  if (body.type === 'init' && body.node_id === 'n0')
    setTimeout(() => send('n1', { type: 'bounce', in_reply_to: 0 }), 200);
`;

export const examples: Examples = {
  'invalid-output': changed('echo/echo', 'node', 'body }));', 'body, time: 0 }));'),
  'malformed-reply': 'GG04',
  'request-failed': changed('echo/echo', 'echo', "handle('echo'", "handle('ohce'"),
  'reply-loop': changed('unique-ids/rush', 'node', '  if (body.in_reply_to !==', `${BOUNCE}  if (body.in_reply_to !==`),
  'wrong-echo': 'GG01',
  'same-id': 'GG02',
  'invented-value': changed('broadcast/single-node/read', 'broadcast', '[...messages]', '[-1, ...messages]'),
  'unseen-write': 'GG14',
  'wrong-sum': 'GG10',
  'log-clash': 'GG11',
  'illegal-replies': 'GG17',
  'lost-value': 'GG06',
  'missed-target': 'GG08',
};
