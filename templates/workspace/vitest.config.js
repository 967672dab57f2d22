export default {
  test: {
    // labs.test.ts does not import your code, so watch mode needs these patterns. `**` alone skips folders such as ~/.local.
    forceRerunTriggers: ['**/{,.*/**/}!(*.test).ts', '**/{,.*/**/}{grading.config,package}.json'],
    hideSkippedTests: true,
  },
};
