import { batch, signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { followSharedStream } from './shared-stream.ts';

type RequestOf<Action> = Action extends (request: infer Request) => unknown ? Request : never;
type AnswerOf<Action> = Action extends (request: never) => infer Answer ? Answer : never;

/** The state of a question that a component asks again whenever it changes. */
export interface Asked<Request, Answer> {
  /** The answer to the present question; undefined until it has come. */
  answer: Answer | undefined;
  /** The last question that got an answer. The page shows it while it waits, so that nothing flickers. */
  last: { request: Request; answer: Answer } | undefined;
  error: string | undefined;
}

const OFFLINE = 'labs ui has stopped. Start it again in the terminal. If it prints another address, open that one.';

/** The page's end of the connection to `labs ui`. While there is none, a notice stands above the whole page. */
export class Server<State, Actions> {
  /** Undefined until the first message. */
  readonly state = signal<State | undefined>(undefined);
  readonly #connection = signal<string | undefined>(undefined);
  readonly #notice = Object.assign(document.createElement('p'), { id: 'offline', role: 'alert', textContent: OFFLINE });

  constructor() {
    followSharedStream((heard) => {
      if (heard === undefined) {
        if (!this.#notice.isConnected) document.body.prepend(this.#notice);
        return;
      }
      this.#notice.remove();
      batch(() => {
        this.#connection.value = heard.connection;
        this.state.value = heard.state as State;
      });
    });
  }

  /** @throws Error with the server's words when it refuses. */
  async ask<Name extends keyof Actions & string>(
    name: Name,
    request: RequestOf<Actions[Name]>,
    signal: AbortSignal | null = null,
  ): Promise<AnswerOf<Actions[Name]>> {
    const response = await fetch(name, { method: 'POST', body: JSON.stringify(request), signal }).catch(() => {
      throw new Error('labs ui does not answer.');
    });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }

  /** Asks for something whose outcome shows in the state. */
  tell<Name extends keyof Actions & string>(name: Name, request: RequestOf<Actions[Name]>): void {
    // The page says by itself when the server is gone.
    this.ask(name, request).catch(() => undefined);
  }

  /**
   * A hook that asks a question. The server stops working on a question that has been replaced.
   *
   * @param request undefined: there is nothing to ask yet.
   * @param version the question is asked again when this changes.
   */
  useAnswer<Name extends keyof Actions & string>(
    name: Name,
    request: RequestOf<Actions[Name]> | undefined,
    version?: unknown,
  ): Asked<RequestOf<Actions[Name]>, AnswerOf<Actions[Name]>> {
    type Known = Partial<Asked<RequestOf<Actions[Name]>, AnswerOf<Actions[Name]>>> & { key?: string };
    const key = JSON.stringify({ request, version, connection: this.#connection.value });
    const [known, setKnown] = useState<Known>({});
    useEffect(() => {
      if (request === undefined) return undefined;
      const waiting = new AbortController();
      this.ask(name, request, waiting.signal).then(
        (answer) => setKnown({ key, answer, last: { request, answer } }),
        ({ message }: Error) => waiting.signal.aborted || setKnown(({ last }) => ({ key, last, error: message })),
      );
      return () => waiting.abort();
    }, [key]);
    const { answer, error }: Known = known.key === key ? known : {};
    return { answer, error, last: known.last };
  }
}
