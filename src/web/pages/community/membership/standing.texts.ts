// Texts for a member's page: their status and roles, and the actions that others can take.
import { message, pair } from '#messages';
import type { AppealFinding, MembershipState, Misconduct } from '#community';
import type { ClaimState } from '#governance';
import { standingEvents } from './event.texts.ts';

export const standing = {
  member: {
    is: message<{ roles: string; isOnlyMember: boolean }>('is {roles}.'),
    state: {
      applied: 'wants to join.',
      refused: 'was not let in.',
      suspended: 'is suspended.',
      left: 'has left.',
      expelled: 'was expelled by vote.',
    } satisfies Record<Exclude<MembershipState, 'member'>, string>,
    you: 'This is what other members see about you.',
    yourPage: 'Go to your own page',
    decide: 'Decide on the application',
    does: 'Roles',
    byVote: 'Elected',
    since: message<{ day: string }>('since {day}'),
    until: message<{ day: string }>('until {day}'),
    resting: 'This role is paused during the suspension.',
    layDown: 'Step down',
    layDownOf: message<{ role: string }>('Step down: {role}'),
    indispensable: 'You cannot step down yet, because the community would have too few people in this role.',
    staysOn: 'The term has ended. The role continues until a successor is elected.',
    successor: 'Propose a successor first',
    actsFor: message<{ party: string }>('Acts for {party}'),
    story: 'Membership',
    asked: 'Asked to join',
    founded: 'Co-founded the community',
    letInBy: message<{ name: string }>('Let in by {name}'),
    registered: 'Added by the stewards',
    left: { left: 'Left', expelled: 'Expelled by vote' },

    grant: 'Propose for a role',
    recall: message<{ role: string }>('Propose that they stop being {role}'),
    expel: 'Propose expelling them',
    suspend: 'Suspend them',
    isLost: 'They are waiting to be let back in',
    noSignIn: 'They have no sign-in of their own, so they cannot hold a role or borrow yet.',
    wasDouble: 'was a second entry of a member.',
    lostAct: 'Lost phone or PIN? Let them back in',
  },

  gone: {
    title: 'Report as gone, or as entered twice',
    fields: {
      because: {
        label: 'What has happened?',
        hint: 'A second entry keeps the loads that it brought. A keeper can move each with “Correct who brought it”.',
        options: {
          died: 'They have died',
          'moved-away': 'They have moved away',
          'entered-twice': 'This is a second entry of the same person',
          left: 'They have left us',
        },
      },
    },
    consequence:
      'Another steward has to confirm it. The membership then ends after two weeks, unless the member or a steward objects. Until then they can vote, and they stay on the roll of every vote that has been called.',
    submit: 'Report it',
  },

  striking: {
    title: message<{ name: string }>('Should {name}’s membership end?'),
    moved: {
      died: message<{ steward: string; name: string }>('{steward} says that {name} has died.'),
      'moved-away': message<{ steward: string; name: string }>('{steward} says that {name} has moved away.'),
      'entered-twice': message<{ steward: string; name: string }>(
        '{steward} says that {name} is a second entry of the same person.',
      ),
      left: message<{ steward: string; name: string }>('{steward} says that {name} has left us.'),
    },
    next: 'If another steward confirms it, the membership ends after two weeks. Until then, the member or any steward can stop it.',
    confirm: message<{ name: string }>('Yes, end {name}’s membership'),
    stop: message<{ name: string }>('No, keep {name}'),
    ends: message<{ name: string; when: string }>('{name}’s membership ends {when}'),
    confirmed: {
      died: message(
        'Two stewards say that this member has died. If that is a mistake, the member or any steward can stop it.',
      ),
      'entered-twice': message(
        'Two stewards say that this is a second entry of the same person. If that is a mistake, the member or any steward can stop it.',
      ),
      left: message('Two stewards say that this member has left us. If that is a mistake, any steward can stop it.'),
      'moved-away': message(
        'Two stewards say that this member has moved away. If that is a mistake, the member or any steward can stop it.',
      ),
    },
  },

  /** Restoring access for a member who has lost all their devices. */
  relinking: {
    title: 'Lost devices',
    headline: pair<{ count: number }>(
      '{count, plural, =0 {Nobody is waiting} =1 {One person} other {<capital><spelled>{count}</spelled></capital> people}}',
      '{count, plural, =0 {to be let back in.} =1 {has lost every device.} other {have lost every device.}}',
    ),
    how: 'If somebody cannot sign in, open their page under Members and look under More.',
    howForMembers:
      'If somebody cannot sign in, a steward lets them back in. If it is the only steward, whoever runs the service gives them a sign-in link.',
    moved: message<{ steward: string; name: string }>('{steward} made a link to let {name} back in.'),
    unclaimed: message<{ name: string; day: string }>('{name} has not opened it yet. It works until {day}.'),
    recognise: message<{ name: string }>('Have you met {name}, or spoken to them?'),
    compare: 'Ask them to read out the number that their new device shows. Confirm only if it is this one:',
    compareSeveral:
      'Several devices have opened the link. Ask them to read out the number that theirs shows, and confirm only that one:',
    confirm: message<{ number: string }>('I recognise them: {number}'),
    expired: message<{ name: string }>('The link for {name} has expired.'),
    renew: 'Make a new link',
    unconfirmed: {
      title: message<{ name: string }>('{name} is waiting for a second person to let them back in'),
      firstTitle: message<{ name: string }>('{name} is waiting for a second steward to confirm their sign-in'),
      act: 'See who can',
    },
    /** Who has to confirm, and what to do if they cannot. */
    second: {
      stewards: 'Another steward has to recognise them, too.',
      members:
        'There is no second steward, so another member has to recognise them, too. Everybody is asked on Today once the link has been opened.',
      only: message<{ steward: string }>('Only {steward} can confirm this, because there is no other steward.'),
      vanished: message<{ steward: string }>('Has {steward} vanished?'),
      recallHow: message<{ steward: string }>(
        'The members can vote to take the role of steward away from {steward}. Then any other member can confirm.',
      ),
      recall: message<{ steward: string }>('Propose to recall {steward}'),
      electHow: 'The members can elect another steward, who can then confirm.',
      elect: 'Propose another steward',
      support: message<{ count: number }>(
        'A steward cannot admit their own proposal, so ask {count, plural, =1 {a member} other {<spelled>{count}</spelled> members}} to support it.',
      ),
      charterHow:
        'The charter can also let any member confirm when there is no second steward, such as after a recall. That comes with setting the wait after a lost phone.',
      charter: 'Propose this setting',
      nobody: 'Nobody can confirm this, because there is no second steward.',
      operator: 'Whoever runs the service can give them a sign-in link at once.',
    },
    /** On every member's Today, during the wait. */
    announced: {
      title: message<{ name: string }>('{name} is being let back in'),
      vouched: message<{ names: string; name: string; when: string }>(
        '{names} have recognised {name} on a new device. From {when}, it replaces the old ones.',
      ),
      tell: message<{ name: string }>(
        'If that is wrong, tell {name} or a steward before then. Any steward can stop it.',
      ),
      yours: 'If that is wrong, you can stop it until then.',
    },
    confirmed: message<{ names: string; name: string; when: string }>(
      '{names} have recognised {name}, who can use the new device {when}. Until then, any steward can stop it.',
    ),
    stop: 'Stop it',
    stopFor: message<{ name: string }>('Stop it for {name}'),
    showLink: 'Show the link again',

    /** The page that shows the steward the recovery link. */
    link: {
      title: pair<{ name: string }>('Let', '{name} back in.'),
      firstTitle: pair<{ name: string }>('Give', '{name} a sign-in.'),
      when: 'Use this if they have never signed in, have lost every device, or have forgotten their PIN.',
      make: 'Make a link for them',
      subject: message<{ name: string }>('Come back to {name}'),
      how: 'Make sure that it is really them. Let them scan this with their new device, or send the link.',
      next: 'What happens next',
      opens: ['They open the link', 'On this phone or on another. It then shows a number.'] satisfies [string, string],
      recognises: pair<{ isAnyMember: boolean }>(
        'Another {isAnyMember, select, true {member} other {steward}} recognises them',
        'By meeting or calling them, and comparing that number.',
      ),
      signsIn: pair<{ time: string }>(
        'They can sign in after {time}',
        'They keep their name, roles and votes. Their lost devices are signed out.',
      ),
      fixesBallots:
        'The new device cannot change ballots cast before then, so that nobody can undo votes by taking over an account.',
      signsInAtOnce: ['They can sign in at once', 'They have no old devices that could object.'] satisfies [
        string,
        string,
      ],
    },

    /** What the person sees on the new device. */
    back: {
      title: pair<{ name: string }>('Come back', 'to {name}.'),
      how: 'A steward has given you this link because you have lost your devices. Use it on the device you will use from now on.',
      again: 'Did you open the link here before, and is the wait over? Then leave this empty.',
      accountFirst: 'Sign in first, with the account that you use from now on.',
      act: 'This is me',
      waits: ['Now another steward', 'has to recognise you.'] satisfies [string, string],
      waitsForMember: ['Now another member', 'has to recognise you.'] satisfies [string, string],
      noSecond:
        'There is no second steward at the moment. Ask whoever runs the service for a sign-in link, or wait until one is elected.',
      tell: 'Meet or call one, and tell them this number:',
      later: message<{ time: string }>('Then wait {time}, and open this page again to sign in.'),
      recognised: pair<{ when: string }>('You have been recognised.', 'You can sign in from {when}.'),
      come: 'Open this page again then, on this device.',
      over: ['This request was stopped,', 'or has expired.'] satisfies [string, string],
      ask: 'Ask a steward for a new link.',
      another: 'This link is for somebody else, who has no sign-in or has lost it.',
    },
  },

  suspension: {
    title: 'Suspension',
    back: message<{ name: string }>('Back to {name}'),
    should: pair<{ name: string }>('Should {name}', 'be suspended?'),
    is: pair<{ name: string; day: string }>('{name} is suspended', 'until {day}.'),
    appeals: pair<{ name: string }>('{name}', 'is appealing against a suspension.'),
    suspend: pair<{ name: string }>('Suspend', '{name}.'),
    grounds: {
      'threat-or-violence': 'threatened or hurt somebody',
      harassment: 'harassed somebody',
      'taking-of-material': 'took material',
      impersonation: 'impersonated somebody else',
      disruption: 'kept others from their work',
    } satisfies Record<Misconduct, string>,
    /** The grounds for a suspension, worded as options in a form. */
    done: {
      'threat-or-violence': 'Threatened or hurt somebody',
      harassment: 'Harassed somebody',
      'taking-of-material': 'Took material',
      impersonation: 'Impersonated somebody else',
      disruption: 'Kept others from their work',
    } satisfies Record<Misconduct, string>,
    says: message<{ who: string; count: number; name: string; what: string }>(
      '{who} {count, plural, =1 {says} other {say}} that {name} {what}.',
    ),
    inConfidence: 'Only the member, officers and judges can read the reasons.',
    confirmUntil: message<{ when: string }>(
      'Another steward can confirm it until {when}. If nobody does, there is no suspension.',
    ),
    confirm: message<{ day: string }>('Suspend until {day}'),
    see: message<{ name: string }>('About the suspension of {name}'),
    what: 'What it means',
    meaning:
      'A suspension is for things that cannot wait for a vote, such as threats or theft. A suspended member has the same access as a visitor. Their roles are paused, and their material is kept for them. They can still take part in votes that are already open.',
    canAppeal: message<{ name: string; when: string }>(
      '{name} can appeal until {when}. Judges are then drawn at random to decide.',
    ),
    appeal: 'Appeal on your page',
    stands: 'The suspension stands. There was no appeal in time, or the judges upheld it.',
    answer: message<{ name: string }>('{name}’s response'),
    judges: 'The judges',
    drawn: message<{ names: string; when: string }>(
      '{names}, drawn at random, must decide by {when}. If they do not, the suspension ends.',
    ),
    found: message<{ name: string; finding: AppealFinding }>(
      '{name}: {finding, select, upheld {uphold the suspension} other {overturn the suspension}}',
    ),
    judge: 'You are one of the judges',
    findings: { upheld: 'Uphold the suspension', overturned: 'Overturn the suspension' } satisfies Record<
      AppealFinding,
      string
    >,
    reasons: 'Your reasons',
    decide: 'Decide',
    lift: 'End the suspension now',
    ground: 'What have they done?',
    choose: 'Choose',
    happened: 'What happened?',
    happenedHint: 'Only they, officers and judges can read this.',
    howLong: 'For how long?',
    days: message<{ count: number; day: string }>(
      '{count, plural, =7 {A week} =14 {Two weeks} other {<capital><spelled>{count}</spelled></capital> days}}, until {day}',
    ),
    longest: 'As long as possible: 30 days within a year',
    move: 'Ask another steward to confirm it',
    byVote: message<{ name: string; roles: string; isOnlyMember: boolean }>(
      '{name} is {roles}. Only a vote can remove them from office, so stewards cannot suspend them.',
    ),
    none: message<{ name: string }>('{name} is not suspended.'),
  },

  /** For people who claim that they were wrongly left off a vote's roll. */
  claims: {
    title: 'Claims to a vote',
    headline: pair<{ count: number }>(
      '{count, plural, =0 {Nobody claims} =1 {One person} other {<capital><spelled>{count}</spelled></capital> people}}',
      '{count, plural, =0 {a vote here.} =1 {claims a vote.} other {claim a vote.}}',
    ),
    how: 'They voted although they are not on the roll. Their ballots are set aside unread, and count only if two stewards agree that they belong on the roll.',
    until: message<{ when: string }>('Deadline: {when}. Ballots still undecided then do not count.'),
    voted: message<{ when: string }>('Voted {when}'),
    lost: 'What they wrote was erased.',
    found: message<{ name: string; isUpheld: boolean; reason: string }>(
      '{name}: {isUpheld, select, true {it should count} other {it should not count}}. {reason}',
    ),
    why: 'Why?',
    whyHint: 'Stewards and the person can read this.',
    uphold: 'Their vote should count',
    reject: 'It should not',
    state: {
      open: 'Two stewards have to agree.',
      upheld: 'The vote counts.',
      rejected: 'The vote does not count.',
      undecided: 'Nobody decided in time, so the vote does not count.',
    } satisfies Record<ClaimState, string>,
  },
  ...standingEvents,
};
