import { lockClientsPort } from '../ports/lock-clients.ts';

export const manyClientsReliable = lockClientsPort({
  name: 'kvsrv/many-clients-reliable',
  title: 'lock: 10 clients',
  clients: 10,
});
