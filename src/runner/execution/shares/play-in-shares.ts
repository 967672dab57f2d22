import { assert } from '../../../base/assert.ts';
import type { FromWorker, RunMessage } from '../messages.ts';
import type { Exchange } from '../worker-process.ts';
import { MAIN_SHARE, type PlayShare, SharedTest } from './shared-test.ts';

type Play = (request: RunMessage) => Promise<Exchange<FromWorker>>;

/** A test with which other workers can help. */
export interface ShareOffer {
  shares: SharedTest;
  request: RunMessage;
  /** The name of the test's lab. */
  entry: string;
}

/** Hears of an offer whenever it may have new shares, and of undefined when its test has ended. */
export type OnOffer = (offer: ShareOffer | undefined) => void;

/**
 * The limit of CPU time applies to all runs of a test together, and includes the threads of the compiler and the collector. If the
 * shares take more than this part of it in real time, one worker plays the test again, as in grading.
 */
const SAFE_SHARE = 0.5;

/** Answers a request as one worker would, but offers the test's short runs to others. */
export async function playInShares(
  request: RunMessage,
  play: Play,
  { entry, cpuS, onOffer }: { entry: string; cpuS: number; onOffer: OnOffer },
): Promise<Exchange<FromWorker>> {
  const main = await play({ ...request, share: MAIN_SHARE });
  if ('death' in main || main.message.type !== 'result' || main.message.outlook === undefined) return main;
  let isOpen = true;
  const announce = () => isOpen && onOffer(offer);
  const offer: ShareOffer = {
    shares: new SharedTest(main.message, 1_000 * cpuS * SAFE_SHARE, announce),
    request,
    entry,
  };
  // The leader takes its first share before anybody hears of the offer.
  const leading = offer.shares.lead(sharePlayer(request, play));
  setImmediate(announce);
  const outcome = await leading.finally(() => {
    isOpen = false;
    onOffer(undefined);
  });
  return outcome ?? play(request);
}

export function sharePlayer(request: RunMessage, play: Play): PlayShare {
  return async (share) => {
    const outcome = await play({ ...request, share });
    if ('death' in outcome) return outcome;
    assert(outcome.message.type === 'result', 'a worker answers a share with a result');
    return { message: outcome.message };
  };
}
