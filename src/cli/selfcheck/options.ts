export interface SelfcheckCommandOptions {
  course?: string;
  seeds?: string;
  referenceSeeds: string;
  partSeeds?: string;
  jobs?: string;
  reporter: string;
  page?: string;
}
