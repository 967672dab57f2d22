import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** The number of records in the list that a question is about, in words. */
export async function recordsIn(stage: Stage, reader: SimNode): Promise<string> {
  const { list } = (await stage.read(reader, 'list')) as Record<string, unknown>;
  return (list as readonly string[]).length === 1 ? 'one record' : `${(list as readonly string[]).length} records`;
}
