// The fields of each kind of measure that can stand alone, or be one of several options.
import { PARTY_KINDS, TRANSITS, type BarrierScope, type Office, findOutsidePartyOf, publicityOf } from '#community';
import { after, type Instant } from '#kernel';
import { listTermEnds } from '#governance/calendar/terms.ts';
import { MAX_LEAD_TO_TERM, type SingleMeasure } from '#governance/proposal-state/measure.ts';
import { clauseListInput } from './clauses.fields.tsx';
import { inputByKind, lockedInput, groupInput, type Inputs } from './fields/groups.tsx';
import { boundPartiesInput, materialsInput, outsidersInput, roleOptions } from './fields/named.tsx';
import type { Input, Sheet } from './fields/sheet.ts';
import { lastDayInput, selectInput, radioInput, textInput, firstDayInput } from './fields/values.tsx';
import { resolutionInput } from './resolution.fields.tsx';
import { subjectInput, subjectChoicesFor, withSignInNote, type Subject } from './subjects.fields.tsx';

/**
 * How much of a measure can be edited.
 * `open`: everything.
 * `settled`: everything but its subject, because it has been admitted or is in force.
 * `option`: it is one of several options, so its fields are more compact.
 */
export type EditMode = 'open' | 'settled' | 'option';

type MeasureOfKind<K extends SingleMeasure['kind']> = Extract<SingleMeasure, { kind: K }>;

function officeInput(sheet: Sheet, standing: EditMode): Input<Office> {
  const offices = roleOptions(sheet).flatMap(([role, ...words]) =>
    role === 'member' ? [] : [[role, ...words] as const],
  );
  return (standing === 'option' ? selectInput : radioInput)(sheet, { label: sheet.words.measures.role }, offices);
}

/** Its hint names the end of each term that ends soon, so that successors need not sit beside today's holders. */
function termStartInput(sheet: Sheet): Input<Instant> {
  const { visit, words } = sheet;
  const ending = listTermEnds(visit.people, visit.viewer)
    .filter(({ until }) => visit.now < until && until < after(visit.now, MAX_LEAD_TO_TERM))
    .map(({ role, until }) => words.measures.termEnds({ role: words.roles[role][0], day: visit.say.end.day(until) }));
  const hint = [words.measures.startsAtOnce, ...new Set(ending)].join(' ');
  return firstDayInput(sheet, { label: words.measures.firstDay, hint, isOptional: true });
}

export const officeAndTermInputs = (sheet: Sheet, standing: EditMode) => ({
  role: standing === 'settled' ? lockedInput(officeInput(sheet, standing)) : officeInput(sheet, standing),
  from: termStartInput(sheet),
  until: lastDayInput(sheet, {
    label: sheet.words.measures.term,
    hint: findOutsidePartyOf(sheet.visit.people, sheet.get('person'))
      ? sheet.visit.words.parties.auditEnds
      : sheet.words.measures.untilAVote,
    isOptional: true,
  }),
});

function barrierInput(sheet: Sheet): Input<MeasureOfKind<'raise-barrier'>> {
  const { measures: words, clauses: rules } = sheet.words;
  const scope = groupInput<BarrierScope>(
    sheet,
    { materials: materialsInput(sheet, { label: rules.which }) },
    {
      label: rules.exceptions,
      inputs: { exceptions: outsidersInput(sheet, rules.stillHave), parties: boundPartiesInput(sheet) },
    },
  );
  const transits = TRANSITS.map((one) => [one, words.transit[one]] as const);
  return groupInput(sheet, {
    scope,
    transit: radioInput(sheet, { label: words.transit.label }, transits, 'return'),
    until: lastDayInput(sheet, { label: words.lastDay }),
    reasons: textInput(sheet, { ...words.reasons, publicWhen: 'enacted' }, 2_000, 2),
  });
}

