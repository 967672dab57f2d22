import { known } from '../../base/assert.ts';
import { withQuotes } from '../../base/packed-text.ts';
import { remembered } from '../../base/remembered.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import { ERROR_MAX, shownText } from '../../base/shown-text.ts';
import { withGoNames } from '../../testkit/lab-test/go-names.ts';
import { type HintLanguage, inLanguage } from '../../testkit/lab-test/in-language.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { Remark } from '../../testkit/lab-test/remarks.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { codeDigest } from './cached-build.ts';
import { variablesFor } from './own-variables.ts';
import type { Snapshot } from './snapshot.ts';
import type { StackMap } from './stack-map.ts';

/** A bundle, as worker processes need it. */
export interface BundleFiles {
  codePath: string;
  /** The environment of its nodes; absent: they have none. */
  env?: Readonly<Record<string, string>> | undefined;
}

/** A handout's own tests, built. The rest of this object is for whoever runs them (`PlayableOriginals`). */
export interface BuiltOriginals {
  /** A digest of all that a run can depend on. */
  readonly digest: string;
}

/** The code of one lab, ready to run. */
export interface LabBundle extends BundleFiles {
  /** Every file that went into it, absolute. */
  inputs: readonly string[];
  /** Present if the bundle is the test binary of a package. */
  originals?: BuiltOriginals;
  /** The tests in that binary that our list of the package lacks. */
  unlistedTests?: string[];
  /** The source map of a bundle in JavaScript, as JSON. */
  map?: string;
  /** Reads what leads from its stacks to the submission's files. */
  readMap(): StackMap;
  /** For a build of a copy: both maps with the paths of the submission itself. Absent: only the mapped stacks get those. */
  mapsAtHome?(home: (path: string) => string, showFrom: string): Pick<LabBundle, 'map' | 'readMap'>;
  /**
   * The failure with the declaration in the student's code that has caused it; undefined if none is known.
   *
   * @param hasOwnFrames true if the failure's stack has a place in that code.
   */
  blameDeclaration?(failure: RunFailure, hasOwnFrames: boolean): RunFailure | undefined;
}

/** A run that may have failed, with texts and a stack trace of the bundle. */
export interface FailedRun {
  status: string;
  failure: RunFailure | null;
  findings?: readonly RunFailure[];
}

/** The way in which failures are worded for a language. */
export interface Wording {
  language: HintLanguage;
  /** True for the course's labs in Go, whose methods have Go's names. */
  hasGoNames: boolean;
  /** Sentences that replace those of a failure. */
  advise(run: FailedRun): { statement?: string; hint?: string; usualCauses?: string };
}

const TYPESCRIPT: Wording = { language: 'TypeScript', hasGoNames: false, advise: () => ({}) };

/** A submission, bundled for the labs that are going to run. */
export class LoadedSubmission {
  /** The folder with all of its source files, also if the command was given one package of several. */
  readonly folder: string;
  readonly entries: readonly LabEntry[];
  readonly wording: Wording;
  /** Present if no run of the code may leave this sandbox. */
  sandbox: Sandbox | undefined;
  /** The version of the sources that was built. Absent for a folder that nobody edits. */
  snapshot: Snapshot | undefined;
  /** The folder to which the paths of its stacks are relative; absent: the working directory. */
  showFrom: string | undefined;
  readonly sourceMap = remembered((entry: string): StackMap => this.bundleOf(entry).readMap());
  readonly #bundles: ReadonlyMap<string, LabBundle>;

  /** @param bundles by the names of the labs. */
  constructor(
    folder: string,
    entries: readonly LabEntry[],
    bundles: ReadonlyMap<string, LabBundle>,
    wording: Wording = TYPESCRIPT,
  ) {
    this.folder = folder;
    this.entries = entries;
    this.#bundles = bundles;
    this.wording = wording;
  }

