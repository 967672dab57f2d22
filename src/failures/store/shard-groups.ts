import { groupsOf } from '../../base/group-by.ts';
import { readJson } from '../../testkit/lab-test/observed-run/read-json.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { field } from '../record/describe-step.ts';
import { groupName } from '../record/requests.ts';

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

/** The number of a configuration in a reply, and the group of each shard. Since 2025, it is the text of a key. */
export function configurationIn(value: Json | undefined): Announced | undefined {
  if (typeof value === 'string') return /^\{"(num|shards|groups)"/i.test(value) ? fieldsOf(readJson(value)) : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  return fieldsOf(value) ?? Object.values(value).map(configurationIn).find(Boolean);
}

interface Announced {
  num: number;
  owners: readonly Json[];
}

function fieldsOf(value: Json): Announced | undefined {
  const [num, owners] = [field(value, 'num'), field(value, 'shards')];
  return typeof num === 'number' && Array.isArray(owners) ? { num, owners } : undefined;
}
