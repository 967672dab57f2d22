/** Most names with a dot belong to one computer, and some hold old versions or passwords. These are settings for a team. */
const SHARED_SETTINGS =
  /^\.(git(ignore|attributes|keep|hub)|keep|editorconfig|vscode|devcontainer|nvmrc|(prettier|eslint|golangci)[\w.]*)$/;

const LEFTOVERS = [
  // Editors: cell.ts~, cell.ts.~1~, #cell.ts#, cell.ts___jb_old___, cell.bak, cell.old.ts
  /~|^#.*#$|___jb_|\.(bak|bck|bkp|old|orig|rej|save|te?mp|sw[a-p])(\.|\d*$)|\.backup$/i,
  // Whatever follows the extension of a source file: cell.ts.mine, cell.ts-e, cell.ts,v, cell.js.map
  /\.([cm]?[jt]s|go|json|md|mod|sum)[^a-z\d](?!(.*\.)?([cm]?[jt]s|go|json|md)$)/i,
  // Version control: cell_BACKUP_4711.ts, fix.patch
  /[_.](BACKUP|BASE|LOCAL|REMOTE)[_.]\d+|\.(patch|diff)$|^(CVS|RCS|SCCS|_darcs)$/,
  // File managers and shared drives: cell copy.ts, cell (1).ts, cell 2.ts, Copy of cell.ts
  / (copy|\d+|\(.*\))( \d+)?(\.\w+)?$|^copy of |\.sync-conflict-|^(thumbs\.db|desktop\.ini|__MACOSX)$/i,
  // Builds and reports
  /^(node_modules|labs-report|coverage|nohup\.out)$|\.tsbuildinfo$/,
];

/** Tells whether a file or folder has a name that a tool gives to a backup, a copy or its own data. */
export function isLeftover(name: string): boolean {
  return (name.startsWith('.') && !SHARED_SETTINGS.test(name)) || LEFTOVERS.some((pattern) => pattern.test(name));
}
