import type { Env, Server, View } from 'labs/pb';
import { call, NO_VIEW, newName, PING_MS, peerOf, sleep } from './common.ts';
import { type Operation, type Snapshot, Store } from './store.ts';

/** Null if the server is not the primary, or is not ready yet. */
export type ExecuteReply = { value: string } | null;

export function makeServer(env: Env): Server {
  const name = newName(env);
  let view = NO_VIEW;
  /** The latest view whose state transfer this server has completed, as the sender or as the receiver. */
  let transferred = 0;
  let store = new Store();
  let lastTask: Promise<unknown> = Promise.resolve();

  /** The primary does one thing at a time, so that the backup sees everything in the same order. */
  function inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
    const result = lastTask.then(task);
    lastTask = result;
    return result;
  }

  function learn(latest: View | undefined): void {
    if (latest === undefined || latest.number <= view.number) return;
    view = latest;
    void inTurn(transfer);
  }

  /**
   * Repeats a request until the backup accepts it, and returns false if the view changes first. Giving up within a view
   * would be wrong, because the backup may have applied a request whose reply was lost.
   */
  async function tellBackup(method: string, args: object): Promise<boolean> {
    const { number, backup } = view;
    if (backup === null) return true;
    while (view.number === number) {
      if (await call<boolean>(peerOf(env, backup), method, { view, ...args })) return view.number === number;
      await sleep(PING_MS);
    }
    return false;
  }

  async function transfer(): Promise<void> {
    const { number, primary } = view;
    if (primary !== name || transferred === number) return;
    if (await tellBackup('Transfer', { snapshot: store.snapshot() })) transferred = number;
  }

  async function execute(operation: Operation): Promise<ExecuteReply> {
    if (view.primary !== name || transferred !== view.number) return null;
    // A get goes to the backup, too: its refusal is how a replaced primary is kept from answering.
    if (!(await tellBackup('Forward', { operation }))) return null;
    return { value: store.apply(operation) };
  }

  function isBackupIn(senders: View): boolean {
    learn(senders);
    return senders.number === view.number && view.backup === name;
  }

  function onTransfer(args: { view: View; snapshot: Snapshot }): boolean {
    if (!isBackupIn(args.view)) return false;
    // A late copy of the transfer would undo the operations since then.
    if (transferred < view.number) store = new Store(args.snapshot);
    transferred = view.number;
    return true;
  }

  function onForward(args: { view: View; operation: Operation }): boolean {
    if (!isBackupIn(args.view)) return false;
    store.apply(args.operation);
    return true;
  }

  setInterval(async () => {
    learn(await env.peers.viewService[0].call<View>('Ping', { server: name, acknowledged: transferred }));
  }, PING_MS);

  return {
    rpc: {
      Execute: (operation: Operation) => inTurn(() => execute(operation)),
      Transfer: onTransfer,
      Forward: onForward,
    },
  };
}
