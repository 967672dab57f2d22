import { lockClientsPort } from '../ports/lock-clients.ts';

export const manyClientsUnreliable = lockClientsPort({
  name: 'kvsrv/many-clients-unreliable',
  title: 'lock: 10 clients, unreliable net',
  clients: 10,
  isUnreliable: true,
});
