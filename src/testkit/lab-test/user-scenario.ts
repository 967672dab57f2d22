import { groupsOf } from '../../base/group-by.ts';
import type { Faults, LabPart, LabRule, LabTestOptions, Language } from '../../sdk/lab.ts';
import type { ScenarioOptions } from '../../sdk/scenario.ts';
import type { QuotedLine } from './root-cause.ts';

export const SCENARIO_SUFFIX = '.scenario.ts';

export type ScenarioLine = Pick<QuotedLine, 'file' | 'line' | 'column' | 'text'>;

/** A `*.scenario.ts` file, bundled with its imports. */
export interface ScenarioScript {
  code: string;
  /** The source of each line of the code; null if it has none. */
  lines: readonly (ScenarioLine | null)[];
  /** Of the sources. A replay line has it, to tell whether the scenario has changed. */
  digest: string;
  /**
   * Present for a file of a lab whose solution passes these tests, or has to before anybody is graded. Only then can a
   * student's value be to blame if the script throws.
   */
  isSolved?: true;
  /** The path of a key in the argument of `defineLab()`, such as `nodes.server.count` → its line in the code. */
  keyLines?: Readonly<Record<string, number>>;
  /** The lines in the code that declare a lab's tests which call `measure()`. */
  measuringLines?: readonly number[];
  /** Present once the lab's solution has run these tests: the kinds of value that a field may have. */
  fieldKinds?: FieldKinds;
}

export const VALUE_KINDS = ['missing', 'null', 'boolean', 'number', 'string', 'array', 'object'] as const;
export type ValueKind = (typeof VALUE_KINDS)[number];

/**
 * A method, such as `server.state` → the name of a field at any depth of its results → kinds. The empty name stands for the whole
 * result, and `slots[]` for the items of `slots`.
 */
export type FieldKinds = Readonly<Record<string, Readonly<Record<string, readonly ValueKind[]>>>>;

/** The line in a script's code of a key of its lab, or else of the nearest key around it. */
export function lineOfKey({ keyLines = {} }: ScenarioScript, keys: readonly string[]): number | undefined {
  const paths = keys.map((_, last) => keys.slice(0, last + 1).join('.'));
  const known = paths.findLast((path) => Object.hasOwn(keyLines, path));
  return known === undefined ? undefined : keyLines[known];
}

type Check = 'invariant' | 'finalCheck';

/** The `faults` of a part. */
export type DeclaredFaults = Omit<Faults<Record<string, unknown>>, 'work'> & { work?: unknown };

/** A call of `defineLab()`, without its functions. */
export interface DeclaredLab {
  name: string;
  title: string;
  languages?: readonly Language[];
  /** Once the lab is loaded, this has all labs below it, and not only those that it names. */
  buildsOn?: readonly string[];
  nodes: Readonly<Record<string, { make: string; methods?: readonly string[]; count: number; runsRaft?: boolean }>>;
  clerk?: { make: string; methods?: readonly string[] };
  model?: {
    initial?: unknown;
    steps?: object;
    isPerKey?: boolean;
    onlyAppends?: boolean;
    mayWait?: readonly string[];
    isUnknown?: unknown;
    level?: string | readonly string[];
    convergesInMs?: number;
    reads?: readonly [string, ...unknown[]][];
  };
  rules?: Readonly<Record<string, Omit<LabRule<unknown>, Check> & { [Key in Check]?: unknown }>>;
  parts: Readonly<Record<string, Omit<LabPart<unknown>, 'faults'> & { faults?: DeclaredFaults }>>;
  network?: 'fifo';
  limits?: { testMs?: number };
  /** As in a `LabEntry`. Only the lab's folder tells them. */
  stubs?: Readonly<Record<string, string>>;
}

/** A call of `scenario()`, or a test of a lecturer's lab. */
export interface DeclaredScenario {
  /** `raft/log/deposed-leader`. */
  name: string;
  options: ScenarioOptions & LabTestOptions<Record<string, unknown>>;
  at: ScenarioLine;
  /** Present if the config names its file. */
  points?: number;
  /** Present if students see only its name and verdict. */
  isHidden?: true;
}

/** It is plain data, so that run folders and queues can carry it. */
export interface ScenarioFile {
  script: ScenarioScript;
  scenarios: readonly DeclaredScenario[];
  /** Present if the script defines a lab, also by an import. All its scenarios are then tests of that lab. */
  lab?: DeclaredLab | undefined;
}

/** A test that a student or the staff has written. */
export interface UserScenario extends DeclaredScenario, Pick<ScenarioFile, 'script' | 'lab'> {
  /** Present if an added test of a lab is played as its part's search. */
  isSearch?: true;
}

/** The files that have just these scenarios. */
export function filesWith(scenarios: readonly UserScenario[]): ScenarioFile[] {
  return groupsOf(scenarios, ({ script }) => script).map((own) => ({
    script: own[0].script,
    scenarios: own.map(({ script: _, lab: __, ...declared }) => declared),
    ...(own[0].lab && { lab: own[0].lab }),
  }));
}

/** The line of a failure that the scenario itself has raised. Such a failure proves no line of the solution wrong. */
export function raisedAt(failure: { cause?: string | undefined; scenario?: ScenarioLine }): ScenarioLine | undefined {
  return failure.cause === 'assertion' || failure.cause === 'broken-scenario' ? failure.scenario : undefined;
}

/** `stale.scenario.ts:12: await clerk.get('x');` */
export function showScenarioLine({ file, line, text }: ScenarioLine): string {
  return `${file}:${line}: ${text}`;
}
