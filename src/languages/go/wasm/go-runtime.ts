import type { Runtime } from '../../../harness/nodes/runtime.ts';
import { JobFiles } from './files/job-files.ts';
import { waitingGoroutines } from './read-goroutines.ts';
import { SocketDevice } from './socket-device.ts';

export const GO_RUNTIME: Runtime = {
  openSystem(world) {
    const sockets = new SocketDevice(world);
    world.observers.add(sockets);
    return {
      shareMachine(folders) {
        sockets.isShared = true;
        return new JobFiles(world, folders);
      },
    };
  },
  waitsIn: waitingGoroutines,
};
