// Guesses what each column of a register holds. A known heading is accepted without asking. Any other guess must be
// confirmed by the steward.
import { isUuid } from '#kernel';
import { wordsOf } from '#runtime';
import { NOT_A_NAMESAKE } from '../directory/membership.ts';
import {
  FILTER,
  buildWarningWordsPattern,
  type Guess,
  type SurveyedColumn,
  type TableKind,
  looksLikeDate,
} from '../sheets/index.ts';
import { columnForHeading, matchColumns, findMissingColumns, REGISTER_MEANINGS, type Column } from './columns.ts';

/** Words in a cell, such as "deceased", that suggest that the person on that line should not get a vote. */
export const WARNING_WORDS = buildWarningWordsPattern({
  anywhere: `deceased resigned lapsed expired inactive cancel+ed terminated suspended archived moved.away non.?member verstorben
    gestorben ausgetreten verzogen weggezogen abgemeldet gekündigt inaktiv ehemalig ausgeschieden falecid inativ inactiv desistiu`,
  alone:
    'dead died left moved former removed deleted ended pending prospect guest ruhend austritt wegzug tot óbito suspens[oa] † \\+',
});

/**
 * Patterns that suggest what an unknown heading means. The first match wins. A match is never applied directly: the
 * steward is asked to confirm it.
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

/**
 * Headings that say whether somebody still belongs, such as "Deceased since" or "Moved to town". They are checked
 * before `HINTS`, which would mistake those two for a joining date and an address.
 */
const ABOUT_STANDING =
  /death|deceas|sterbe|\btod|verstorb|obito|falec|austritt|ausgetr|wegzug|auszug|kundig|resign|\b(left|moved|dead)\b|lapsed|ina[ck]?tiv|suspend|entitled|eligib|stimmrecht/;

/** Headings that could also mean row numbers or house numbers. */
const ANY_NUMBER = /^(no|nr|nummer|numero)$/;
const STREET = /street|stra(ss|ß)e|\b(str|rua)\b/;
const IN_GOOD_STANDING = /^(a[ck]?tiv[eoa]?|current|member|mitglied|ok|paid)$/i;
const ABOUT_AN_END = /\b(until|to|exit|end|died|bis|ende|ate|fim)\b/;
const SAYS_NO = /^(0|n|no|nein|não|false)$/i;

