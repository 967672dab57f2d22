import type { Finding } from '../verdict/finding.ts';

/** An order that explains every output, or what is wrong; operations in the partition's numbering. */
export type Decision =
  { readonly legal: true; readonly order: Int32Array } | { readonly legal: false; readonly finding: Finding };
