import { groupsOf } from '../../base/group-by.ts';
import { field } from '../record/describe-step.ts';
import { readJson } from '../record/read-json.ts';
import { type Json, oncePerRun, type RecordedRun } from '../record/recorded-run.ts';
import { groupName, requestsOf } from '../record/requests.ts';

/** The servers of each group, and each server that has none. */
export const serverGroupsOf = oncePerRun((run): readonly (readonly number[])[] => {
  const asked = new Set(run.record.messages.map(({ to }) => groupName(run, to)));
  const started = new Set(run.record.steps.flatMap(({ told, node }) => (told === 'boot' ? node : [])));
  const servers = [...started].filter((node) => !run.isClient(node) && asked.has(groupName(run, node)));
  return groupsOf(servers, (node) => groupName(run, node));
});

/** True for a clerk, and for a controller that moves shards. Nobody sends either of them a request. */
export function onlyAsks(run: RecordedRun, node: number): boolean {
  return !serverGroupsOf(run).some((servers) => servers.includes(node));
}

/** `group 101` for `server-101-2`, and `group 3` for `group 3 server 0`. The first group of a course's test has no prefix. */
export function groupLabel(run: RecordedRun, node: number): string {
  if (onlyAsks(run, node)) return run.name(node);
  const name = groupName(run, node);
  const number = /\d+/.exec(name)?.[0] ?? (name === 'server ' && serverGroupsOf(run).length > 1 ? 1 : undefined);
  return number === undefined ? name.replace(/ $/, 's') : `group ${number}`;
}

/** A configuration in a message. */
export interface Announced {
  /** The server that has given it out or stored it. */
  node: number;
  event: number;
  num: number;
  owners: readonly Json[];
  /** Since 2025, configurations are values in a key/value server. */
  key: Json | undefined;
}

/** The latest configuration that the controller has given out, or the one that each key holds. Empty without shards. */
export function announcedIn(run: RecordedRun): Announced[] {
  const all = requestsOf(run).flatMap(({ to: node, replied: event, value, written, err, key }) => {
    if (event === undefined || (key !== undefined && err !== 'OK')) return [];
    const isInReply = /shards/i.test(run.record.texts[value ?? -1] ?? '') || (key !== undefined && !written);
    const config = configurationIn(isInReply ? run.value(value) : err === 'OK' ? written : undefined);
    return config || key !== undefined ? { config, node, event, key } : [];
  });
  // A group may pass a configuration on, but only one that it has from the controller.
  const first = all.find(({ config }) => config);
  const own = all.filter(({ node }) => first && groupName(run, node) === groupName(run, first.node));
  // A query may ask for an old configuration. A key has only its last value, which may be an older one or none.
  const rankOf = ({ key, config, event }: (typeof all)[number]) => (key === undefined ? (config?.num ?? 0) : event);
  return groupsOf(own, ({ key }) => key).flatMap((alike) => {
    const { config, ...message } = alike.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a));
    return config ? { ...config, ...message } : [];
  });
}

function configurationIn(value: Json | undefined): Pick<Announced, 'num' | 'owners'> | undefined {
  if (typeof value === 'string') return /^\{"(num|shards|groups)"/i.test(value) ? fieldsOf(readJson(value)) : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  return fieldsOf(value) ?? Object.values(value).map(configurationIn).find(Boolean);
}

function fieldsOf(value: Json): Pick<Announced, 'num' | 'owners'> | undefined {
  const [num, owners] = [field(value, 'num'), field(value, 'shards')];
  return typeof num === 'number' && Array.isArray(owners) ? { num, owners } : undefined;
}
