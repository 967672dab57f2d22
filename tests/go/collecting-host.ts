import { GoHost } from '../../src/harness/nodes/go/go-host.ts';
import type { BootConfig } from '../../src/harness/nodes/protocol.ts';
import type { Bundle } from '../../src/harness/nodes/vm-host.ts';

/** A host whose nodes collect after so much garbage; undefined: they have Go's own collector. */
export class CollectingHost extends GoHost {
  readonly #garbageBytes: number | undefined;

  constructor(bundle: Bundle, garbageBytes: number | undefined) {
    super(bundle);
    this.#garbageBytes = garbageBytes;
  }

  override boot(nodeId: number, config: BootConfig): void {
    super.boot(nodeId, { ...config, garbageBytes: this.#garbageBytes });
  }
}
