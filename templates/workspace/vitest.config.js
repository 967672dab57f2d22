import { watchLabs } from 'labs-6824/vitest';

export default {
  // labs.test.ts does not import your code, so watch mode and --changed need this plugin.
  plugins: [watchLabs()],
  test: { hideSkippedTests: true },
};
