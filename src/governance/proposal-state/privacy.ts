// A vote's privacy level: who can read its ballots, and when. It is fixed at the freeze.
import { PRIVACIES, USUAL_PRIVACY, type Privacy, type Rules, isForCouncil, type Decided } from '#community';
import { defineRejections, type Rejection } from '#kernel';
import { personsConcernedBy, type ProposedText } from './measure.ts';

export const privacyRejections = defineRejections({
  PrivacyNotAllowed: [
    422,
    'the charter does not allow this level of privacy for this vote',
    'Choose another, or leave it out to use the default.',
  ],
  CountsNotTold: [
    409,
    'these figures are not published for this vote',
    'They could reveal how someone voted. See the result once it is certified.',
  ],
  BallotsKeyNeeded: [
    422,
    'these ballots cannot be read without the service’s own key',
    'Ask whoever runs the service to supply it, or to restore it from a backup.',
  ],
});

/** Any privacy level other than open. A frozen vote with no level recorded is open. */
export type ClosedPrivacy = Exclude<Privacy, 'open'>;

/**
 * The default and permitted privacy levels for a text. A vote about people can never be less private than the charter's
 * default for such votes.
 */
function privacyOptionsFor(
  text: PrivacyAsked,
  { privacy: { usual, persons, allowed } = USUAL_PRIVACY }: Pick<Rules, 'privacy'>,
): { readonly given: Privacy; readonly allowed: readonly Privacy[] } {
  if (isForCouncil(text)) return { given: 'open', allowed: ['open'] };
  if (personsConcernedBy(text.measure).length === 0) return { given: usual, allowed };
  return { given: persons, allowed: allowed.filter((one) => PRIVACIES.indexOf(one) >= PRIVACIES.indexOf(persons)) };
}

/** The privacy level of a vote on this text; undefined if the charter does not allow the requested level. */
export function privacyOf(text: PrivacyAsked, rules: Pick<Rules, 'privacy'>): Privacy | undefined {
  const asked = text.privacy ?? undefined;
  const { given, allowed } = privacyOptionsFor(text, rules);
  return asked === undefined || asked === given || allowed.includes(asked) ? (asked ?? given) : undefined;
}

/** A proposal's text, or its row. */
export type PrivacyAsked = Pick<ProposedText, 'measure'> & Decided & { readonly privacy?: Privacy | null };

/** The level that was asked for, or else the charter's default. */
export const expectedPrivacyOf = (text: PrivacyAsked, rules: Pick<Rules, 'privacy'>): Privacy =>
  text.privacy ?? privacyOptionsFor(text, rules).given;

export const privacyNotAllowedRejection = (text: ProposedText, rules: Pick<Rules, 'privacy'>): Rejection =>
  privacyRejections.PrivacyNotAllowed({ privacy: text.privacy, allowed: privacyOptionsFor(text, rules).allowed });
