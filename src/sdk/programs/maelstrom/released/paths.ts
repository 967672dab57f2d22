/** Node's module `path`, as far as a script needs it to name a file for its log. The working directory is `/`. */
export const paths = {
  sep: '/',
  join,
  resolve: (...parts: string[]): string => {
    const lastAbsolute = parts.findLastIndex((part) => part.startsWith('/'));
    return join('/', ...parts.slice(Math.max(0, lastAbsolute))).replace(/(?<=.)\/$/, '');
  },
  dirname(path: string): string {
    const end = path.replace(/\/+$/, '').lastIndexOf('/');
    if (end < 1) return path.startsWith('/') ? '/' : '.';
    return end === 1 && path.startsWith('/') ? '//' : path.slice(0, end);
  },
  basename(path: string, suffix = ''): string {
    const name = path.split('/').findLast((each) => each !== '') ?? '';
    return name.endsWith(suffix) && (name !== suffix || path === suffix)
      ? name.slice(0, name.length - suffix.length)
      : name;
  },
};

function join(...parts: string[]): string {
  const path = parts.filter((part) => part !== '').join('/');
  const root = path.startsWith('/') ? '/' : '';
  const names: string[] = [];
  for (const name of path.split('/').filter((each) => each !== '' && each !== '.')) {
    if (name === '..' && (names.length > 0 ? names.at(-1) !== '..' : root !== '')) names.pop();
    else names.push(name);
  }
  const joined = root + names.join('/') || '.';
  return path.endsWith('/') && joined !== '/' ? `${joined}/` : joined;
}
