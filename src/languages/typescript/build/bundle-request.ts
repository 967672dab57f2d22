import type { ProbedFile } from '../../../runner/submission/probed-file.ts';
import type { SourcePatch } from '../../../runner/submission/source-patch.ts';
import type { Grading } from '../../../runner/submission/submission.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';

/** A lab's module of a submission to bundle, and the replacements for parts of it. */
export interface BundleRequest {
  entry: LabEntry;
  /** The module of the submission. */
  entryPath: string;
  /** The submission's folder: relative imports must stay inside. */
  root: string;
  /** The folder of everything that was handed in, which has `root` in it. Absent: the code is at its author's. */
  top?: string | undefined;
  grading?: Grading | undefined;
  /** A module to take instead of the submission's own of the same lab, by lab name (`--with raft=…`). */
  replacements: Readonly<Record<string, ModuleReplacement>>;
  /** Changes of its source files; absent: none. */
  patches?: readonly SourcePatch[];
  probed?: readonly ProbedFile[] | undefined;
  /** Modules of the entry's companions and of its Raft, by lab name; the others are at one of the usual places. */
  companionPaths?: Readonly<Record<string, string>>;
}

export interface ModuleReplacement {
  /** The module of the submission that is replaced. */
  from: string;
  /** The module that is used instead. */
  to: string;
}
