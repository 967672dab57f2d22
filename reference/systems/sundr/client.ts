import type { BaselineClient, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { type KeyPair, keyPairOf } from '../bitcoin/keys.ts';
import { executeSteps } from '../shared/execute-steps.ts';
import { Blocks, type Hash } from './blocks.ts';
import { Connection, type UserOptions } from './connection.ts';
import { FileSystem } from './file-system.ts';
import { type Principal, Principals, ROOT, USERS_FILE } from './principals.ts';
import { Refused } from './refused.ts';
import { checkOwnLast, handlesOf, inOrder, rootVersion, Signatures } from './validate.ts';
import { digestOf, nextVector, signVersion, type VersionStructure, type VersionVector } from './version-structure.ts';

/** The superuser's public key, which every client is told (lecture 18). */
const ROOT_KEY = keyPairOf(ROOT).publicKey;

/** The file system as of a user's turn. */
interface Opened {
  files: FileSystem;
  principals: Principals;
  /** The version vector of the operation that follows. */
  vector: VersionVector;
}

/**
 * A user's client. It trusts the server with nothing: it checks the version structures of all users, finds files below
 * their i-handles by hashes, and signs a version structure for every operation, also for a fetch.
 */
export class SundrClient {
  readonly #user: string;
  readonly #key: KeyPair;
  readonly #changesAnything: boolean;
  readonly #server: Connection;
  readonly #signatures = new Signatures();
  readonly #blocks: Blocks;
  /** The operation in progress, after which the next one begins. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(runtime: NodeRuntime<UserOptions>) {
    const { user, changesAnything = false } = runtime.options;
    this.#user = user;
    this.#changesAnything = changesAnything;
    this.#key = keyPairOf(this.#user);
    this.#server = new Connection(runtime);
    this.#blocks = new Blocks((hashes) => this.#server.getBlocks(hashes));
  }

  /**
   * Performs an operation on the file system in a turn of its own.
   *
   * @throws Refused when the server cannot be honest, or the user may not do this. Nothing has been changed then.
   */
  operate<T>(act: (files: FileSystem) => Promise<T>): Promise<{ result: T; vector: VersionVector }> {
    const operation = this.#last.then(() => this.#operate(act));
    this.#last = operation.catch(() => {});
    return operation;
  }

  async #operate<T>(act: (files: FileSystem) => Promise<T>): Promise<{ result: T; vector: VersionVector }> {
    const versions = (await this.#server.begin()) as readonly VersionStructure[];
    let signed: VersionStructure[] = [];
    try {
      const { files, principals, vector } = await this.#open(versions);
      const result = await act(files);
      const own = [...files.handles].filter(([principal]) => this.#mayChange(principal, principals));
      signed = [signVersion({ user: this.#user, handles: Object.fromEntries(own), vector }, this.#key)];
      return { result, vector };
    } finally {
      const blocks = this.#blocks.takeAdded();
      await this.#server.end(signed, signed.length === 0 ? [] : blocks);
    }
  }

  /** @throws Refused */
  async #open(versions: readonly VersionStructure[]): Promise<Opened> {
    const principals = await this.#principalsOf(rootVersion(versions));
    for (const version of versions) this.#signatures.check(version, digestOf(version), principals.keys[version.user]);
    checkOwnLast(versions, this.#user, this.#server.last);
    const vector = nextVector(versions, this.#user);
    const handles = handlesOf(inOrder(versions, vector), principals);
    const files = new FileSystem(this.#blocks, handles, (owner) => this.#mayChange(owner, principals));
    return { files, principals, vector };
  }

  #mayChange(owner: Principal, principals: Principals): boolean {
    return this.#changesAnything || principals.mayActFor(this.#user, owner);
  }

  /** The users, as the superuser has signed them. */
  async #principalsOf(root: VersionStructure): Promise<Principals> {
    this.#signatures.check(root, digestOf(root), ROOT_KEY);
    const files = new FileSystem(this.#blocks, new Map<Principal, Hash>(Object.entries(root.handles)));
    return new Principals(JSON.parse((await files.read(USERS_FILE)) ?? ''));
  }

  show(): string[] {
    const { vector = {} } = (this.#server.last ?? {}) as Partial<VersionStructure>;
    const counts = Object.entries(vector).flatMap(([user, count]) => (user === ROOT ? [] : `${user}${count}`));
    return counts.length === 0 ? [] : [`signed ${counts.sort().join(' ')}`];
  }
}

/** Directory whose files stand for the registers of a workload. */
export const SHARED = 'src';

/** Makes requests on registers, which are files of a shared directory. */
class RegisterClient implements BaselineClient<'read' | 'write' | 'add'> {
  readonly #client: SundrClient;
  /** Owner of new files; undefined for the owner of their directory. */
  readonly #owner: Principal | undefined;

  constructor(runtime: NodeRuntime<UserOptions>) {
    const { user, ownsNewFiles } = runtime.options;
    this.#client = new SundrClient(runtime);
    this.#owner = ownsNewFiles ? user : undefined;
  }

  async perform(request: Request<'read' | 'write' | 'add'>): Promise<Outcome> {
    try {
      const { result, vector } = await this.#client.operate((files) =>
        executeSteps(
          {
            read: (key) => files.read(`${SHARED}/${key}`),
            write: (key, value) => files.write(`${SHARED}/${key}`, value, this.#owner),
          },
          request,
        ),
      );
      return { status: 'done', accesses: result, vector };
    } catch (error) {
      if (error instanceof Refused) return { status: 'aborted', reason: error.message };
      throw error;
    }
  }

  show(): string[] {
    return this.#client.show();
  }
}

export function sundrClient(runtime: NodeRuntime<UserOptions>): Program {
  const client = new RegisterClient(runtime);
  return {
    onRpc: () => null,
    show: () => client.show(),
    onCall: (_method, [request]) => client.perform(request as Request<'read' | 'write' | 'add'>),
  };
}
