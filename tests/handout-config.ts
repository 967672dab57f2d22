import { resolveHandout } from '../src/languages/go/handout/resolve-handout.ts';
import { studentGlobs } from '../src/languages/go/handout/student-globs.ts';
import type { HandoutReader } from '../src/runner/config/handout-reader.ts';
import { type ConfigRequest, type LoadedConfig, loadConfig } from '../src/runner/config/load-config.ts';

const handoutReader: HandoutReader = {
  resolve: (config, folder, mayLackTests) =>
    resolveHandout(config, folder, { build: { machine: config.machine ?? 'wasm', isRace: config.race }, mayLackTests }),
  studentGlobs,
};

/** Loads a config that may name a handout. Its tests are for the machine that the file names, or WebAssembly, and Go is not asked. */
export function loadHandoutConfig(folder: string, request: ConfigRequest = {}): LoadedConfig {
  return loadConfig(folder, { handoutReader, ...request });
}