const splitHeadingWords = (heading: string): string =>
  wordsOf(heading.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').replace('#', ' no ')).join(' ');

function hintForHeading(heading: string): Hint | undefined {
  const words = splitHeadingWords(heading);
  if (ABOUT_STANDING.test(words)) return 'filter';
  return (Object.keys(HINTS) as Hint[]).find((hint) => HINTS[hint].test(words));
}

const holdsNames = (column: SurveyedColumn): boolean => column.mostSamplesMatch((cell) => /^\p{L}[^\d@]+$/u.test(cell));
const holdsNumbers = (column: SurveyedColumn): boolean =>
  column.isDistinct &&
  column.mostSamplesMatch((cell) => /\d/.test(cell) && !looksLikeDate(cell) && !/@|\p{Ll}{3}/u.test(cell));

/** A date that only some people have is often the day they left. The others may have a dash or a word instead. */
function mayHoldLeavingDates({ heading, samples, hasGaps }: SurveyedColumn): boolean {
  const dates = samples.filter(looksLikeDate).length;
  const withFigures = samples.filter((cell) => /\d/.test(cell)).length;
  const hasOthers = hasGaps || withFigures < samples.length;
  return dates > 0 && dates * 2 >= withFigures && (hasOthers || ABOUT_AN_END.test(splitHeadingWords(heading)));
}

function mayBeFilterColumn(column: SurveyedColumn): boolean {
  const { heading, samples, varies, hasWarnings } = column;
  const saysNobodyLeft =
    samples.every((cell) => SAYS_NO.test(cell)) && /deceas|dead|verstorb|falec|archiv|delet|suspend/i.test(heading);
  if (samples.length === 0 || saysNobodyLeft) return false;
  const marksSome = column.holdsFlags || mayHoldLeavingDates(column);
  if (marksSome && hintForHeading(heading) !== 'other' && !samples.every((cell) => /^[mfw]$/i.test(cell))) return true;
  const mayMatter = hintForHeading(heading) === 'filter' || columnForHeading(heading) === 'member';
  return hasWarnings || (mayMatter && (varies || !samples.every((cell) => IN_GOOD_STANDING.test(cell))));
}

function guessColumns(columns: readonly SurveyedColumn[]): Guess<Column>[] {
  const guesses: Guess<Column>[] = columns.map(() => ({}));
  const setGuess = (column: SurveyedColumn | undefined, guess: Guess<Column>): void => {
    if (column) guesses[columns.indexOf(column)] = guess;
  };
  const findColumnWithMeaning = (meaning: Column) =>
    columns[guesses.findIndex((guess) => (guess.meaning ?? guess.doubt) === meaning)];
  const unassignedColumns = () =>
    columns.filter(({ filled }, index) => filled > 0 && !guesses[index]?.meaning && !guesses[index]?.doubt);
  const unassignedColumnsWithHint = (hint: Hint | undefined) =>
    unassignedColumns().filter(({ heading }) => hintForHeading(heading) === hint);
  /**
   * Marks columns for the steward to confirm. A single candidate is preselected. If there are several, the steward
   * chooses.
   */
  const askAboutColumns = (meaning: Column, candidates: readonly SurveyedColumn[]): void => {
    for (const column of candidates)
      setGuess(column, candidates.length === 1 ? { meaning, doubt: meaning } : { doubt: meaning });
  };

  const { at } = matchColumns(columns.map(({ heading }) => heading));
  for (const [meaning, index] of at) guesses[index] = { meaning };
  for (const meaning of REGISTER_MEANINGS.filter((one) => !at.has(one)))
    askAboutColumns(
      meaning,
      columns.filter(({ heading }) => columnForHeading(heading) === meaning),
    );

  // Our `member` column holds a member's id or `new`. Ignore a "Member" column with anything else in it, such as a
  // name, a number or "yes".
  const member = findColumnWithMeaning('member');
  if (member?.filled && !member.samples.some((cell) => cell === NOT_A_NAMESAKE || isUuid(cell))) setGuess(member, {});

  const number = findColumnWithMeaning('number');
  const numbers = unassignedColumnsWithHint('number').filter(
    (column) => holdsNumbers(column) && !columnForHeading(column.heading),
  );
  if (!number)
    askAboutColumns(
      'number',
      numbers.length > 0 ? numbers : unassignedColumnsWithHint(undefined).filter(holdsNumbers).slice(0, 1),
    );
  else if (ANY_NUMBER.test(splitHeadingWords(number.heading))) {
    const followsStreet = STREET.test(splitHeadingWords(columns[columns.indexOf(number) - 1]?.heading ?? ''));
    if (numbers.length > 0 || followsStreet) askAboutColumns('number', [number, ...numbers]);
  }

  const hasWholeNames = findColumnWithMeaning('name')?.mostSamplesMatch((cell) => cell.includes(' ')) === true;
  for (const part of ['firstName', 'lastName'] as const)
    if (!findColumnWithMeaning(part) && !hasWholeNames)
      askAboutColumns(part, unassignedColumnsWithHint(part).filter(holdsNames).slice(0, 1));
  const unknownNames = [...unassignedColumnsWithHint('name'), ...unassignedColumnsWithHint(undefined)].filter(
    holdsNames,
  );
  if (!findColumnWithMeaning('name') && !findColumnWithMeaning('lastName')) {
    if (findColumnWithMeaning('firstName')) askAboutColumns('lastName', unknownNames.slice(0, 1));
    else if (unknownNames[0]?.mostSamplesMatch((cell) => cell.includes(' ')))
      askAboutColumns('name', unknownNames.slice(0, 1));
    else for (const column of unknownNames.slice(0, 2)) setGuess(column, { doubt: 'name' });
  } else if (
    !hasWholeNames &&
    (['name', 'firstName', 'lastName'] as const).filter((part) => findColumnWithMeaning(part)).length === 1
  ) {
    // Only half of the name was found, so ask whether another column holds the rest.
    setGuess(
      unknownNames.find((column) => !mayBeFilterColumn(column)),
      { doubt: 'firstName' },
    );
  }

  for (const column of unassignedColumns().filter(mayBeFilterColumn)) setGuess(column, { meaning: FILTER });
  return guesses;
}

export const describeRegisterTable = (columns: readonly SurveyedColumn[]): TableKind<Column> => ({
  meanings: REGISTER_MEANINGS,
  guesses: guessColumns(columns),
  missing: (meanings) => findMissingColumns((meaning) => meanings.includes(meaning)),
});
