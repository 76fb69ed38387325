// Disclosures record who has read information that is not open to every member. There is one entry per reader, kind of
// information, subject and day, however often it is read.
import { accept, decider, describeEvents, type Decision, type Event, type Instant, type Recorded } from '#kernel';
import type { RecordDisclosure } from './disclosure.commands.ts';
import type { PersonId } from './person.ts';

/**
 * Information that concerns everybody: an imported register, the restricted parts of the log, and the disclosures
 * themselves.
 */
export const COMMON_MATTERS = ['register', 'log', 'disclosures'] as const;
/** All kinds of confidential information. The first five each concern one person. */
export const MATTERS = ['suspension', 'relinking', 'claim', 'notice', 'comment', ...COMMON_MATTERS] as const;
export type DisclosedMatter = (typeof MATTERS)[number];

/** One stream per reader and UTC day, so that streams stay short. */
export const disclosureStream = (reader: PersonId, now: Instant): string => `disclosure-${reader}-${now.slice(0, 10)}`;

/**
 * `persons` lists the people that it is about, except those already recorded that day. It is empty if it concerns
 * everybody.
 */
export type DisclosureEvent = Event<
  'MatterDisclosed',
  { readonly reader: PersonId; readonly matter: DisclosedMatter; readonly persons: readonly PersonId[] }
>;

export const disclosureEvents = describeEvents<DisclosureEvent>({
  // Hidden from members, because one event can name several people. Each reads only their own entry, through the view.
  MatterDisclosed: { wire: 'community.matter-disclosed.v1', visibility: () => [] },
});

/** The day's entries so far, as built by `disclosureKey`. */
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
  evolve: (state: Disclosed, { data: { matter, persons } }: Recorded<DisclosureEvent>): Disclosed =>
    new Set([
      ...state,
      ...(persons.length === 0 ? [disclosureKey(matter)] : persons.map((person) => disclosureKey(matter, person))),
    ]),
});
