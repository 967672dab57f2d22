/** The statements of a solution in Go or TypeScript, by their effect: the calls of the hand-outs and of the standard libraries. */
export const EFFECTS = {
  returning: /\b(return|break|Exit)\b|\bdone:/,
  replying: /(\*(reply|resp\w*)|\b(reply|resp\w*)\.[\w., ]+) = |\breturn \{/,
  building: /\w(Args|Req|Request)\{/,
  calling: /\bcall[<(]/i,
  /** Raft hands an entry or a snapshot to its service. */
  delivering: /(appl|commit)\w* *<- *\S|\benv\.apply\(/i,
  persisting: /\bpersister\.save\w*\(/i,
  encoding: /encode|marshal|stringify/i,
  decoding: /decode|unmarshal|\bparse\(|restore|snapshot/i,
  // Time and goroutines
  timing: /\b(Since|After|AfterFunc|Before|Sub|NewTimer|setTimeout)\(|time_?out|deadline|expire|Unix\w*\(\) *[-<>]/i,
  waiting: /\b(Sleep|sleep|After|AfterFunc|New(Timer|Ticker)|set(Timeout|Interval))\(|[tT]i(mer|cker)\w*\.Reset\(/,
  blocking: /new Promise|\.Wait\(|<-|^select\b|\bawait\b|\.R?Lock\(|\.Call\(|\brange \S*[cC]h/,
  awaiting: /\.Wait\(|<-|\bawait\b|\.Call\(/,
  waking: /[\w\])](?<!\bcase|\breturn) *<- *\S|\.(Signal|Broadcast)\(|\bclose\(|(?<!Promise\.)\b(resolve|settle)\w*\(/,
  // MapReduce
  onFile: /\b(os|ioutil|files?)\.\w+\(/,
  naming: /\b(Rename|Create|OpenFile|WriteFile|Link)\(|\bfiles\.(rename|write)\(/,
  opening: /\b(Create|CreateTemp|TempFile|OpenFile|WriteFile)\(|\bfiles\.write\(/,
  reading: /\b(Open|OpenFile|ReadFile)\(|\bfiles\.read\(/,
  removing: /\b(Remove|RemoveAll|Rename)\(|\bfiles\.(remove|rename)\(/,
  printing: /\b(Fprint\w*|WriteString|Write|Encode|Marshal|stringify)\(|\\n/,
  partitioning: /(?<!func )\bihash\(/,
  mapping: /\b(map_?f\w*|env\.map)\(/i,
  reducing: /\b(reduce_?f\w*|env\.reduce)\(/i,
} as const;

/** Matches the statement that has this text. */
export function exactly(text: string): RegExp {
  return new RegExp(text.replace(/[^\w\s]/g, '\\$&'));
}
