/** One row of `labs doctor`. */
export interface Check {
  name: string;
  /** `poor` means that tests work, but are slower or lack a feature. */
  state: 'good' | 'poor' | 'bad';
  detail: string;
}
