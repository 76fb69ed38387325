// Generated titles for proposals about a person, such as "Ada is no longer a steward". Proposals are public but
// members' names are not. So views store the title without the name, which is filled in for readers who may see it.
import { NOTICE_LANGUAGES, type NoticeLanguage, type Office, type OrderOnPerson } from '#community';
import { isElection, type Measure } from '../proposals/measure.ts';

interface Wording {
  readonly unnamed: string;
  readonly grant: (role: string) => string;
  readonly recall: (role: string) => string;
  readonly expel: string;
  readonly roles: Readonly<Record<Office, string>>;
}

/** Never change these words: titles already in the log are recognised by them, with or without a name in front. */
const WORDINGS: Readonly<Record<NoticeLanguage, Wording>> = {
  en: {
    unnamed: 'A member',
    grant: (role) => `becomes ${role}`,
    recall: (role) => `is no longer ${role}`,
    expel: 'is expelled',
    roles: {
      steward: 'a steward',
      keeper: 'a keeper',
      guardian: 'a guardian',
      chronicler: 'a chronicler',
      auditor: 'an auditor',
      arbiter: 'an arbiter',
    },
  },
  de: {
    unnamed: 'Ein Mitglied',
    grant: (role) => `soll künftig ${role} sein`,
    recall: (role) => `soll nicht mehr ${role} sein`,
    expel: 'soll nicht mehr dazugehören',
    roles: {
      steward: 'in der Verwaltung',
      keeper: 'im Lager',
      guardian: 'Wächter',
      chronicler: 'in der Chronik',
      auditor: 'in der Prüfung',
      arbiter: 'Schiedsperson',
    },
  },
  pt: {
    unnamed: 'Uma pessoa',
    grant: (role) => `assume o cargo de ${role}`,
    recall: (role) => `deixa o cargo de ${role}`,
    expel: 'deixa de ser membro',
    roles: {
      steward: 'administrador',
      keeper: 'fiel de armazém',
      guardian: 'guardião',
      chronicler: 'cronista',
      auditor: 'auditor',
      arbiter: 'árbitro',
    },
  },
};

/** Builds the title. Omit `name` to get the version that is stored. */
export function generatedTitle(measure: OrderOnPerson, language: NoticeLanguage, name?: string): string {
  const { unnamed, grant, recall, expel, roles } = WORDINGS[language];
  if (measure.kind === 'expel-member') return `${name ?? unnamed} ${expel}`;
  return `${name ?? unnamed} ${(measure.kind === 'grant-role' ? grant : recall)(roles[measure.role])}`;
}

interface Titled {
  readonly title: string;
  readonly measure: unknown;
}

/** Looks up a person's name, if the reader may see it. */
export type NameOf = (person: string) => string | undefined;

/**
 * Regenerates a text's title, or its options' titles. Titles written by a person are left alone.
 * @param language defaults to the language that the title was generated in
 */
export function regenerateTitles<T extends Titled>(text: T, nameOf: NameOf, language?: NoticeLanguage): T {
  const measure = text.measure as Measure;
  if (isElection(measure)) {
    const options = measure.options.map((option) => regenerateTitles(option, nameOf, language));
    return { ...text, measure: { ...measure, options } };
  }
  if (!('person' in measure)) return text;
  const generatedIn = NOTICE_LANGUAGES.find((one) => text.title.endsWith(generatedTitle(measure, one, '')));
  if (!generatedIn) return text;
  return { ...text, title: generatedTitle(measure, language ?? generatedIn, nameOf(measure.person)) };
}

/** Removes names from generated titles, so that anyone may read the text. */
export const withoutNames = <T extends Titled>(text: T): T => regenerateTitles(text, () => undefined);
