import type { Outcome, Request } from 'labs/baseline';
import type { Program } from 'labs/runtime';

type Step = Request<'read' | 'write'>['steps'][number];

/** A client's operation. The timestamps of a client grow, and a retry has that of its first request. */
export interface Command {
  client: number;
  timestamp: number;
  step: Step;
}

export interface Result {
  timestamp: number;
  value: string | null;
}

export interface MachineState {
  executed: number;
  registers: [string, string][];
  results: [number, Result][];
}

/** The state machine that Paxos and PBFT replicate: registers, and the last result of each client. */
export class RegisterMachine {
  /** The last position of the log that has been executed. */
  executed = 0;
  #registers = new Map<string, string>();
  #results = new Map<number, Result>();

  /** Executes the next position of the log. Null fills a gap, and changes nothing. */
  execute(command: Command | null): void {
    this.executed++;
    if (command === null || this.resultOf(command) !== undefined) return;
    const { client, timestamp, step } = command;
    if (step.op === 'write') this.#registers.set(step.key, step.value);
    this.#results.set(client, { timestamp, value: this.#registers.get(step.key) ?? null });
  }

  /** The client's last result, if this command or a later one has been executed. */
  resultOf({ client, timestamp }: Command): Result | undefined {
    const last = this.#results.get(client);
    return last !== undefined && last.timestamp >= timestamp ? last : undefined;
  }

  get state(): MachineState {
    return { executed: this.executed, registers: [...this.#registers], results: [...this.#results] };
  }

  /** Takes over the state of another replica, if that is further. */
  catchUp({ executed, registers, results }: MachineState): void {
    if (executed <= this.executed) return;
    this.executed = executed;
    this.#registers = new Map(registers);
    this.#results = new Map(results);
  }

  show(): string[] {
    return [...this.#registers].slice(0, 2).map(([key, value]) => `${key} = ${value}`);
  }
}

/** Makes the API of a client. Timestamps come from the clock, so that they go on growing after a restart. */
export function requestsOf(client: number, submit: (command: Command) => Promise<string | null>): Program['onCall'] {
  let timestamp = 0;
  return async (_, [request]): Promise<Outcome> => {
    const [step] = (request as Request<'read' | 'write'>).steps as [Step];
    timestamp = Math.max(timestamp + 1, Date.now() * 1_000);
    const value = await submit({ client, timestamp, step });
    return { status: 'done', accesses: [step.op === 'read' ? { ...step, value } : step] };
  };
}