/** The text is always proposed in place of the one in force. `writtenAgainst` catches a form that was opened earlier. */
function charterTextInput(sheet: Sheet): Input<MeasureOfKind<'change-charter-text'>> {
  const { community, words } = sheet.visit;
  const text = textInput(sheet, { label: words.charter.text.title, publicWhen: 'enacted' }, 50_000, 8);
  const group = groupInput<MeasureOfKind<'change-charter-text'>>(sheet, { text });
  return {
    ...group,
    read(at, before) {
      const measure = group.read(at, before);
      return measure && { ...measure, replaces: community?.charterText ?? '' };
    },
  };
}

export function singleMeasureInput(sheet: Sheet, standing: EditMode): Input<SingleMeasure> {
  const { measures: words } = sheet.words;
  const until = lastDayInput(sheet, { label: words.lastDay });
  const lockIfSettled = <T,>(input: Input<T>): Input<T> => (standing === 'settled' ? lockedInput(input) : input);

  /**
   * Builds the input for a measure that is about something existing, such as a member, party or protocol. The field for
   * choosing that subject comes first.
   */
  const inputWithSubject =
    <K extends SingleMeasure['kind']>(kind: K, inputs: Inputs<MeasureOfKind<K>> = {}) =>
    (): Input<MeasureOfKind<K>> => {
      const rest = groupInput<MeasureOfKind<K>>(sheet, inputs);
      const choice = subjectInput(sheet, subjectChoicesFor(sheet, kind) as Subject);
      const subject = lockIfSettled(kind === 'grant-role' ? withSignInNote(sheet, choice) : choice);
      return {
        fill: (measure, at) => [...subject.fill(measure, at), ...rest.fill(measure, at)],
        read(at, before) {
          const chosen = subject.read(at, before);
          return { ...rest.read(at, before), ...chosen } as MeasureOfKind<K>;
        },
        show: (at, before) => [subject.show(at, before), rest.show(at, before)],
      };
    };

  // Only a whole election can have a first day, and not one option among others.
  const { from, ...term } = officeAndTermInputs(sheet, standing);
  const partyKinds = PARTY_KINDS.map((kind) => [kind, words.partyKind[kind]] as const);
  return inputByKind<SingleMeasure>(sheet, sheet.words.question.join(' '), {
    'adopt-protocol': () =>
      groupInput(sheet, {
        clauses: clauseListInput(sheet),
        until: lastDayInput(sheet, { label: words.lastDay, hint: words.untilAVote, isOptional: true }),
      }),
    'repeal-protocol': inputWithSubject('repeal-protocol'),
    // Rule changes are written on the charter's page. This form leaves them unchanged.
    'change-rules': () => groupInput(sheet, {}),
    'change-charter-text': () => charterTextInput(sheet),
    'rename-community': () =>
      groupInput(sheet, {
        name: textInput(sheet, { label: sheet.visit.words.charter.name.label, publicWhen: 'enacted' }, 200),
      }),
    'grant-role': inputWithSubject(
      'grant-role',
      standing === 'option' ? term : { role: term.role, from, until: term.until },
    ),
    'recall-role': inputWithSubject('recall-role'),
    'expel-member': inputWithSubject('expel-member'),
    'register-party': () =>
      groupInput(sheet, {
        name: textInput(
          sheet,
          { label: words.partyName, publicWhen: publicityOf(sheet.visit.community).names ? 'enacted' : 'decision' },
          200,
        ),
        partyKind: radioInput(sheet, { label: words.partyKind.label }, partyKinds, 'external'),
      }),
    'ally-party': inputWithSubject('ally-party'),
    'expel-party': inputWithSubject('expel-party'),
    'raise-barrier': () => barrierInput(sheet),
    'lift-barrier': inputWithSubject('lift-barrier'),
    'mandate-rally': () =>
      groupInput(sheet, {
        purpose: textInput(sheet, { label: words.purpose, publicWhen: 'decision' }, 2_000, 2),
        place: textInput(sheet, { label: words.place, publicWhen: 'decision' }, 500),
        until,
      }),
    'ratify-emergency': inputWithSubject('ratify-emergency'),
    'ratify-suspension': inputWithSubject('ratify-suspension', { until }),
    'repeat-hold': inputWithSubject('repeat-hold'),
    resolution: () => resolutionInput(sheet, standing === 'option'),
  });
}
