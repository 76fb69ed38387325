// What minutes are made of once they are put into words, and what the words depend on.
import { localTimeOf, offsetIfAmbiguous, type Viewer } from '#kernel';
import { LOCALES, type Language } from '#messages';
import type { Objection } from '../minutes/document.ts';
import type { Change, Stamp } from '../minutes/text.ts';
import { paperWordsIn } from './paper.words.ts';

export interface Line {
  /**
   * A `fact` is the service's sentence, a `quote` is a text that was voted on, and a `struck` agreement is void. A
   * `decision` is the text of a vote whose result stands.
   */
  readonly kind: 'fact' | 'note' | 'agreement' | 'struck' | 'quote' | 'decision' | 'result' | 'change' | 'objection';
  /** Stands before the text. */
  readonly label?: string;
  readonly text: string;
  /** Stands after the text. */
  readonly detail?: string;
  /** Quotes the words that a change took out, if the reader may see them. No printout or download has it. */
  readonly earlier?: string;
  /** The part of the text to emphasise. */
  readonly strong?: string;
  /** The id of the agreement that it tells, or a change to which it tells. */
  readonly agreement?: string;
  /** What a change is to. */
  readonly of?: Change['of'];
  readonly objection?: Pick<Objection, 'objection' | 'by'>;
  /** The log position of its entry. */
  readonly position?: number;
}

export interface Passage {
  readonly title?: string;
  /** Its number on the agenda. */
  readonly number?: number;
  /** The id of its proposal, if the reader may see that. */
  readonly proposal?: string;
  /** Set if only members may read the title. */
  readonly isForMembers?: boolean;
  readonly lines: readonly Line[];
}

export const fact = (text: string, position?: number): Line => ({
  kind: 'fact',
  text,
  ...(position !== undefined && { position }),
});

export const datedFact = ({ when }: Pick<Voice, 'when'>, { time, position }: Stamp, text: string): Line =>
  fact(`${when(time)} – ${text}`, position);

export const lineAsText = ({ label, text, detail }: Line): string =>
  [label, text, detail && `(${detail})`].filter(Boolean).join(' ');

export interface Reader {
  readonly language: Language;
  readonly timeZone: string;
  /** Set only for a page. */
  readonly viewer?: Viewer;
  /** Anybody else gets counts instead of names and objections. */
  readonly isMember: boolean;
  /** Undefined if the reader may not see the name, or it was erased. */
  readonly nameOf: (person: string) => string | undefined;
  readonly statementOf: (objection: Objection) => string | undefined;
}

/** Dates always have their year, so that minutes read the same whenever they are read. */
export function createVoice(reader: Reader) {
  const { language, timeZone, isMember, nameOf } = reader;
  const words = paperWordsIn(language);
  const locale = LOCALES[language];
  const day = (time: number): string => new Date(time).toLocaleDateString(locale, { dateStyle: 'long', timeZone });
  const clock = (time: number): string => localTimeOf(time, timeZone).slice(11) + offsetIfAmbiguous(time, timeZone);
  /** A member reads "a member" where a name was erased. Anybody else reads no names at all. */
  const mention = (person: string): string | undefined => nameOf(person) ?? (isMember ? words.member : undefined);
  return {
    ...reader,
    mention,
    words,
    day,
    clock,
    when: (time: number): string => `${day(time)}, ${clock(time)}`,
    calendarDay: (date: string): string =>
      new Date(date).toLocaleDateString(locale, { dateStyle: 'long', timeZone: 'UTC' }),
    name: (person: string): string => nameOf(person) ?? words.member,
    /** In alphabetical order. Empty unless the reader may see names. */
    names: (people: readonly string[]): string =>
      people
        .flatMap((person) => mention(person) ?? [])
        .toSorted((a, b) => a.localeCompare(b, locale))
        .join(', '),
  };
}

export type Voice = ReturnType<typeof createVoice>;
