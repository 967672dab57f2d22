import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const asksWhoLeads: Variant = {
  id: 'asks-who-leads',
  habits: ['A clerk asks a server whether it leads before it sends it a write.'],
  lab: 'kvraft',
  patches: [
    {
      file: 'kvraft/server.ts',
      find: '    rpc: {',
      replace: '    rpc: {\n      IsLeader: () => replica.isLeader(),',
    },
    {
      file: 'rsm/server-group.ts',
      find: '      this.requests += 1;',
      replace: `      if (method === 'PutAppend' && !(await callWithPatience(this.servers[server]!, 'IsLeader', {}))) continue;
      this.requests += 1;`,
    },
  ],
};
