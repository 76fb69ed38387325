// The fields of each kind of measure that can stand alone, or be one of several options.
import { PARTY_KINDS, TRANSITS, type BarrierScope, type Office } from '#community';
import type { SingleMeasure } from '#governance';
import { clauses } from './clauses.fields.tsx';
import { byKind, fixed, group, type Inputs } from './fields/groups.tsx';
import { bound, materials, outsiders, roleOptions } from './fields/named.tsx';
import type { Input, Sheet } from './fields/sheet.ts';
import { lastDay, pick, radios, text, type Options } from './fields/values.tsx';
import { subjectInput, subjectOf, type Subject } from './subjects.fields.tsx';

/**
 * How much of a measure can be edited.
 * `open`: everything.
 * `settled`: everything but its subject, because it has been admitted or is in force.
 * `option`: it is one of several options, so its fields are more compact.
 */
export type Standing = 'open' | 'settled' | 'option';

type Of<K extends SingleMeasure['kind']> = Extract<SingleMeasure, { kind: K }>;

function office(sheet: Sheet, standing: Standing): Input<Office> {
  const input = (before?: Office) => {
    const offices = roleOptions(sheet, before && [before]).filter(([role]) => role !== 'member') as Options<Office>;
    return (standing === 'option' ? pick : radios)(sheet, { label: sheet.words.measures.role }, offices);
  };
  return { ...input(), show: (at, before) => input(before).show(at) };
}

function barrier(sheet: Sheet): Input<Of<'raise-barrier'>> {
  const { measures: words, clauses: rules } = sheet.words;
  const scope = group<BarrierScope>(
    sheet,
    { materials: materials(sheet, { label: rules.which }) },
    { label: rules.exceptions, inputs: { exceptions: outsiders(sheet, rules.stillHave), parties: bound(sheet) } },
  );
  const transits = TRANSITS.map((one) => [one, words.transit[one]] as const);
  return group(sheet, {
    scope,
    transit: radios(sheet, { label: words.transit.label }, transits, 'return'),
    until: lastDay(sheet, { label: words.lastDay }),
    reasons: text(sheet, words.reasons, 2_000, 2),
  });
}

export function singleMeasure(sheet: Sheet, standing: Standing): Input<SingleMeasure> {
  const { measures: words } = sheet.words;
  const until = lastDay(sheet, { label: words.lastDay });
  const untilAVote = (label: string) => lastDay(sheet, { label, hint: words.untilAVote, isOptional: true });
  const unlessSettled = <T,>(input: Input<T>): Input<T> => (standing === 'settled' ? fixed(input) : input);

  /** Builds the input for a measure that has a subject. The subject's field comes first. */
  const about =
    <K extends SingleMeasure['kind']>(kind: K, inputs: Inputs<Of<K>> = {}) =>
    (): Input<Of<K>> => {
      const rest = group<Of<K>>(sheet, inputs);
      const subject = unlessSettled(subjectInput(sheet, subjectOf(sheet, kind) as Subject));
      return {
        fill: (measure, at) => [...subject.fill(measure, at), ...rest.fill(measure, at)],
        read(at, before) {
          const chosen = subject.read(at, before);
          return { ...rest.read(at, before), ...chosen } as Of<K>;
        },
        show: (at, before) => [subject.show(at, before), rest.show(at, before)],
      };
    };

  const partyKinds = PARTY_KINDS.map((kind) => [kind, words.partyKind[kind]] as const);
  return byKind<SingleMeasure>(sheet, sheet.words.question.join(' '), {
    'adopt-protocol': () => group(sheet, { clauses: clauses(sheet), until: untilAVote(words.lastDay) }),
    'repeal-protocol': about('repeal-protocol'),
    // Rule changes are written on the charter's page. This form leaves them unchanged.
    'change-rules': () => group(sheet, {}),
    'grant-role': about('grant-role', {
      role: unlessSettled(office(sheet, standing)),
      until: untilAVote(words.term),
    }),
    'recall-role': about('recall-role'),
    'expel-member': about('expel-member'),
    'register-party': () =>
      group(sheet, {
        name: text(sheet, { label: words.partyName }, 200),
        partyKind: radios(sheet, { label: words.partyKind.label }, partyKinds, 'external'),
      }),
    'ally-party': about('ally-party'),
    'expel-party': about('expel-party'),
    'raise-barrier': () => barrier(sheet),
    'lift-barrier': about('lift-barrier'),
    'mandate-rally': () =>
      group(sheet, {
        purpose: text(sheet, { label: words.purpose }, 2_000, 2),
        place: text(sheet, { label: words.place }, 500),
        until,
      }),
    'ratify-emergency': about('ratify-emergency'),
    'ratify-suspension': about('ratify-suspension', { until }),
    'repeat-hold': about('repeat-hold'),
    resolution: () => group(sheet, {}),
  });
}
