/** The uncaught error that Node has printed for a process, on one line. Its message may begin on the line after its name. */
export function uncaughtErrorIn(stderr: string): string | undefined {
  return /^\w*Error\b(:\s*)?.*/m.exec(stderr)?.[0].replaceAll(/\s+/g, ' ');
}
