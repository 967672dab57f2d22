import type { KeyEvent } from '../failures/diagnose/key-event.ts';
import type { Diagnosis } from '../failures/explain/storyline.ts';

/** A diagnosis that JSON can hold. */
export interface PlainDiagnosis extends Omit<Diagnosis, 'keyEvents'> {
  keyEvents: readonly (Omit<KeyEvent, 'effect'> & { effect?: Pick<RegExp, 'source' | 'flags'> })[];
}

/** Leaves out the trail and the steps of its foci, which refer to the whole run. */
export function toPlain({ isHang, keyEvents, repetitions, followed }: Diagnosis): PlainDiagnosis {
  return {
    isHang,
    keyEvents: keyEvents.map(({ effect, ...rest }) =>
      effect === undefined ? rest : { ...rest, effect: { source: effect.source, flags: effect.flags } },
    ),
    repetitions,
    followed: followed && {
      trail: { isJob: followed.trail.isJob },
      touches: followed.touches.map(({ event, text }) => (text === undefined ? { event } : { event, text })),
      foci: followed.foci.map(({ event }) => ({ event })),
    },
  };
}

export function fromPlain(plain: PlainDiagnosis): Diagnosis {
  const keyEvents = plain.keyEvents.map(({ effect, ...rest }) =>
    effect === undefined ? rest : { ...rest, effect: new RegExp(effect.source, effect.flags) },
  );
  return { ...plain, keyEvents };
}
