// A reporter for Vitest that appends the real time of each file of tests to the file that LABS_FILE_TIMES names.
// The times in Vitest's JSON leave out `beforeAll`, where some files do most of their work.
import { appendFileSync } from 'node:fs';

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export
export default class FileTimes {
  onTestModuleEnd(module) {
    appendFileSync(
      process.env.LABS_FILE_TIMES,
      `${Math.round(module.diagnostic().duration)} ${module.relativeModuleId}\n`,
    );
  }
}
