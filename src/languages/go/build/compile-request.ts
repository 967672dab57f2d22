import type { BuildPaths } from '../../../runner/submission/cached-build.ts';
import type { ProbedFile } from '../../../runner/submission/probed-file.ts';
import type { GoTarget } from './go-target.ts';
import type { ModuleFile } from './module-file.ts';
import type { Toolchain } from './toolchain.ts';

export interface CompileRequest {
  target: GoTarget;
  /** Name of the lab. */
  entry: string;
  toolchain: Toolchain;
  /** Path of the tool that prepares the files. */
  preparationTool: string;
  traceTool?: string | undefined;
  /** A digest of our part in the build. */
  ownDigest: string;
  /** The folder of the modules that `labs` has downloaded. */
  commonModules: string;
  /** Is the compiler's WebAssembly made quicker (`rewrite`)? */
  isRewritten: boolean;
  /** The beginning of the paths at which rewritten libraries are kept. Absent: the module is not split (`split`). */
  libraryStem?: string | undefined;
  /** Does it get hooks (`instrument`)? The compiler's work is the same either way. */
  isInstrumented?: boolean | undefined;
  probed?: readonly ProbedFile[] | undefined;
  /**
   * Build caches that are only read, for a sandbox: what is compiled is kept nowhere, and no other modules of this machine are used.
   * Absent: the user's own cache and modules.
   */
  packages?: readonly string[];
  /** With `packages`: a folder that takes what the build compiles, beside links to their files. */
  keptCache?: string;
  /** True to list and vet the packages while Go builds them. Before Go has its library, both would compile that. */
  checksBeside?: boolean;
}

/** A module, in a form that can cross to another process. */
export interface Compiled extends BuildPaths {
  /** Base64. */
  code: string;
}

/** A request that is being compiled. */
export interface Build extends CompileRequest {
  module: ModuleFile;
  /** The folder for changed files. */
  workFolder: string;
  isSandboxed: boolean;
  /** True if the files for WebAssembly have taken the place of those that `go test` compiles. */
  hasOtherFiles?: boolean;
}
