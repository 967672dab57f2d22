import type { Step } from '../../../sdk/baseline.ts';
import { padded, type Workload } from '../workload.ts';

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
  next({ id, client, random, followUps }) {
    // Every album has one owner, because conflicting writes are not the subject here.
    if (client < ALBUMS && random.chance(0.3)) {
      const isPublic = random.chance(0.5);
      followUps.push(...(isPublic ? ['album'] : ['photo', 'album']).map((what) => write(what, client)));
      return [write(isPublic ? 'photo' : 'acl', client)(id)];
    }
    const album = random.int(0, ALBUMS - 1);
    if (random.chance(0.2)) followUps.push(write('comment', album));
    return READ_TOGETHER.map((what) => ({ op: 'read', key: `${what} ${album}` }));
  },
};

function write(what: string, album: number): (id: string) => Step {
  return (id) => ({ op: 'write', key: `${what} ${album}`, value: what === 'photo' ? padded(id, PHOTO_BYTES) : id });
}
