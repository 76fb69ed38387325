// Disclosures: who has read what is not open to every member. One reader's are on record once a day for each matter and person whose it is, however
// often it is read.
import { accept, decider, describeEvents, type Decision, type Event, type Instant, type Recorded } from '#kernel';
import type { RecordDisclosure } from './disclosure.commands.ts';
import type { PersonId } from './person.ts';

/** What is read of everybody at once: a register that was brought in; the log, by who sees more of it than members do; this record. */
export const COMMON_MATTERS = ['register', 'log', 'disclosures'] as const;
/** What a person has said or is told in confidence is that person's matter. */
export const MATTERS = ['suspension', 'relinking', 'claim', 'notice', 'comment', ...COMMON_MATTERS] as const;
export type DisclosedMatter = (typeof MATTERS)[number];

/** A reader's of one day, in UTC: short, whoever reads for years. */
export const disclosureStream = (reader: PersonId, now: Instant): string => `disclosure-${reader}-${now.slice(0, 10)}`;

/** `persons`: whose it is, but for those who are on the day's record already; none where it is everybody's. */
export type DisclosureEvent = Event<
  'MatterDisclosed',
  { readonly reader: PersonId; readonly matter: DisclosedMatter; readonly persons: readonly PersonId[] }
>;

export const disclosureEvents = describeEvents<DisclosureEvent>({
  // Each person reads the own part of it: that others are named beside is theirs.
  MatterDisclosed: { wire: 'community.matter-disclosed.v1', visibility: () => [] },
});

/** What is on record of the day: matters, each with a person or for everybody. */
type Disclosed = ReadonlySet<string>;

const entryOf = (matter: DisclosedMatter, person = 'everybody'): string => `${matter} ${person}`;

export const disclosure = decider<DisclosureEvent, Disclosed>()({
  name: 'disclosure',
  initial: new Set(),
  decide: {
    RecordDisclosure({ reader, matter, persons }: RecordDisclosure, state): Decision<DisclosureEvent> {
      const unrecorded = [...new Set(persons)].filter((person) => !state.has(entryOf(matter, person)));
      const isOnRecord = persons.length === 0 ? state.has(entryOf(matter)) : unrecorded.length === 0;
      return isOnRecord ? accept() : accept({ type: 'MatterDisclosed', data: { reader, matter, persons: unrecorded } });
    },
  },
  evolve: (state: Disclosed, { data: { matter, persons } }: Recorded<DisclosureEvent>): Disclosed =>
    new Set([
      ...state,
      ...(persons.length === 0 ? [entryOf(matter)] : persons.map((person) => entryOf(matter, person))),
    ]),
});
