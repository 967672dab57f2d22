/** The notes of a process (`src/languages/go/guest/prepare/notes.go`), as both machines present them. */

import type { Value } from '../../../harness/nodes/variables/value.ts';
import type { CodeMap } from '../release/layouts/code-map.ts';
import type { GoType, GoTypes } from '../release/layouts/go-types.ts';
import type { GoInstance } from './go-instance.ts';

/** A value of a note. Each member throws a RangeError for what cannot be read. */
export interface NotedValue {
  readonly type: GoType;
  /** The value's own address, at least if a pointer has led to it. */
  readonly at: number;
  /** The address in a pointer or a channel. */
  readonly address: number;
  /** The value behind a pointer and in an interface, and any other value itself; undefined for nil. */
  readonly target: NotedValue | undefined;
  /** Of a copy: the same object until the value changes. */
  readonly parts?: unknown;
  readonly isInteger: boolean;
  /** A number or a Boolean as Go prints it. */
  readonly scalar: string | undefined;
  /** A string or a slice of bytes, with one character for each byte. */
  readonly bytes: string | undefined;
  readonly fields: [name: string, value: NotedValue][];
  /** The elements of a slice or an array. */
  items(): Iterable<NotedValue>;
}

/** A process in WebAssembly. Only that can show statements and variables, if it has a map. */
export interface NotedModule {
  instance: GoInstance;
  types: GoTypes;
  map: CodeMap | undefined;
}

/** The result of a constructor in a traced native build. */
export interface NotedRoot {
  name: string;
  /** Its value after each write that nobody has taken yet, with the build's number of the writer's site. */
  writes: { site: number; value: Value }[];
}

/** Statements that one goroutine of such a build has run in a row. */
export interface NotedTurn {
  goroutine: number;
  label: number;
  /** The number of marks that its process had passed before. */
  marks: number;
  entries: number[];
}

export interface ProcessNotes {
  rootAt?(address: number): NotedRoot;
  readonly module?: NotedModule;
  /** The goroutine that runs. */
  readonly goroutine: number;
  /** Tells whether that goroutine runs its deferred calls because of a panic. */
  readonly isPanicking: boolean;
  /** The label of that goroutine, which the goroutines that it starts inherit; −1 if it has none of ours. */
  labelOf(goroutine: number): number;
  setLabel(goroutine: number, label: number): void;
  /** The result of a constructor, as a value whose numbers and words stay up to date. */
  follow(server: NotedValue): NotedValue | undefined;
}
