// A disclosure is a record that somebody has read confidential information, meaning anything that not every member may
// see. There is one entry per reader, kind of information, person concerned and day, however often it is read.
import {
  accept,
  decider,
  describeEvents,
  ignoreUnknown,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import type { RecordDisclosure } from './disclosure.commands.ts';
import type { PersonId } from '../directory/person.ts';

/**
 * The kinds of confidential information that are not about one person: an imported register, the restricted parts of
 * the log, and the list of disclosures itself.
 */
export const COMMON_MATTERS = ['register', 'log', 'disclosures'] as const;
/** All kinds of confidential information. The first five each concern one person. */
export const MATTERS = ['suspension', 'relinking', 'claim', 'notice', 'comment', ...COMMON_MATTERS] as const;
export type DisclosedMatter = (typeof MATTERS)[number];

/** One stream per reader and UTC day, so that streams stay short. */
export const disclosureStream = (reader: PersonId, now: Instant): string => `disclosure-${reader}-${now.slice(0, 10)}`;

/**
 * Records that `reader` has read confidential information. `persons` lists the people that the information is about,
 * except those already recorded that day. It is empty if the information concerns everybody.
 */
export type DisclosureEvent = Event<
  'MatterDisclosed',
  { readonly reader: PersonId; readonly matter: DisclosedMatter; readonly persons: readonly PersonId[] }
>;

export const disclosureEvents = describeEvents<DisclosureEvent>({
  // Members cannot see this event in the log, because it can name several people. Each person reads their own entry
  // through the disclosures view instead.
  MatterDisclosed: { wire: 'community.matter-disclosed.v1', visibility: () => [] },
});

/** The disclosures already recorded for one reader on one day, as `disclosureKey` strings. */
type Disclosed = ReadonlySet<string>;

const disclosureKey = (matter: DisclosedMatter, person = 'everybody'): string => `${matter} ${person}`;

export const disclosureDecider = decider<DisclosureEvent, Disclosed>()({
  name: 'disclosure',
  initial: new Set(),
  decide: {
    RecordDisclosure({ reader, matter, persons }: RecordDisclosure, state): Decision<DisclosureEvent> {
      const unrecorded = [...new Set(persons)].filter((person) => !state.has(disclosureKey(matter, person)));
      const isOnRecord = persons.length === 0 ? state.has(disclosureKey(matter)) : unrecorded.length === 0;
      return isOnRecord ? accept() : accept({ type: 'MatterDisclosed', data: { reader, matter, persons: unrecorded } });
    },
  },
  evolve(state: Disclosed, { type, data: { matter, persons } }: Recorded<DisclosureEvent>): Disclosed {
    if (type !== 'MatterDisclosed') return ignoreUnknown(state, type);
    const keys =
      persons.length === 0 ? [disclosureKey(matter)] : persons.map((person) => disclosureKey(matter, person));
    return new Set([...state, ...keys]);
  },
});
