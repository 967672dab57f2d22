import type { Step } from '../../sdk/baseline.ts';
import type { Workload } from '../workload.ts';
import { padded } from '../workload.ts';

const ALBUMS = 20;
const PHOTO_BYTES = 1_000;
const READ_TOGETHER = ['acl', 'album', 'photo', 'comment'];

/**
 * Albums with an access control list (lecture 17). An owner adds a photo and then the list that names it, or restricts
 * the list's readers and then adds a private photo. Others ask for everything together, and some write a comment on what
 * they have just seen.
 */
export const photos: Workload = {
  id: 'photos',
  title: `${ALBUMS} photo albums, each with an access control list and a comment`,
  steps: ['read', 'write'],
  severalSteps: 'reads',
  usualRequests: 2_000,
  setUp: () => [],
  client(number, random) {
    // Every album has one owner, because conflicting writes are not the subject here.
    const own = number < ALBUMS ? number : undefined;
    let plan: ((id: string) => Step)[] = [];
    const write =
      (what: string, album: number) =>
      (id: string): Step => ({
        ...{ op: 'write', key: `${what} ${album}` },
        value: what === 'photo' ? padded(id, PHOTO_BYTES) : id,
      });
    return {
      get goesOn() {
        return plan.length > 0;
      },
      next(id) {
        const [first, ...rest] = plan;
        plan = rest;
        if (first !== undefined) return { id, steps: [first(id)] };
        if (own !== undefined && random.chance(0.3)) {
          plan = (random.chance(0.5) ? ['album'] : ['photo', 'album']).map((what) => write(what, own));
          return { id, steps: [write(plan.length === 1 ? 'photo' : 'acl', own)(id)] };
        }
        const album = random.int(0, ALBUMS - 1);
        if (random.chance(0.2)) plan = [write('comment', album)];
        return { id, steps: READ_TOGETHER.map((what) => ({ op: 'read', key: `${what} ${album}` })) };
      },
    };
  },
};
