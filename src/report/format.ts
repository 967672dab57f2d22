import type { ReportDocument } from './document.ts';
import type { ReportFacts } from './facts.ts';

/** A report format: a pure function of the document and the facts. */
export interface ReportFormat {
  name: string;
  /** Limit of the system that reads the format, in bytes of UTF-8; absent without a limit. */
  maxBytes?: number;
  /** Environment variables that the format requires. */
  needs?: readonly string[];
  /** True when `render` receives the document unchanged. Otherwise the texts in it are {@link presentable}. */
  isExact?: boolean;
  /** True if its platform shows students the whole report at once. It then gets no withheld test. */
  showsAll?: boolean;
  render(document: ReportDocument, facts: ReportFacts): string;
}
