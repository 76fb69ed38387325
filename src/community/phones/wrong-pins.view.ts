// Whose PIN was entered wrongly so often that they had to wait, and when that last happened.
import { instantOf } from '#kernel';
import { temporal, view } from '#runtime';
import type { PhoneEvent } from './phone.events.ts';

export const wrongPinsView = view<PhoneEvent>()({
  name: 'wrong-pins',
  version: 1,
  tables: {
    /** Keyed by person. */
    wait: temporal({ wrongPins: 'integer', at: 'instant' }),
  },
  project: {
    WrongPinEntered({ data: { person, wrongPins, waitsUntil }, time }, rows) {
      if (waitsUntil !== undefined) rows.wait.put(person, { wrongPins, at: instantOf(time) });
    },
  },
});
