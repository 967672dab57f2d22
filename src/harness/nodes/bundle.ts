/** The built code of a submission, as a host gets it. */
export interface Bundle {
  /** JavaScript whose value is a function that returns the record of programs, or the bytes of a module in WebAssembly. */
  code: string;
  /** Its name in stack traces. */
  fileName: string;
  /** The environment of its nodes. A host in another process does not get it. */
  env?: Readonly<Record<string, string>> | undefined;
}

/** The name of a submission's bundle in stack traces. */
export const BUNDLE_NAME = 'labs-bundle.js';
