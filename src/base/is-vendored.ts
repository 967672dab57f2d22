/** True for a file in a `vendor` folder, where Go keeps copies of other modules. The path has forward slashes. */
export function isVendored(path: string): boolean {
  return /(^|\/)vendor\//.test(path);
}
