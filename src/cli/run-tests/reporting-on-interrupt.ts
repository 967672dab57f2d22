/** Waits for some work. At Ctrl-C it calls a function, and the process then ends by that signal, as a shell expects. */
export async function reportingOnInterrupt<Result>(work: Promise<Result>, report: () => void): Promise<Result> {
  const onInterrupt = () => {
    report();
    process.kill(process.pid, 'SIGINT');
  };
  process.once('SIGINT', onInterrupt);
  try {
    return await work;
  } finally {
    process.off('SIGINT', onInterrupt);
  }
}
