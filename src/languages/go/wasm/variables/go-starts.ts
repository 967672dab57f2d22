import { STARTS_MAX, type Start } from '../../../../harness/nodes/variables/start-note.ts';
import { jsonOf } from '../../noted-run/noted-values.ts';
import type { CodeMap } from '../../release/layouts/code-map.ts';
import { GoTypes } from '../../release/layouts/go-types.ts';
import type { GoProgram } from '../go-program.ts';
import { MemoryValue } from '../memory-value.ts';

/** The package in which the labs want the method `Start`. */
const OF_RAFT = /(^|\/)raft\d?\/[^/]+$/;
/** Offsets from the caller's stack pointer. WebAssembly passes arguments and results on the stack, with the receiver first. */
const AT = { command: 8, commandData: 16, index: 24, isLeader: 40 } as const;
const RETURN_ADDRESS_BYTES = 8;
/** The offset of the upper end of its stack in the record of a goroutine. */
const STACK_END_AT = 8;

interface Call {
  /** The bytes on the stack before the call. A stack that grows is moved, but this number stays. */
  depth: number;
  /** The two words of the command's interface. */
  words: string;
}

/**
 * Reads a service's calls of `Start` from the stacks of one program, as its lines run. The program has no code for that,
 * so it runs as it does when nobody looks.
 */
export class GoStarts {
  readonly #program: GoProgram;
  readonly #entrances: ReadonlySet<number>;
  readonly #starts: Start[];
  /** By goroutine. */
  readonly #calls = new Map<number, Call>();
  #types: GoTypes | undefined;

  /** @param starts gets the calls that have returned. */
  constructor(program: GoProgram, entrances: ReadonlySet<number>, starts: Start[]) {
    this.#program = program;
    this.#entrances = entrances;
    this.#starts = starts;
  }

  /** Takes a call of the hook `line`. */
  onLine(g: number, sp: number, site: number): void {
    const call = this.#calls.get(g);
    if (call === undefined && !this.#entrances.has(site)) return;
    const depth = this.#wordAt(g + STACK_END_AT) - (sp >>> 0);
    if (call === undefined) {
      this.#calls.set(g, { depth: depth - RETURN_ADDRESS_BYTES, words: this.#wordsAt(sp + RETURN_ADDRESS_BYTES) });
    } else if (depth <= call.depth) {
      this.#calls.delete(g);
      // Otherwise the caller has gone on unseen, and may have overwritten the results.
      if (depth === call.depth && this.#wordsAt(sp) === call.words) this.#read(sp >>> 0);
    }
  }

  #wordAt(address: number): number {
    return this.#program.instance.words[address >>> 2] ?? 0;
  }

  #wordsAt(sp: number): string {
    return `${this.#wordAt(sp + AT.command)} ${this.#wordAt(sp + AT.commandData)}`;
  }

  #read(sp: number): void {
    const { instance, roots } = this.#program;
    if (this.#starts.length === STARTS_MAX) return;
    try {
      const types = (this.#types ??= new GoTypes(instance, this.#wordAt(roots)));
      const content = types.content(sp + AT.command, false);
      const isLeader = instance.view.getUint8(sp + AT.isLeader) === 1;
      const index = instance.view.getInt32(sp + AT.index, true);
      this.#starts.push({
        command: jsonOf(content && new MemoryValue({ instance, types }, ...content)),
        index,
        isLeader,
      });
    } catch (error) {
      // A program's memory may hold anything.
      if (!(error instanceof RangeError)) throw error;
    }
  }
}

/** The sites at which `Start` begins. */
export function entrancesOfStart({ sites, names }: CodeMap): Set<number> {
  const isEntrance = ({ line, place }: CodeMap['sites'][number]) =>
    line === 'first' && names.declared[place] === 'Start' && OF_RAFT.test(place);
  return new Set(sites.keys().filter((site) => isEntrance(sites[site]!)));
}
