// Texts for lots, offers and requests.
import { message, sentence, type Link } from '#messages';
import { materialsEvents } from './event.texts.ts';

export const materials = {
  title: 'Materials',
  /** A party as the object of `by`, `to` or `for`. */
  whom: message<{ is: 'us' | 'you' | 'other'; name: string }>('{is, select, us {all of us} you {you} other {{name}}}'),
  /** A party as the subject of a sentence. */
  who: message<{ is: 'us' | 'you' | 'other'; name: string }>('{is, select, us {All of us} you {You} other {{name}}}'),
  quoted: message<{ text: string }>('“{text}”'),
  /** A material's name within a sentence. */
  stuff: message<{ name: string; lowerCaseName: string }>('{lowerCaseName}'),
  of: message<{ amount: string; material: string }>('{amount} of {material}'),
  number: message<{ number: string }>('Lot {number}'),
  lots: message<{ count: number; formatted: string }>('{formatted} {count, plural, =1 {lot} other {lots}}'),
  severalLoads: 'several loads',

  stock: {
    has: { us: message('We have '), you: message('Yours, or on offer to you: ') },
    noneLeft: sentence('We have <b>none left.</b>'),
    booked: 'On the books: ',
    heldOutside: message<{ amount: string }>('Outside parties hold {amount} of it.'),
    ownedOutside: message<{ amount: string }>('Not included: {amount} that outside parties own.'),
    ownedBy: message<{ name: string }>('owned by {name}'),
    holds: {
      us: message('All of us hold '),
      you: message('You hold '),
      other: message<{ name: string }>('{name} holds '),
    },
    owns: { us: message('All of us own '), you: message('You own '), other: message<{ name: string }>('{name} owns ') },
    weighed: sentence<{ who: string; sum: string; lots: string; others: string | undefined }>(
      '{who}<b>{sum}</b> in {lots}{hasOthers, select, true {, and {others} with no recorded weight} other {}}.',
    ),
    unweighed: sentence<{ who: string; lots: string; material: string | undefined }>(
      '{who}<b>{hasMaterial, select, true {{lots} of {material}} other {{lots}}}</b>.',
    ),
    found: message<{ search: string }>('Showing matches for “{search}”.'),
    none: 'Nothing matches.',
    all: 'Show everything',
    empty: 'There is nothing here yet.',
    emptyWhy: 'A keeper takes in the first lot. Then this page says what there is, where it is from and who has it.',
    ownEmpty: 'You are not holding anything, and nothing is on its way to you.',
    ownEmptyWhy: 'Ask for a material and an amount, and a keeper will look for a lot that fits.',
    closed: 'Only members see what we have, and where it is.',
    closedWhy: 'Everybody can see which materials we reclaim.',
    otherPages: 'Other pages',
    catalogue: 'All materials',
    requests: 'Requests',
    search: 'Search',
    searchHint: 'Number, material or place',
    material: 'Material',
    holder: 'Held by',
    owner: 'Owned by',
    any: 'Any',
    anybody: 'Anybody',
    find: 'Find',
    sums: 'What there is',
    notWeighed: 'Not weighed',
    list: 'Lot by lot',
    newest: 'The last one taken in comes first.',
    lot: 'Lot',
    from: 'Where from',
    since: 'Since',
    /** On a phone, a table row reads as a sentence: `Held by … since …, from …`. */
    rowSince: 'since',
    rowFrom: ', from',
    offered: message<{ receiver: string }>('on offer to {receiver}'),
    next: 'Older lots',
  },

  waits: {
    offer: message<{ goods: string; receiver: string }>('An offer to {receiver}: {goods}'),
    request: message<{ party: string; goods: string }>('{party} is asking for {goods}'),
    second: message<{ goods: string }>('A second keeper has to confirm: {goods}'),
    answer: 'Answer',
    confirm: 'Look at it',
  },

  /** A lot's page: what the lot is, who owns it and where it has been. */
  lot: {
    title: sentence<{
      goods: string;
      holder: string;
      owner: string;
      isCarried: boolean;
      isOwner: boolean;
      holderIsYou: boolean;
      ownerIsYou: boolean;
    }>(
      '{isOwner, select, true {{goods}, <b>held and owned by {holder}</b>} other {{goods}, <b>{isCarried, select, true {on its way with} other {held by}} {holder}</b> and owned by {owner}}}',
    ),
    from: message<{ source: string }>('From {source}.'),
    found: {
      'identity-preserved': message<{ method: 'weighed' | 'counted' | 'estimated'; day: string }>(
        '{method, select, weighed {Weighed} counted {Counted} other {Estimated}} on {day}, and kept as it came.',
      ),
      segregated: message<{ method: 'weighed' | 'counted' | 'estimated'; day: string }>(
        '{method, select, weighed {Weighed} counted {Counted} other {Estimated}} on {day}, and kept apart from other materials.',
      ),
      'controlled-blending': message<{ method: 'weighed' | 'counted' | 'estimated'; day: string }>(
        '{method, select, weighed {Weighed} counted {Counted} other {Estimated}} on {day}, and mixed with others in known proportions.',
      ),
      'mass-balance': message<{ method: 'weighed' | 'counted' | 'estimated'; day: string }>(
        '{method, select, weighed {Weighed} counted {Counted} other {Estimated}} on {day}, and mixed with others.',
      ),
    },
    place: message<{ place: string }>('Place: {place}.'),
    leaveBy: message<{ day: string }>('It has to leave by {day}.'),
    overdue: message<{ day: string }>('It should have left on {day}.'),
    empty: sentence<{ material: string }>('<b>Nothing is left</b> in this lot of {material}'),
    merged: sentence<{ material: string; number: string }>(
      'This lot of {material} was <b>merged into lot {number}</b>',
    ),
    began: {
      'split-off': message<{ day: string }>('Split off from another lot on {day}.'),
      made: message<{ day: string }>('Made on {day}.'),
      found: message<{ day: string }>('Found on {day}.'),
    },
    notYet: 'This lot was not here yet.',
    first: 'Go to when it came in',
  },

  hands: {
    title: 'In whose hands',
    untilNow: message<{ length: string }>('{length}, until now'),
    untilThen: message<{ length: string }>('{length}, until then'),
    just: 'from this moment on',
    short: message<{ length: string }>('for {length}'),
    owned: {
      always: message<{ owner: string; ownerIsYou: boolean }>('Owned by {owner}, from the first day'),
      first: message<{ owner: string; ownerIsYou: boolean }>('Owned by {owner}'),
      next: message<{ earlier: string; owner: string; ownerIsYou: boolean; since: string; isLast: boolean }>(
        '{earlier}, {isLast, select, true {and } other {}}since {since} by {owner}',
      ),
    },
    under: 'Under',
    since: message<{ day: string }>('since {day}'),
  },

  rules: {
    title: 'What is forbidden',
    none: 'Nothing.',
    free: message<{ material: string }>('No rule in force says anything about {material}.'),
    saysSo: sentence<{ link: Link; title: string; since: string; until?: string | undefined }>(
      '<link>{title}</link> says so, since {since}{hasUntil, select, true { and until {until}} other {}}.',
    ),
    barrier: message<{ title: string; until: string }>('“{title}”: until {until} a barrier keeps it in our hands.'),
    suspended: sentence<{ link: Link; title: string }>(
      'Guardians have suspended a part of <link>{title}</link> about it.',
    ),
    vote: message<{ title: string }>('Waiting for your vote: {title}'),
  },

  signed: {
    takenIn: message<{ who: string; method: 'weighed' | 'counted' | 'estimated'; party?: string | undefined }>(
      '<capital>{who}</capital> {method, select, weighed {weighed it in} counted {counted it in} other {took it in}}{hasParty, select, true {, for {party}} other {}}.',
    ),
    began: {
      'split-off': message<{ who: string; party?: string | undefined }>(
        '<capital>{who}</capital> split it off{hasParty, select, true {, for {party}} other {}}.',
      ),
      made: message<{ who: string; party?: string | undefined }>(
        '<capital>{who}</capital> recorded it as made{hasParty, select, true {, for {party}} other {}}.',
      ),
      found: message<{ who: string; party?: string | undefined }>(
        '<capital>{who}</capital> found it{hasParty, select, true {, for {party}} other {}}.',
      ),
    },
    handedOver: message<{ giver: string; receiver: string; party?: string | undefined }>(
      '<capital>{giver}</capital> handed it to {receiver}{hasParty, select, true {, for {party}} other {}}.',
    ),
    tookOver: message<{ receiver: string; party?: string | undefined }>(
      '<capital>{receiver}</capital> took it over{hasParty, select, true {, for {party}} other {}}.',
    ),
    confirmed: message<{ who: string }>('<capital>{who}</capital> confirmed it.'),
    owned: message<{ who: string; isYou: boolean }>('Ownership passed to {who}.'),
    entrusted: message<{ who: string }>('<capital>{who}</capital> left or was suspended. We took it into safekeeping.'),
    returned: message<{ who: string }>('<capital>{who}</capital> is back, and has it again.'),
    givenUp: message<{ who: string }>('<capital>{who}</capital> gave it up. Ownership passed to all of us.'),
    cameIn: 'Came in',
  },

  label: {
    title: 'Label',
    code: 'Code that opens this page',
    print: 'Print this page: only the label will be printed.',
  },

  changed: {
    title: 'What has changed since',
    nothing: 'Nothing. It is still where it was.',
    passed: message<{ who: string; isStill: boolean; isYou: boolean }>(
      'It went to {who}{isStill, select, true {, and is still there} other {}}.',
    ),
    merged: message<{ number: string }>('It was merged into lot {number}.'),
    amount: message<{ amount: string }>('It now contains {amount}.'),
    place: message<{ place: string }>('Its place now: {place}.'),
    binds: message<{ title: string }>('“{title}” came into force.'),
    binding: message<{ title: string }>('“{title}” no longer applies to it.'),
  },

  /** For somebody who scans a label but may not see the lot's details. */
  told: {
    title: sentence<{ owner: string | undefined; community: string }>(
      'This belongs to <b>{hasOwner, select, true {{owner}} other {a member of {community}}}</b>.',
    ),
    holder: message<{ holder: string | undefined; community: string }>(
      '{hasHolder, select, true {{holder} looks after it. If something is wrong with it, tell them, or any member of {community}.} other {{community} looks after it. If something is wrong with it, tell any of our members.}}',
    ),
  },

  /** An offer that waits for the reader's answer. */
  answer: {
    title: message<{ is: 'us' | 'you' | 'other'; name: string }>(
      '{is, select, us {It is offered to all of us} you {It is offered to you} other {It is offered to {name}}}',
    ),
    terms: message<{ giver: string; isGiven: boolean; owner: string; ownerIsYou: boolean }>(
      '{isGiven, select, true {{giver} gives it away, to hold and to own.} other {{giver} hands it over to hold. It still belongs to {owner}.}}',
    ),
    until: message<{ when: string }>('The offer stands until {when}.'),
    second: message<{ role: string }>(
      'Nobody passes this on alone: another {role} has to confirm it on this page before it can be accepted.',
    ),
    place: 'Where will it be kept?',
    placeHint: message<{ place: string }>('Until now: {place}'),
    placeIsShown: message<{ outsiders: string }>('The place is shown to {outsiders}.'),
    accept: 'Accept',
    decline: 'Decline',
  },

  confirm: {
    title: 'Can you confirm this?',
    text: message<{ giver: string; receiver: string }>(
      '{giver} wants to hand it to {receiver}. Nobody passes this on alone, so somebody else has to look at it first.',
    ),
    act: 'Confirm',
  },

  offered: {
    title: 'On offer',
    text: message<{ giver: string; receiver: string; since: string }>('{giver} offered it to {receiver} on {since}.'),
    confirmed: message<{ who: string }>('Confirmed by {who}.'),
    withdraw: 'Take the offer back',
  },

  offer: {
    title: 'Hand it over',
    as: message<{ is: 'us' | 'you' | 'other'; name: string }>(
      '{is, select, us {All of us hold it, and you are a keeper.} you {You hold it.} other {You act for {name}, which holds it.}}',
    ),
    inTrust: message<{ who: string }>(
      'It is being kept for {who}, whose membership is suspended. Nobody can hand it over until that is decided.',
    ),
    to: 'To whom?',
    choose: 'Choose',
    ours: 'Ours',
    store: 'All of us',
    newFacility: 'A new facility…',
    newParty: 'A new outside party…',
    newName: 'Its name',
    carriers: 'Carriers',
    outside: 'From outside',
    members: 'Members',
    closed: message<{ title: string }>('“{title}” forbids it'),
    name: 'Name of a member',
    nameHint: 'There are too many to list. Search, then choose above.',
    find: 'Search',
    passes: 'What do they get?',
    custody: message<{ owner: string; ownerIsYou: boolean }>('They hold it. It still belongs to {owner}'),
    ownership: 'They hold it and own it',
    purpose: 'What is it for?',
    custodyOnly: 'Its owner stays the same. Only the owner can sell it or give it away.',
    noPurpose: 'Nothing in particular',
    expires: 'How long do they have to answer?',
    never: 'As long as they like',
    until: message<{ when: string }>('Until {when}'),
    act: 'Offer it',
    note: 'It stays where it is until they accept.',
  },

  requested: {
    title: message<{ party: string }>('{party} is asking for it'),
    answer: 'Your answer',
    others: 'Who is asking for it',
    taken: 'It is offered to somebody else at the moment.',
    since: message<{ day: string }>('since {day}'),
    offer: message<{ party: string }>('Offer it to {party}'),
    decline: 'Refuse',
  },

  ask: {
    title: 'Ask for it',
    as: 'In whose name?',
    asParty: message<{ name: string }>('You are asking on behalf of {name}.'),
    purpose: 'What do you want it for?',
    act: 'Ask for it',
    note: 'Whoever holds it will answer. Members can see that you asked.',
    already: 'You have asked for it, and nobody has answered yet.',
    request: 'See your request',
  },

  giveUp: {
    title: 'Give it up',
    text: 'It is yours. If you give it up, it belongs to all of us. You cannot take that back.',
    act: 'Give it up',
  },

  /** Explains why a protocol refused an action, and what the user can do next. */
  refused: {
    title: {
      untouchable: 'It stays here',
      'certified-keeper': 'Somebody else has to take it over',
      'two-person': 'Somebody else has to confirm it first',
      dwell: 'Something else has to leave first',
      allocation: 'The shares do not allow this',
      'barrier-response': 'It is closed for now',
      reporting: 'A report is missing',
    },
    barrier: 'A barrier keeps it here',
    rule: message<{ title: string }>('The rule: {title}'),
    decided: message<{ day: string }>('Decided by vote on {day}.'),
    vote: 'See the vote',
    check: 'Check the count',
    now: 'What you can do now',
    several: 'More than one rule is in the way, so you may need more than one of these steps.',
    /** The reader may be the giver, the recipient or a keeper, so these do not assume which. */
    remedies: {
      'offer-inside': 'It can be offered inside the community.',
      'other-recipient': 'It can be offered to somebody else whom the rule allows.',
      'other-holder': 'Its owner and its holder must be parties that the rule allows, such as the community.',
      'custody-only': 'The recipient may hold it, as long as its owner stays the same.',
      'name-purpose':
        'It can be given for one of the purposes in the rule. Start from the lot’s page, and choose one under “What is it for?”',
      'smaller-amount': 'A smaller amount would still be allowed.',
      'wait-for-quota': 'Wait until earlier handovers no longer count towards the quota.',
      'wait-for-yield': 'Wait until more comes in. The share grows with it.',
      'actor-with-role': 'Ask somebody who has that role to do this. To act for the community, they must be a keeper.',
      'recipient-with-role': 'It can be offered to a member who has that role.',
      'second-person':
        'Ask somebody with that role to confirm the offer on the lot’s page. It cannot be whoever offers or accepts it.',
      'pass-on-overdue': 'Whoever is to hold it must first pass on what they have kept for too long.',
      'file-report': 'Whoever is to hold it must first file their report.',
      'wait-for-lockout': 'Wait until this party is no longer shut out.',
      'wait-for-barrier': 'Wait until the barrier is over.',
    },
    proposeChange: 'If you think the rule is wrong, any member can propose a change.',
    proposeLifting: 'Any member can propose lifting the barrier.',
    seen: 'Members can see that you asked.',
  },

  requests: {
    title: 'Requests',
    waiting: sentence<{ count: number }>(
      '<b><capital><spelled>{count}</spelled></capital> {count, plural, =1 {request} other {requests}}</b> {count, plural, =1 {is waiting} other {are waiting}} for your answer.',
    ),
    open: sentence<{ count: number; who: string | undefined }>(
      '{count, plural, =0 {{hasWho, select, true {{who} has no open requests.} other {Nobody is waiting for an answer.}}} =1 {<b>One request</b> {hasWho, select, true {from {who} } other {}}is waiting for an answer.} other {<b><capital><spelled>{count}</spelled></capital> requests</b> {hasWho, select, true {from {who} } other {}}are waiting for an answer.}}',
    ),
    closed: 'Only members and the people who made a request can see it.',
    none: 'Nobody has asked for anything yet.',
    ownNone: 'You have not asked for anything yet.',
    asked: 'What was asked for',
    barred: 'Refused by a rule',
    barredWhy: 'These never got to anybody: a rule in force forbids them.',
    row: message<{ party: string; goods: string }>('{party}: {goods}'),
    by: message<{ rules: string }>('by {rules}'),
    more: 'Older ones',
    all: 'All requests',
  },

  intake: {
    newMaterial: 'Add a material to the catalogue',
    us: 'All of us',
    me: 'Me',
    material: 'Material',
    choose: 'Choose a material',
    amount: 'How much?',
    unit: 'Unit',
    name: 'What is it called?',
    wasteCode: 'Waste code, if it is waste',
    wasteCodeHint: 'Six digits of the European list of waste, such as 15 01 07 for glass packaging.',
    enter: 'Add it',
  },
  catalogue: {
    title: 'Materials',
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {Nothing is in the catalogue yet.} other {We reclaim <b><spelled>{count}</spelled> {count, plural, =1 {material} other {materials}}</b>.}}',
    ),
    empty: 'A keeper or a steward enters the first material. Then lots of it can be taken in.',
    waste: message<{ code: string }>('Waste code {code}'),
    none: 'None here',
    sum: message<{ amounts: string; lots: string }>('{amounts} in {lots}'),
    see: 'See the lots',
    free: 'No rule says anything about it.',
    next: 'More materials',
  },

  /** A request's page and its outcomes. */
  request: {
    /** The party that must answer, as the object of `from` or `by`. */
    holder: message<{ is: 'us' | 'you' | 'other'; name: string }>(
      '{is, select, us {our keepers} you {you} other {{name}}}',
    ),
    title: sentence<{ party: string; goods: string; isOpen: boolean }>(
      '{party} {isOpen, select, true {is asking} other {asked}} for <b>{goods}</b>.',
    ),
    state: {
      open: message<{ holder: string; holderIsYou: boolean }>('Waiting for an answer from {holder}'),
      offered: message<{ holder: string }>('Offered by {holder}'),
      met: message('Handed over'),
      declined: message<{ holder: string }>('Refused by {holder}'),
      withdrawn: message('Taken back'),
      lapsed: message<{ rule?: string | undefined }>(
        '{hasRule, select, true {Lapsed when “{rule}” came into force} other {Lapsed}}',
      ),
    },
    asked: message<{ who: string }>('{who} asked for it.'),
    story: 'What has become of it',
    mark: 'The request',
    lot: 'See the lot',
    withdraw: 'Take the request back',
    withdrawNote: 'Nothing happens to the lot.',
    answerOffer: 'Answer the offer',
  },
  ...materialsEvents,
};
