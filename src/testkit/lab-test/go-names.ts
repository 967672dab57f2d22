/** The methods of the labs' interfaces, as TypeScript spells them. Go exports each under the capitalized name. */
const METHODS = new Set(
  `start getState snapshot submit doOp done get put append acquire release
   join leave move query initConfig initController changeConfigTo`.split(/\s+/),
);

/** Other names that Go's handouts spell differently. */
const NAMES = new Map([
  ['maxRaftState', 'maxraftstate'],
  ['snapshotIndex', 'SnapshotIndex'],
  ['stateSize', 'RaftStateSize'],
]);

/** A quoted string, or a name with the parentheses that mark it as a method. */
const STRING_OR_NAME = /"(?:[^"\\]|\\.)*"|(\w+)(\(\))?/g;

/** The name of a method of a lab in Go: `getState` → `GetState`. Any other name stays. */
export function goMethod(name: string): string {
  return METHODS.has(name) ? name.charAt(0).toUpperCase() + name.slice(1) : name;
}

/**
 * One of our sentences with Go's names. Sentences write a method as `start()`, which tells it from the English word.
 * Quoted strings stay, because they hold the student's values.
 */
export function withGoNames(sentence: string): string {
  return sentence.replaceAll(STRING_OR_NAME, (whole, name: string | undefined, call = '') =>
    name === undefined ? whole : (NAMES.get(name) ?? (call === '' ? name : goMethod(name))) + call,
  );
}

/** In Go, the method of an RPC is called `Raft.AppendEntries`. */
export function withoutType(method: string): string {
  return method.slice(method.lastIndexOf('.') + 1);
}
