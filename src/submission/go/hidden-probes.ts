import { type ProbedFile, withProbes } from '../probed-file.ts';

// The preparation tool sees a probe as a comment. As a statement after an `Unlock`, it would be one more site of holds.

/** A probe, and the tool's calls before the same statement. A goroutine may wait in those, so they come first. */
const HIDDEN = /\/\*labs-probe ([\da-f]+)\*\/((?: ?labsnode\.(?:At\("[^"]*"|\w+\()\); )*)/g;

/** The text of each file → that text with its probes as comments. */
export function withHiddenProbes(probed: readonly ProbedFile[]): Map<string, string> {
  const hidden = (code: string) => `/*labs-probe ${Buffer.from(code).toString('hex')}*/`;
  return new Map(probed.map(({ source }) => [source, withProbes(source, probed, hidden) ?? source]));
}

/** Turns the comments of {@link withHiddenProbes} into code, in a file that the tool has prepared. */
export function withRevealedProbes(prepared: string): string {
  const text = prepared.replaceAll(HIDDEN, (_, code: string, calls: string) => calls + Buffer.from(code, 'hex'));
  return text === prepared ? text : text.replace(/; import _ ("[^"]*\/labsnode")/, '; import labsnode $1');
}
