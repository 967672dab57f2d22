/** The names of version control, editors, macOS and `labs`. They must not turn a handout into another one. */
const OF_TOOLS = /^\.(git.*|hg.*|svn|idea|vscode|labs|labs-keep|DS_Store|[_#].*|.*\.sw[a-p]|.*~)$/;

/** Tells whether a path with slashes has a name that begins with a dot, other than inside `testdata`. */
export function isDotFile(path: string): boolean {
  return dotNamesIn(path).length > 0;
}

export function isOfTools(path: string): boolean {
  return dotNamesIn(path).some((name) => OF_TOOLS.test(name));
}

export function dotNamesIn(path: string): string[] {
  return path
    .replace(/(^|\/)testdata\/.*/, '')
    .split('/')
    .filter((name) => name.startsWith('.'));
}
