import { lockClientsPort } from '../ports/lock-clients.ts';

export const oneClientReliable = lockClientsPort({
  name: 'kvsrv/one-client-reliable',
  title: 'lock: 1 client',
  clients: 1,
});
