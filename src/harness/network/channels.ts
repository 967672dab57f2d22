import type { Scheduler } from '../simulation/scheduler.ts';
import type { Link } from './link.ts';

/** The least time between two messages of a channel, so that the rounding of times cannot swap them. */
const GAP_MS = 0.000_137;

interface Channel {
  /** Each function sends one message. */
  waiting: (() => void)[];
  lastArrivalMs: number;
}

/** Makes each direction between two nodes reliable and ordered, as a TCP connection is. Messages wait while their link is cut. */
export class Channels {
  readonly #scheduler: Scheduler;
  readonly #link: (from: number, to: number) => Readonly<Link>;
  readonly #channels: Channel[][] = [];

  constructor(scheduler: Scheduler, link: (from: number, to: number) => Readonly<Link>) {
    this.#scheduler = scheduler;
    this.#link = link;
  }

  /** @param send is called when the link works again. @returns false if it works now. */
  keeps(from: number, to: number, send: () => void): boolean {
    if (this.#isOpen(from, to)) return false;
    this.#channel(from, to).waiting.push(send);
    return true;
  }

  /** Sends the messages that have waited for a link which has changed. */
  flush(from: number, to: number): void {
    if (this.#isOpen(from, to)) for (const send of this.#channel(from, to).waiting.splice(0)) send();
  }

  /** The delay with which a message overtakes no other. */
  inOrder(from: number, to: number, delayMs: number): number {
    const { nowMs } = this.#scheduler;
    const channel = this.#channel(from, to);
    channel.lastArrivalMs = Math.max(channel.lastArrivalMs, nowMs + delayMs) + GAP_MS;
    return channel.lastArrivalMs - nowMs;
  }

  /** A request needs the sender's end, and a reply the receiver's. They share a channel, so it needs both. */
  #isOpen(from: number, to: number): boolean {
    const { isEnabled, isCut } = this.#link(from, to);
    return isEnabled && !isCut && this.#link(to, from).isEnabled;
  }

  #channel(from: number, to: number): Channel {
    return ((this.#channels[from] ??= [])[to] ??= { waiting: [], lastArrivalMs: 0 });
  }
}
