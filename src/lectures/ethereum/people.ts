import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { DeployedLectureSystem, LectureSystem } from '../compare/system.ts';
import { addFullNodes, addWallet, type EthereumSettings } from '../compare/systems/ethereum.ts';
import type { Stage } from '../stage.ts';

/** The people of lecture 19. Q cheats, and has a friend who mines. */
type Name = 'Y' | 'Z' | 'Q';

/** An instance of a contract. */
export interface Contract {
  name: string;
  address: string;
}

/** A value that a contract takes or gives. */
export type Value = string | number | boolean | readonly Value[];

export interface Choices {
  value?: number;
  gasLimit?: number;
  gasPrice?: number;
}

/** The outcome of a transaction. */
export interface Result {
  /** The reason for which it was aborted; null if all went well. */
  error: string | null;
  gasUsed: number;
  returned: readonly Value[];
}

/** A signed transaction. */
export type Signed = Readonly<Record<string, unknown>>;

const SETTINGS: EthereumSettings = {
  confirmations: 1,
  blockIntervalMs: 13_000,
  peers: 1,
  insiderShare: 0,
  maxBlockGas: 30_000_000,
};

/** Wei of each person at first. */
export const WEALTH = 1_000_000_000;

interface EthereumStage extends DeployedLectureSystem {
  /** Contract → the one that is deployed in its place. */
  instead: Readonly<Record<string, string>>;
}

export interface Changes extends Partial<EthereumSettings> {
  instead?: Readonly<Record<string, string>>;
}

/** Ethereum with three people who have wallets. The servers are the full nodes. */
export function peopleWith({ instead = {}, ...changes }: Changes): LectureSystem {
  const settings = { ...SETTINGS, ...changes };
  return {
    id: 'ethereum',
    title: 'Ethereum',
    programs: { module: 'ethereum' },
    deploy(deployment): EthereumStage {
      const names = ['Y', 'Z', 'Q'];
      const grants = Object.fromEntries(names.map((name) => [name, WEALTH]));
      const peers = addFullNodes(deployment, settings, grants);
      const clients = names.map((seed, place) =>
        addWallet(deployment, { program: 'wallet', seed, place }, peers, settings),
      );
      return { servers: peers, clients, warmUpMs: 1_000, instead };
    },
  };
}

export const people = peopleWith({});

/** Directs the wallet of one of the people. */
export class Person {
  readonly #stage: Stage;
  readonly #wallet: SimNode;

  constructor(stage: Stage, name: Name) {
    this.#stage = stage;
    this.#wallet = stage.node(name);
  }

  async #ask<T>(method: string, ...args: unknown[]): Promise<T> {
    return (await this.#stage.call<T>(this.#wallet, method, ...args)) as T;
  }

  /** Deploys a contract, or the one that the system has in its place. */
  deploys(name: string, args: readonly Value[] = [], choices: Choices = {}): Promise<Contract> {
    const { instead } = this.#stage.system as EthereumStage;
    return this.#ask('deploy', instead[name] ?? name, args, choices);
  }

  /** Calls a method in a transaction, and waits until it is confirmed. */
  calls(contract: Contract, method: string, args: readonly Value[] = [], choices: Choices = {}): Promise<Result> {
    return this.#ask('call', contract, method, args, choices);
  }

  /** The first result of a method in the state after the last block. Nothing changes. */
  async reads<T = Value>(contract: Contract, method: string, ...args: Value[]): Promise<T> {
    const { returned } = await this.#ask<Result>('read', contract, method, args);
    const [first] = returned;
    return first as T;
  }

  /** Signs a call, and tells nobody. */
  signs(contract: Contract, method: string, args: readonly Value[], choices: Choices): Promise<Signed> {
    return this.#ask('sign', contract, method, args, choices);
  }

  async signsPayment(to: Person, value: number, choices: Choices = {}): Promise<Signed> {
    return this.#ask('signPayment', await to.address(), value, choices);
  }

  /** Sends a transaction, which may be somebody else's. @returns the reason for which a node refuses it, or null. */
  sends(transaction: Signed): Promise<string | null> {
    return this.#ask('send', transaction);
  }

  /** Waits until a transaction is confirmed. */
  async confirms(transaction: Signed): Promise<void> {
    await this.#ask('confirm', transaction);
  }

  /** Tells whether a transaction is in the chain. Nobody else is told of it. */
  async isConfirmed(transaction: Signed): Promise<boolean> {
    return ((await this.#ask<{ confirmations: number | null }>('outcome', transaction)).confirmations ?? 0) > 0;
  }

  async pays(to: Person, value: number, choices: Choices): Promise<void> {
    await this.confirms(await this.signsPayment(to, value, choices));
  }

  address(): Promise<string> {
    return this.#ask('address');
  }

  /** Balance of an account, wei; by default this person's own. */
  async balance(address?: string): Promise<number> {
    return (await this.#ask<{ balance: number }>('account', address ?? (await this.address()))).balance;
  }

  /** Reads a word of a contract's storage, without the contract. */
  looksInto(contract: Contract, slot: number): Promise<string> {
    return this.#ask('storage', contract, slot);
  }
}

/** Y's company: a contract that pays dividends, and three contracts that hold its shares. */
export async function company(stage: Stage, shareholders: readonly string[]) {
  const y = new Person(stage, 'Y');
  const holders = await Promise.all(shareholders.map((name) => y.deploys(name)));
  const addresses = holders.map(({ address }) => address);
  return { y, holders, dividends: await y.deploys('Dividends', addresses, { value: 1_000 }) };
}

/** Number of shareholders that have got something. */
export async function paidOf(person: Person, holders: readonly Contract[]): Promise<number> {
  const received = await Promise.all(holders.map((holder) => person.reads<number>(holder, 'received')));
  return received.filter((amount) => amount > 0).length;
}

/** Lets the time pass in which so many blocks are found on average. */
export function blocks(stage: Stage, count: number): Promise<void> {
  return stage.sleep(count * SETTINGS.blockIntervalMs);
}

/** The view of one node. */
export interface View {
  height: number;
  /** Hash of the last block. */
  tip: string;
  stateRoot: string;
  /** Sum of all balances, wei. */
  total: number;
}

export async function viewOf(stage: Stage, node: SimNode): Promise<View> {
  return (await stage.call<View>(node, 'view')) as View;
}
