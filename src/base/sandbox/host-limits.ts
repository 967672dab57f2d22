import { systemText, usageOf } from './process-tree.ts';

/** The number of files that a process of a native test may have open. */
export const OPEN_FILES_MAX = 4_096;

/** The hard limit of this process, which no child may raise. */
export function openFilesAllowed(): number {
  return Number(/^Max open files +\S+ +(\d+)/m.exec(systemText('/proc/self/limits'))?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Sentences about the limits of native tests that do not hold here. It measures this process in the same way as a test. */
export function limitsThatDiffer(): string[] {
  const { bytes, cpuMs } = usageOf(process.pid);
  const openFiles = openFilesAllowed();
  const unmeasured = (what: string, key: string) =>
    `/proc does not show the ${what} of processes here, so a test can exceed limits.${key} and still pass`;
  return [
    ...(bytes > 0 ? [] : [unmeasured('memory', 'memoryMb')]),
    ...(cpuMs > 0 ? [] : [unmeasured('CPU time', 'cpuS')]),
    ...(openFiles >= OPEN_FILES_MAX
      ? []
      : [`a test can open only ${openFiles} files here, and may fail for that: raise ulimit -Hn to ${OPEN_FILES_MAX}`]),
  ];
}
