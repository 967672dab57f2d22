export interface LogLine {
  atMs: number;
  node: string;
  level: string;
  text: string;
}
