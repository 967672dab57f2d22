/** The functions of the hand-outs and of the standard libraries, in lower case, by what they do. */
const FUNCTIONS = {
  send: ['call'],
  /** Raft hands an entry or a snapshot to its service. In Go, that is a send on a channel of `ApplyMsg`. */
  apply: ['apply'],
  save: ['save', 'savestate', 'saveraftstate', 'savestateandsnapshot'],
  load: ['readstate', 'readraftstate', 'readsnapshot'],
  measure: ['statesize', 'raftstatesize', 'persistbytes'],
  encode: ['encode', 'marshal', 'stringify'],
  decode: ['decode', 'unmarshal', 'parse'],
  /** A service hands a command to Raft. */
  propose: ['start', 'submit'],
  compact: ['snapshot'],
  put: ['put'],
  // Time and goroutines
  sleep: ['sleep', 'after', 'afterfunc', 'newtimer', 'newticker', 'tick', 'reset', 'settimeout', 'setinterval'],
  clock: ['now', 'since', 'until', 'sleep', 'after', 'afterfunc', 'newtimer', 'reset', 'settimeout'],
  wait: ['wait'],
  wake: ['signal', 'broadcast', 'close', 'done'],
  lock: ['lock', 'rlock'],
  unlock: ['unlock', 'runlock'],
  exit: ['exit', 'panic', 'panicf', 'fatal', 'fatalf', 'fatalln'],
  /** The call of a function that is a value: map and reduce in Go, or the `resolve` of a promise. */
  callback: ['map', 'reduce', 'resolve'],
  chance: ['int', 'intn', 'int31', 'int31n', 'int63', 'int63n', 'int64n', 'float64', 'float32', 'random'],
  // Files
  create: ['create', 'createtemp', 'tempfile', 'openfile', 'writefile', 'write'],
  print: ['fprint', 'fprintf', 'fprintln', 'writestring', 'write', 'encode', 'marshal', 'stringify'],
  read: ['open', 'openfile', 'readfile', 'read', 'glob', 'readdir', 'list'],
  /** The file gets its last name. */
  rename: ['rename', 'link', 'create', 'openfile', 'writefile'],
  remove: ['remove', 'removeall', 'rename'],
} as const;

export type Effect = keyof typeof FUNCTIONS;

/** These are calls from one lab to the one below it, so they also count if the student has written the function. */
export const OF_LOWER_LAB: readonly Effect[] = ['propose', 'compact', 'put', 'measure'];

export function effectsOfFunction(name: string): Effect[] {
  const all = Object.entries(FUNCTIONS) as [Effect, readonly string[]][];
  const effects = all.flatMap(([effect, names]) => (names.includes(name.toLowerCase()) ? effect : []));
  // Unlike `files.write`, Go's `Write` needs a file that is open already, or a hash.
  return name === 'Write' ? effects.filter((effect) => effect !== 'create') : effects;
}

/** Library functions that change their first argument. */
export const CHANGES_ARGUMENT = /^(copy|delete|clear|Ints|Strings|Slice(Stable)?|Sort(Func)?|Fprint(f|ln)?|assign)$/;
/** Methods of library types that change their receiver. */
export const CHANGES_RECEIVER =
  /^(push|pop|shift|unshift|splice|sort|set|add|delete|clear|fill|Encode|Write(String)?|Store|Add|Delete|Reset|Stop|PushBack|Remove)$/;

/** The names of the results of the hand-outs' methods, by position. */
export const RESULTS: Readonly<Record<string, readonly string[]>> = {
  getstate: ['term', 'isleader'],
  start: ['index', 'term', 'isleader'],
  get: ['value', 'version', 'err'],
  submit: ['err', 'value'],
};
