import { lockClientsPort } from '../ports/lock-clients.ts';

export const oneClientUnreliable = lockClientsPort({
  name: 'kvsrv/one-client-unreliable',
  title: 'lock: 1 client, unreliable net',
  clients: 1,
  isUnreliable: true,
});
