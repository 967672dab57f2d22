/** Longer replies carry data, and refuse nothing. */
const REFUSAL_CHARS_MAX = 200;
const REQUESTS = ['AppendEntries', 'RequestVote'] as const;

/**
 * The request of Raft that a reply refuses; undefined for any other reply. Go puts the service's name before a method's. A reply
 * without the fields of Figure 2 refuses if all its flags are false.
 */
export function refusedRequest(method: string, reply: string): (typeof REQUESTS)[number] | undefined {
  if (reply.length > REFUSAL_CHARS_MAX || !reply.includes('false')) return undefined;
  const [, flag = String(reply.includes('true'))] = /"(?:success|voteGranted)":\s*(true|false)/i.exec(reply) ?? [];
  const name = method.slice(method.lastIndexOf('.') + 1);
  return flag === 'false' ? REQUESTS.find((each) => each === name) : undefined;
}
