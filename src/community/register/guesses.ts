// Guesses what the columns of a register hold. A known heading is trusted. For anything else, the steward is asked.
import { isUuid } from '#kernel';
import { wordsOf } from '#runtime';
import { NOT_A_NAMESAKE } from '../membership/membership.ts';
import { FILTER, warningWordsPattern, type Guess, type SurveyedColumn, type TableKind } from '../sheets/index.ts';
import { columnForHeading, matchColumns, findMissingColumns, REGISTER_MEANINGS, type Column } from './columns.ts';

/** Cells that suggest that somebody should not get a vote. */
export const WARNING_WORDS = warningWordsPattern({
  anywhere: `deceased resigned lapsed expired inactive cancel+ed terminated suspended archived moved.away non.?member verstorben
    gestorben ausgetreten verzogen weggezogen abgemeldet gekündigt inaktiv ehemalig ausgeschieden falecid inativ inactiv desistiu`,
  alone:
    'dead died left moved former removed deleted ended pending prospect guest ruhend austritt wegzug tot óbito suspens[oa] † \\+',
});

/**
 * Patterns that suggest what an unknown heading means. The first match wins. A hint only ever leads to a question for
 * the steward.
 */
const HINTS = {
  other:
    /phone|tele|mobil|fax|mail|street|stra(ss|ß)e|address|adress|morada|\b(house|haus|rua|zip|plz|city|town|ort|iban|lfd|row|sex)|user ?name|since|join|eintritt|beitritt|admiss|geschlecht|newsletter|consent|gift aid|post|bank|konto|marital|familienstand|estado civil|birth|geburt|nascim|middle|nick|maiden|spouse|partner|emergency|company|organi[sz]|title|titel|gender|salutation|anrede/,
  filter:
    /status|situa|estado|saida|\b(leaving|ended|end date|date ended)\b|expir|valid until|gultig bis|archiv|a[ck]?tiv[eo]?\b|berechtig|voting|delet|cancel/,
  firstName: /\b(first|given|christian|fname)|forename|vorname|rufname|prenom|voornaam|proprio/,
  lastName: /\b(last|family|lname)|surname|nachname|familienname|achternaam|apelido|apellido/,
  number: /\b(no|nr|num|id|n|ref|reference|code|nif|cc)\b|number|nummer|numero|(mitgl|member|pers)\w*(nr|no|id)\b/,
  name: /name|\bnome?\b|\bnombre|naam/,
} as const;
type Hint = keyof typeof HINTS;

/** Checked before the hints: "Deceased since" is not a joining date, and "Moved to town" is not an address. */
const ABOUT_STANDING =
  /death|deceas|sterbe|\btod|verstorb|obito|falec|austritt|ausgetr|wegzug|auszug|kundig|resign|\b(left|moved|dead)\b|lapsed|ina[ck]?tiv|suspend|entitled|eligib|stimmrecht/;

/** Headings that could also mean row numbers or house numbers. */
const ANY_NUMBER = /^(no|nr|nummer|numero)$/;
const STREET = /street|stra(ss|ß)e|\b(str|rua)\b/;
const IN_GOOD_STANDING = /^(a[ck]?tiv[eoa]?|current|member|mitglied|ok|paid)$/i;
const DATE = /\d[./-]\d+[./-]\d/;
const SAYS_NO = /^(0|n|no|nein|não|false)$/i;

