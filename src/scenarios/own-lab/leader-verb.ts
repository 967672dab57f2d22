import { suggest } from '../../base/suggest.ts';
import { isOfLiveness } from '../../testkit/lab-test/hangs.ts';
import type { ServerGroup } from '../../testkit/servers/server-group.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import { blockedWait } from '../play/verdicts.ts';

/** `cluster.leader(kind?)`. @param groups by the kinds of their nodes. */
export function leaderVerb(context: Context, groups: ReadonlyMap<string, ServerGroup>): unknown {
  const { driver, faults, filters, handles, waits } = context;
  const kinds = [...groups.keys()];

  function groupOf(kind: unknown): ServerGroup {
    if (kinds.length === 0)
      throw new Mistake(
        'leader() needs nodes that run Raft',
        'add runsRaft: true to their kind in the lab’s definition',
      );
    if (kind === undefined && kinds.length > 1)
      throw new Mistake('several kinds of nodes run Raft', `name one, as in leader('${kinds[0]}')`);
    const group = groups.get(String(kind ?? kinds[0]));
    if (group) return group;
    throw new Mistake(`no nodes of the kind '${String(kind)}' run Raft`, suggest(String(kind), kinds));
  }

  async function find(call: Call, kind?: unknown) {
    const group = groupOf(kind);
    group.isFiltered = () => filters.active.some((filter) => filter.coversAny(driver.world.nodes));
    const lastingFault = () => faults.lackOfMajority([], [group.servers]);
    return waits.patiently(call, { attempt: () => group.leader(), lastingFault }).catch((error: unknown) => {
      // Unlike a call of the lab's own, this one is known to need a majority.
      const fault = isOfLiveness(error) ? lastingFault() : undefined;
      throw fault === undefined ? error : blockedWait(call.verb, fault);
    });
  }

  return driver.wait('leader', find, (leader) => handles.of(leader));
}
