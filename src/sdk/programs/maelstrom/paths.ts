/** Node's module `path`, as far as a script needs it to name a file for its log. The working directory is `/`. */
export const paths = {
  sep: '/',
  join,
  resolve: (...parts: string[]): string => {
    const lastAbsolute = parts.findLastIndex((part) => part.startsWith('/'));
    return join('/', ...parts.slice(Math.max(0, lastAbsolute)));
  },
  dirname: (path: string): string => join(path, '..'),
  basename: (path: string): string => path.split('/').findLast((name) => name !== '') ?? '',
};

function join(...parts: string[]): string {
  const path = parts.filter((part) => part !== '').join('/');
  const root = path.startsWith('/') ? '/' : '';
  const names: string[] = [];
  for (const name of path.split('/').filter((each) => each !== '' && each !== '.')) {
    if (name === '..' && (names.length > 0 ? names.at(-1) !== '..' : root !== '')) names.pop();
    else names.push(name);
  }
  return root + names.join('/') || '.';
}