const splitHeadingWords = (heading: string): string =>
  wordsOf(heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').replace('#', ' no ')).join(' ');

function hintForHeading(heading: string): Hint | undefined {
  const words = splitHeadingWords(heading);
  if (ABOUT_STANDING.test(words)) return 'filter';
  return (Object.keys(HINTS) as Hint[]).find((hint) => HINTS[hint].test(words));
}

const holdsNames = (column: SurveyedColumn): boolean => column.mostly((cell) => /^\p{L}[^\d@]+$/u.test(cell));
const holdsNumbers = (column: SurveyedColumn): boolean =>
  column.isDistinct && column.mostly((cell) => /\d/.test(cell) && !DATE.test(cell) && !/@|\p{Ll}{3}/u.test(cell));

function mayBeFilterColumn(column: SurveyedColumn): boolean {
  const { heading, samples, varies, hasWarnings } = column;
  const saysNobodyLeft =
    samples.every((cell) => SAYS_NO.test(cell)) && /deceas|dead|verstorb|falec|archiv|delet|suspend/i.test(heading);
  if (samples.length === 0 || saysNobodyLeft) return false;
  // A date that only some people have is often the day they left.
  const marksSome = column.holdsFlags || (column.hasGaps && column.mostly((cell) => DATE.test(cell)));
  if (marksSome && hintForHeading(heading) !== 'other' && !samples.every((cell) => /^[mfw]$/i.test(cell))) return true;
  const mayMatter = hintForHeading(heading) === 'filter' || columnForHeading(heading) === 'member';
  return hasWarnings || (mayMatter && (varies || !samples.every((cell) => IN_GOOD_STANDING.test(cell))));
}

function guessColumns(columns: readonly SurveyedColumn[]): Guess<Column>[] {
  const guesses: Guess<Column>[] = columns.map(() => ({}));
  const set = (column: SurveyedColumn | undefined, guess: Guess<Column>): void => {
    if (column) guesses[columns.indexOf(column)] = guess;
  };
  const holder = (meaning: Column) => columns[guesses.findIndex((guess) => (guess.meaning ?? guess.doubt) === meaning)];
  const free = () =>
    columns.filter(({ filled }, index) => filled > 0 && !guesses[index]?.meaning && !guesses[index]?.doubt);
  const hinted = (hint: Hint | undefined) => free().filter(({ heading }) => hintForHeading(heading) === hint);
  /** Suggests a single candidate as the answer. If there are several, the steward chooses. */
  const ask = (meaning: Column, candidates: readonly SurveyedColumn[]): void => {
    for (const column of candidates)
      set(column, candidates.length === 1 ? { meaning, doubt: meaning } : { doubt: meaning });
  };

  const { at } = matchColumns(columns.map(({ heading }) => heading));
  for (const [meaning, index] of at) guesses[index] = { meaning };
  for (const meaning of REGISTER_MEANINGS.filter((one) => !at.has(one)))
    ask(
      meaning,
      columns.filter(({ heading }) => columnForHeading(heading) === meaning),
    );

  // Other programs put a name, a number or "yes" under "Member".
  const member = holder('member');
  if (member?.filled && !member.samples.some((cell) => cell === NOT_A_NAMESAKE || isUuid(cell))) set(member, {});

  const number = holder('number');
  const numbers = hinted('number').filter((column) => holdsNumbers(column) && !columnForHeading(column.heading));
  if (!number) ask('number', numbers.length > 0 ? numbers : hinted(undefined).filter(holdsNumbers).slice(0, 1));
  else if (ANY_NUMBER.test(splitHeadingWords(number.heading))) {
    const followsStreet = STREET.test(splitHeadingWords(columns[columns.indexOf(number) - 1]?.heading ?? ''));
    if (numbers.length > 0 || followsStreet) ask('number', [number, ...numbers]);
  }

  const hasWholeNames = holder('name')?.mostly((cell) => cell.includes(' ')) === true;
  for (const part of ['firstName', 'lastName'] as const)
    if (!holder(part) && !hasWholeNames) ask(part, hinted(part).filter(holdsNames).slice(0, 1));
  const unknownNames = [...hinted('name'), ...hinted(undefined)].filter(holdsNames);
  if (!holder('name') && !holder('lastName')) {
    if (holder('firstName')) ask('lastName', unknownNames.slice(0, 1));
    else if (unknownNames[0]?.mostly((cell) => cell.includes(' '))) ask('name', unknownNames.slice(0, 1));
    else for (const column of unknownNames.slice(0, 2)) set(column, { doubt: 'name' });
  } else if (
    !hasWholeNames &&
    ['name', 'firstName', 'lastName'].filter((part) => holder(part as Column)).length === 1
  ) {
    // Only half of the name was found, so ask whether another column holds the rest.
    set(
      unknownNames.find((column) => !mayBeFilterColumn(column)),
      { doubt: 'firstName' },
    );
  }

  for (const column of free().filter(mayBeFilterColumn)) set(column, { meaning: FILTER });
  return guesses;
}

export const registerTableKind = (columns: readonly SurveyedColumn[]): TableKind<Column> => ({
  meanings: REGISTER_MEANINGS,
  guesses: guessColumns(columns),
  missing: (meanings) => findMissingColumns((meaning) => meanings.includes(meaning)),
});
