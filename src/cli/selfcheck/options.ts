import type { Language } from '../../sdk/lab.ts';

export interface SelfcheckCommandOptions {
  course?: string;
  language?: Language;
  seeds?: string;
  referenceSeeds: string;
  partSeeds?: string;
  jobs?: string;
  reporter: string;
  page?: string;
}
