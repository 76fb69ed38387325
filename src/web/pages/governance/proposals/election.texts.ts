// Texts for an election to a role: its form, its terms and its result.
import { message } from '#messages';

export const elections = {
  posts: {
    steward: message<{ count: number }>('{count, plural, =1 {a steward} other {<spelled>{count}</spelled> stewards}}'),
    keeper: message<{ count: number }>('{count, plural, =1 {a keeper} other {<spelled>{count}</spelled> keepers}}'),
    guardian: message<{ count: number }>(
      '{count, plural, =1 {a guardian} other {<spelled>{count}</spelled> guardians}}',
    ),
    chronicler: message<{ count: number }>(
      '{count, plural, =1 {a chronicler} other {<spelled>{count}</spelled> chroniclers}}',
    ),
    auditor: message<{ count: number }>('{count, plural, =1 {an auditor} other {<spelled>{count}</spelled> auditors}}'),
    arbiter: message<{ count: number }>('{count, plural, =1 {an arbiter} other {<spelled>{count}</spelled> arbiters}}'),
  },
  title: message<{ posts: string }>('Elect {posts}'),
  form: {
    seats: 'How many people are elected?',
    candidates: { label: 'Who stands?', hint: 'Those who hold the role now can stand again.' },
    replaces: 'Replace the present holders',
    replacesHint: 'Whoever holds the role now loses it, unless they are elected.',
    about: 'Say something about the candidates',
    rare: 'Ranking and ties',
    method: { approval: 'Tick every candidate they accept', ranked: 'Rank the candidates' },
    tie: { label: 'What if there is a tie for the last seat?', 'status-quo': 'The seat stays empty' },
  },
  candidates: message<{ names: string }>('Standing for election: {names}.'),
  candidate: message<{ number: number }>('Candidate {number}'),
  elect: message<{ posts: string }>('Members elect {posts}.'),
  replaces: message<{ names: string }>(
    'The present holders {hasNames, select, true {({names}) } other {}}lose the role unless they are elected. If too few are elected, nobody loses it.',
  ),
  keeps: 'Those who hold the role now keep it for the rest of their term.',
  approveHint: message<{ seats: number }>(
    'Tick every candidate you would accept, as many as you like. The <spelled>{seats}</spelled> with the most ticks are elected, if enough voters tick them.',
  ),
  elected: message<{ names: string }>('Elected: {names}.'),
  reElected: message<{ name: string; role: string }>('{name} is re-elected as {role}'),
  wonButLeft: message<{ name: string }>('{name} won a seat, but left the community.'),
  forgone: {
    declined: message<{ name: string }>('{name} won a seat, but declined it.'),
    recalled: message<{ name: string }>('{name} won a seat, but was recalled before the term began.'),
  },
  won: {
    title: 'Elected for a coming term',
    term: message<{ role: string; day: string | undefined }>(
      '{role}: elected{hasDay, select, true { for the term from {day}} other {}}',
    ),
    recall: message<{ name: string }>('Propose recalling {name}'),
    ends: message<{ name: string; title: string }>('{name} also loses the coming term that was won in “{title}”.'),
  },
  second: {
    title: 'There is another election for these seats',
    note: message<{ titles: string }>(
      'The same seats are filled by {titles}. If the one that is called later replaces those in office and fills every seat, only its winners keep the role. Otherwise the winners of both take office.',
    ),
  },
  tied: message<{ names: string }>('{names} were tied.'),
  drawn: message<{ names: string }>('A random draw decided between {names}.'),
  hasLeft: message<{ name: string }>('{name} has left the community, and cannot take the role.'),
  partly: 'Passed, and partly carried out',
  undone: {
    left: message<{ name: string }>('{name} left the community, so that seat stays empty.'),
    termOver: message<{ name: string }>('{name} did not take the seat, because the term was already over.'),
    waits: message<{ name: string }>(
      '{name} keeps the role for now, until it has as many other holders as the charter requires.',
    ),
    needed: message<{ name: string }>(
      '{name} was not replaced, because the role would have had fewer holders than the charter requires.',
    ),
    seatEmpty: message<{ name: string }>('{name} was not replaced, because a seat stayed empty.'),
  },
  terms: {
    ends: message<{ role: string; names: string }>('{role}: the term of {names} is running out'),
    over: message<{ role: string; names: string }>(
      '{role}: the term of {names} has ended, but there is no successor yet',
    ),
    call: 'Call an election',
    see: 'See the election',
  },
  tooLittleSupport: 'No other candidate had enough support.',
  noWinner: message<{ isOfPeople: boolean }>(
    'No {isOfPeople, select, true {candidate} other {option}} had enough support.',
  ),
  noDraw: 'There was no random draw, because that only settles a tie between those with enough support.',
  tryAgain: 'You can propose it again, and ask voters to support every choice that they could accept.',
  empty: message<{ count: number; isReplacing: boolean }>(
    '{count, plural, =1 {One seat stays} other {<capital><spelled>{count}</spelled></capital> seats stay}} empty{isReplacing, select, true {, so nobody loses the role} other {}}.',
  ),
};
