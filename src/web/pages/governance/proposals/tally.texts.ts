// Texts for a vote's figures, running or final.
import { message } from '#messages';

/** Labels for the bar that shows a vote's tally. */
export const roll = {
  yes: 'Yes',
  no: 'No',
  abstain: 'Abstain',
  notVoted: 'Not voted',
  uncounted: 'Not counted',
  together: message<{ cast: string; quorum: string }>('Quorum: {cast} yes or no, {quorum} needed'),
  /** What the figures are made of. */
  sources: {
    delegated: message<{ count: number; total: number }>(
      '{count, number} of the {total, number} votes {count, plural, =1 {was} other {were}} delegated.',
    ),
    entered: message<{ count: number }>(
      'Stewards entered {count, plural, =1 {one vote, for a member} other {# votes, for members}} without a sign-in.',
    ),
    paper: message<{ count: number }>('{count, plural, =1 {One member} other {# members}} voted on paper.'),
    unconfirmed: message<{ count: number }>(
      '{count, plural, =1 {One ballot that a steward entered is} other {# ballots that a steward entered are}} not counted, because no second steward has confirmed {count, plural, =1 {it} other {them}}.',
    ),
    spoiled: message<{ count: number }>(
      '{count, plural, =1 {One sealed vote} other {# sealed votes}} could not be read, and {count, plural, =1 {is} other {are}} not counted.',
    ),
    papersLater: 'Papers are counted after the close.',
    invalid: message<{ count: number }>(
      '{count, plural, =1 {One paper was} other {# papers were}} invalid or missing, and {count, plural, =1 {is} other {are}} not counted.',
    ),
    provisional: message<{ count: number }>(
      '{count, plural, =1 {One provisional ballot is} other {# provisional ballots are}} not counted, because the claim to a vote was not upheld.',
    ),
  },
};

/** Sentences about what could still change the outcome of an open vote. */
export const turning = {
  settled: 'It will pass, unless people change their votes.',
  passes: message<{ count: number; formatted: string }>(
    'As it stands, it passes. {formatted} more {count, plural, =1 {vote} other {votes}} against would defeat it.',
  ),
  fails: message<{ count: number; formatted: string }>(
    'As it stands, it fails. {formatted} more {count, plural, =1 {vote} other {votes}} in favour would carry it.',
  ),
  tooFew: message<{ count: number; formatted: string }>(
    'Too few people have voted so far. It would pass with {formatted} more {count, plural, =1 {vote} other {votes}} in favour.',
  ),
  lost: 'It can no longer pass, unless people change their votes.',
};
