// Generated titles for proposals about a person, such as "Ada is no longer a steward". Proposals are public but
// members' names are not. So views store the title without the name, which is filled in for readers who may see it.
import type { Office, OrderOnPerson } from '#community';
import { LANGUAGES, message, translatable, type Language } from '#messages';
import { isElection, type Measure } from './measure.ts';

/**
 * Never change these words or their translations: titles already in the log are recognised by them, with or without a
 * name in front.
 */
const wordsIn = translatable('generatedTitles', {
  unnamed: 'A member',
  /** An auditor can come from outside. */
  somebody: 'Somebody',
  grant: message<{ role: string }>('becomes {role}'),
  recall: message<{ role: string }>('is no longer {role}'),
  expel: 'is expelled',
  roles: {
    steward: 'a steward',
    keeper: 'a keeper',
    guardian: 'a guardian',
    chronicler: 'a chronicler',
    auditor: 'an auditor',
    arbiter: 'an arbiter',
  } satisfies Record<Office, string>,
});

/**
 * What a proposal is called until it is carried out. A form may send these back, so they are recognised and fixed too.
 * The dash keeps them apart from the titles that people write.
 */
const proposedIn = translatable('proposedTitles', {
  grant: message<{ role: string }>('– proposed as {role}'),
  recall: message<{ role: string }>('– proposed recall as {role}'),
  expel: '– proposed expulsion',
});

/** Whether a title says that something has happened to a person, or only that it was proposed. */
export type Mood = 'done' | 'proposed';
const MOODS: readonly Mood[] = ['proposed', 'done'];

/** Builds the title of a proposal about a person. Omit `name` to get the anonymous title that views store. */
export function generateTitle(measure: OrderOnPerson, language: Language, name?: string, mood: Mood = 'done'): string {
  const { unnamed, somebody, roles, ...done } = wordsIn(language);
  const { grant, recall, expel } = mood === 'done' ? done : proposedIn(language);
  if (measure.kind === 'expel-member') return `${name ?? unnamed} ${expel}`;
  const who = name ?? (measure.role === 'auditor' ? somebody : unnamed);
  return `${who} ${(measure.kind === 'grant-role' ? grant : recall)({ role: roles[measure.role] })}`;
}

interface Titled {
  readonly title: string;
  readonly measure: Measure;
}

/** Looks up a person's name, if the reader may see it. */
export type NameOf = (person: string) => string | undefined;

/**
 * Rebuilds a generated title with the name that `nameOf` returns. For an election, rebuilds each option's title. Titles
 * that a person wrote are left alone.
 * @param language defaults to the language that the title was generated in
 */
export function regenerateTitles<T extends Titled>(text: T, nameOf: NameOf, language?: Language): T {
  const { measure } = text;
  if (isElection(measure)) {
    const options = measure.options.map((option) => regenerateTitles(option, nameOf, language));
    return { ...text, measure: { ...measure, options } };
  }
  if (!('person' in measure)) return text;
  const form = findTitleForm(text);
  if (!form) return text;
  return { ...text, title: generateTitle(measure, language ?? form.language, nameOf(measure.person), form.mood) };
}

const FORMS = LANGUAGES.flatMap((language) => MOODS.map((mood) => ({ language, mood })));

function findTitleForm({ title, measure }: Titled) {
  if (!('person' in measure)) return undefined;
  return FORMS.find(({ language, mood }) => title.endsWith(generateTitle(measure, language, '', mood)));
}

export const hasGeneratedTitle = (text: Titled): boolean => findTitleForm(text) !== undefined;

/** Rewords a generated title, and a text that only repeats it. An election's options stay as they are. */
export function inMood<T extends Titled & { readonly prose?: string }>(text: T, mood: Mood): T {
  const { measure, prose } = text;
  const form = findTitleForm(text);
  if (!form || !('person' in measure)) return text;
  const name = text.title.slice(0, -generateTitle(measure, form.language, '', form.mood).length);
  const title = generateTitle(measure, form.language, name, mood);
  return { ...text, title, ...(prose === text.title && { prose: title }) };
}

/** Removes names from generated titles, so that anyone may read the text. */
export const withoutNames = <T extends Titled>(text: T): T => regenerateTitles(text, () => undefined);
