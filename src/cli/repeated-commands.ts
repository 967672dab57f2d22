/** Commands that a student repeats after every edit. The build bundles them once more, as one script that `launch.ts` runs. */
export const REPEATED_COMMANDS: readonly string[] = ['test', 'go', 'explain', 'replay', 'list'];
