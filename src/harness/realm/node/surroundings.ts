import type { Inspector } from '../console.ts';

/** The parts of the prelude that Node's modules need. These modules are a bundle of their own, so they cannot import them. */
export interface Surroundings {
  env: Record<string, string>;
  bootMs: number;
  inspector(): Inspector;
  exit(code: number): void;
  log(level: string, text: string): void;
}
