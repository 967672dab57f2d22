import { assignmentsOf } from '../config/assignments.ts';
import { type LoadedConfig, usualParts } from '../config/load-config.ts';

/** The parts on the command line, or, if there are none, the parts that the config requires. */
export function requiredParts(parts: readonly string[], config: LoadedConfig): readonly string[] {
  if (parts.length > 0) return parts;
  const assigned = assignmentsOf(config).flatMap((assignment) => assignment.parts);
  return config.ci.parts ?? (assigned.length > 0 ? assigned : usualParts(config));
}
