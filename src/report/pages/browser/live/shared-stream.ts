const RETRY_MS = 500;

/** The state of `labs ui`, as far as a tab has heard of it. */
export interface Heard {
  /** Names the connection that has brought it. */
  connection: string;
  state: object;
}

/** What the tabs of one page tell each other. `changed` has the fields of the state that are new. */
type Message =
  | ({ kind: 'whole' } & Heard)
  | { kind: 'changed'; connection: string; fields: object }
  | { kind: 'offline' }
  | { kind: 'joined' };

/**
 * Follows the server's state. A browser opens at most six connections to a server, so with a stream for each tab, the sixth
 * would leave none for requests. Only the tab that holds a lock has a stream, and passes its messages on. When that tab is
 * closed, the next one gets the lock.
 *
 * @param hear gets undefined while the server does not answer.
 */
export function followSharedStream(hear: (heard: Heard | undefined) => void): void {
  // Another folder's page may have had the same port, but not the same path.
  const name = `events of ${location.pathname}`;
  const channel = new BroadcastChannel(name);
  let heard: Heard | undefined;

  function receive(message: Message): void {
    if (message.kind === 'joined') return;
    if (message.kind === 'offline') heard = undefined;
    else if (message.kind === 'whole') heard = message;
    // A tab that has just been opened waits for the whole state.
    else if (heard?.connection !== message.connection) return;
    else heard = { ...heard, state: { ...heard.state, ...message.fields } };
    hear(heard);
  }

  function tellAll(message: Message): void {
    channel.postMessage(message);
    receive(message);
  }

  function connect(): void {
    const source = new EventSource('events');
    let connection: string | undefined;
    source.onmessage = ({ data }) => {
      if (connection !== undefined) return tellAll({ kind: 'changed', connection, fields: JSON.parse(data) });
      connection = crypto.randomUUID();
      tellAll({ kind: 'whole', connection, state: JSON.parse(data) });
    };
    source.onerror = () => {
      tellAll({ kind: 'offline' });
      // A browser's own retries grow rare, and end for good once another server has answered on this port.
      source.close();
      setTimeout(connect, RETRY_MS);
    };
  }

  /** Never settles, so the tab keeps the lock. */
  function lead(): Promise<never> {
    channel.onmessage = ({ data }: MessageEvent<Message>) => {
      if (data.kind === 'joined' && heard !== undefined) channel.postMessage({ ...heard, kind: 'whole' });
    };
    connect();
    return new Promise(() => {});
  }

  channel.onmessage = ({ data }: MessageEvent<Message>) => receive(data);
  channel.postMessage({ kind: 'joined' });
  // A browser that blocks the data of sites has no locks.
  navigator.locks.request(name, lead).catch(lead);
}
