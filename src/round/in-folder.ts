/** Works in another directory, so that messages and reports name files relative to it. */
export async function inFolder<Result>(folder: string, work: () => Result | Promise<Result>): Promise<Result> {
  const home = process.cwd();
  process.chdir(folder);
  try {
    return await work();
  } finally {
    process.chdir(home);
  }
}