  /** The bundles that worker processes read, by lab entry. */
  get bundleFiles(): Record<string, BundleFiles> {
    return Object.fromEntries(
      [...this.#bundles]
        .filter(([, { originals }]) => originals === undefined)
        .map(([entry, { codePath, env }]) => [entry, { codePath, ...(env && { env }) }]),
    );
  }

  bundleOf(entry: string): LabBundle {
    return known(this.#bundles.get(entry), `bundle for '${entry}'`);
  }

  /** A digest of everything in a bundle that decides its runs, but for its environment. */
  digestOf(entry: string): string {
    const { originals, codePath } = this.bundleOf(entry);
    return originals?.digest ?? codeDigest(codePath);
  }

  /** Every file of the submission that is part of a bundle. */
  get inputs(): string[] {
    return [...new Set([...this.#bundles.values()].flatMap(({ inputs }) => inputs))];
  }

  /** The same code for runs whose output is shown. Its nodes get the user's variables that it names, unless they are sandboxed. */
  withOwnVariables(): LoadedSubmission {
    const bundles = [...this.#bundles].map(
      ([entry, bundle]) => [entry, { ...bundle, env: variablesFor(bundle.inputs) }] as const,
    );
    const { folder, entries, wording, sandbox, snapshot } = this;
    return new LoadedSubmission(folder, entries, new Map(bundles), wording).with({ sandbox, snapshot });
  }

  /** Notes how the code was built. */
  with(facts: Partial<Pick<LoadedSubmission, 'sandbox' | 'snapshot' | 'showFrom'>>): this {
    return Object.assign(this, facts);
  }

  /** Path → the text that was built. */
  get texts(): ReadonlyMap<string, string> | undefined {
    return this.snapshot?.texts;
  }

  /** The source map that a debugger needs, as JSON. */
  mapText(entry: string): string {
    return known(this.#bundles.get(entry)?.map, `source map for '${entry}'`);
  }

  /**
   * The run with its failure and its findings as they may be shown: stacks mapped to the student's files, and nothing
   * unprintable.
   */
  explainFailure<Run extends FailedRun>(entry: string, run: Run): Run {
    const { failure, findings } = run;
    return {
      ...run,
      ...(failure && { failure: this.#explained(entry, run, failure) }),
      ...(findings && { findings: findings.map((finding) => this.#shown(entry, finding)) }),
    };
  }

  #explained(entry: string, run: FailedRun, failure: RunFailure): RunFailure {
    const shown = this.#shown(entry, failure);
    if (this.#bundles.get(entry)?.originals !== undefined) return shown;
    const blamed = this.#bundles.get(entry)?.blameDeclaration?.(failure, shown.stack !== '');
    const advice = this.wording.advise({ ...run, failure: blamed ?? failure });
    return { ...(blamed === undefined ? shown : this.#shown(entry, blamed)), ...advice };
  }

  /** A remark as it may be shown. */
  shownRemark(entry: string, remark: Remark): Remark {
    const { text, hint = '', stack = '' } = remark;
    return { ...remark, text: shown(text), hint: this.#hint(hint), stack: this.#mapped(entry, stack) };
  }

  #shown(entry: string, failure: RunFailure): RunFailure {
    const { statement, message, expected, actual, hint, stack, remarks } = failure;
    // The message and the actual outcome may contain the student's own text without quotes, so they are not reworded.
    const texts = { message: shown(message), expected: this.#named(shown(expected)), actual: shown(actual) };
    return {
      ...failure,
      ...texts,
      statement: this.#named(statement),
      hint: this.#hint(hint),
      ...(failure.usualCauses && { usualCauses: this.#hint(failure.usualCauses) }),
      stack: this.#mapped(entry, stack),
      ...(remarks && { remarks: remarks.map((remark) => this.shownRemark(entry, remark)) }),
    };
  }

  #mapped(entry: string, places: string): string {
    return places === '' ? '' : this.sourceMap(entry).mapStack(places).frames.join('\n');
  }

  #hint(text: string): string {
    return this.#named(inLanguage(text, this.wording.language));
  }

  #named(text: string): string {
    return this.wording.hasGoNames ? withGoNames(text) : text;
  }
}

function shown(text: string): string {
  return shownText(withQuotes(text), ERROR_MAX);
}
