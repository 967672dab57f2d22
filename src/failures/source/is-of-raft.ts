/** Is the statement a part of Raft, and not of a service on top of it? */
export function isOfRaft(statement: { file: string } | undefined): boolean {
  return /(^|[/\\])(raft\d?([/\\]|\.[jt]s$)|persister\.go$)/.test(statement?.file ?? '');
}
