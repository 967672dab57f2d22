import { promiseHooks } from 'node:v8';
import { FrameReader, FrameWriter } from '../../harness/nodes/process/frames.ts';
import type { Realm, RealmOwner } from '../protocol.ts';
import { TO_CHILD, type Turn } from './turns.ts';
import { openVmRealm } from './vm-realm.ts';

const STDIN = 0;
const STDOUT = 1;

/** After so many batches without a request, the simulator has long run out of microtasks, and need not be asked. */
const QUIET_BATCHES_MAX = 1_000;

/**
 * Runs one scenario after the other for the simulator at the other end of the standard streams.
 *
 * A run depends on the order of the scenario's microtasks among the simulator's, and must be the same as in one process.
 * So if the scenario may have queued some during its turn, we queue a blocking one behind them. The simulator queues one in
 * their place, which lets this batch proceed.
 */
export function serveRealms(): void {
  const reader = new FrameReader(STDIN);
  const writer = new FrameWriter(STDOUT);
  let realm: Realm | undefined;
  let frames = 0;
  let batches = 0;
  let quietBatches = 0;
  let mayHaveQueued = false;
  const onPromise = (): void => {
    mayHaveQueued = true;
  };
  promiseHooks.createHook({ init: onPromise, settled: onPromise });

  const owner: RealmOwner = {
    answer(text) {
      quietBatches = 0;
      send('request', text);
      return serve();
    },
    onBroken: () => process.exit(1),
  };

  function send(kind: 'request' | 'done', text: string = ''): void {
    const turn: Turn = mayHaveQueued ? `${kind} queued` : kind;
    if (mayHaveQueued) endBatch();
    writer.uint32(frames++).text(text).text(turn).send();
  }

  function serve(): string {
    for (;;) {
      reader.receive();
      const kind = reader.uint32();
      const text = reader.text();
      if (kind === TO_CHILD.proceed) return text;
      quietBatches = 0;
      if (kind === TO_CHILD.open) {
        void realm?.close();
        mayHaveQueued = false;
        realm = openVmRealm(text, owner);
      }
      send('done', kind === TO_CHILD.enter ? realm?.enter(text) : '');
    }
  }

  function endBatch(): void {
    mayHaveQueued = false;
    batches++;
    queueMicrotask(() => {
      if (--batches > 0) endTurn();
      // Node reports unhandled rejections only when no microtask is left.
      else if (!mayHaveQueued) setImmediate(endTurn);
      else if (++quietBatches > QUIET_BATCHES_MAX) endBatch();
      else endTurn();
    });
  }

  function endTurn(): void {
    send('done');
    serve();
  }

  endTurn();
}
