// Texts for lots, offers and requests.
import { message, sentence, type Link } from '#messages';
import { refused } from '../enforcement/texts.ts';
import { materialsEvents } from './event.texts.ts';
import { mayITake } from './may-i-take.texts.ts';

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
  /** For things that are counted. People type a material's name, so it cannot be put into the plural. */
  times: message<{ count: string; material: string }>('{count} × {material}'),
  number: message<{ number: string }>('Lot {number}'),
  lots: message<{ count: number; formatted: string }>('{formatted} {count, plural, =1 {lot} other {lots}}'),
  severalLoads: 'several loads',
  mayITake,

  stock: {
    inStock: sentence<{ sum: string }>('We have <b>{sum}</b> in stock.'),
    has: { you: 'Yours, or on offer to you: ' },
    noneLeft: sentence('We have <b>none left.</b>'),
    heldOutside: sentence<{ amount: string }>('Held by outsiders: <b>{amount}</b>'),
    ownedBy: message<{ name: string }>('owned by {name}'),
    heldAndOwnedBy: message<{ name: string }>('Held and owned by {name}'),
    holds: {
      us: message('The community holds '),
      you: message('You hold '),
      other: message<{ name: string }>('{name} holds '),
    },
    owns: {
      us: message('The community owns '),
      you: message('You own '),
      other: message<{ name: string }>('{name} owns '),
    },
    total: sentence<{ who: string; sum: string }>('{who}<b>{sum}</b>.'),
    found: message<{ search: string }>('Showing matches for “{search}”.'),
    none: 'Nothing matches.',
    all: 'Show everything',
    empty: 'Nothing is in stock yet.',
    emptyWhy: 'Once a keeper takes in the first load, this page shows what we have and who holds it.',
    ownEmpty: 'You are not holding anything, and nothing is on its way to you.',
    ownEmptyWhy: 'Ask for a material and an amount, and a keeper will look for a lot that fits.',
    closed: 'Only members can see what we have and where it is.',
    closedWhy: 'Anybody can see which materials we reclaim.',
    catalogue: 'All materials',
    takeIn: 'Take in a load',
    search: 'Find a lot',
    searchHint: 'Lot, material or place',
    material: 'Material',
    holder: 'Held by',
    owner: 'Owned by',
    any: 'Any',
    anybody: 'Anybody',
    find: 'Find',
    filter: 'Filter by material, holder or owner',
    apply: 'Filter',
    sums: 'By material',
    list: 'Lots and who holds them',
    offered: message<{ receiver: string }>('on offer to {receiver}'),
    from: message<{ source: string }>('source: {source}'),
    next: 'Older lots',
  },

  waits: {
    offer: message<{ goods: string; receiver: string }>('An offer to {receiver}: {goods}'),
    request: message<{ party: string; goods: string }>('{party} is asking for {goods}'),
    second: message<{ goods: string }>('A second keeper has to confirm: {goods}'),
    answer: 'Answer',
    confirm: 'Review',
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
    from: message<{ source: string }>('Source: {source}'),
    measured: message<{ method: 'weighed' | 'counted' | 'estimated'; day: string }>(
      '{method, select, weighed {Weighed} counted {Counted} other {Estimated}}: {day}',
    ),
    /** How it is kept, unless that is the usual way: apart from other materials. */
    kept: {
      'identity-preserved': 'Kept unmixed',
      'controlled-blending': 'Mixed with others in known proportions',
      'mass-balance': 'Mixed with others',
    },
    place: message<{ place: string }>('Place: {place}'),
    leaveBy: message<{ day: string }>('It has to leave by {day}.'),
    overdue: message<{ day: string }>('It should have left on {day}.'),
    empty: sentence<{ material: string }>('<b>Nothing is left</b> in this lot of {material}'),
    struckOut: sentence<{ material: string }>('This lot of {material} was <b>struck out</b>'),
    merged: sentence<{ material: string; number: string }>(
      'This lot of {material} was <b>merged into lot {number}</b>',
    ),
    began: {
      'split-off': message<{ day: string }>('Split off from another lot: {day}'),
      made: message<{ day: string }>('Made: {day}'),
      found: message<{ day: string }>('Entered as existing stock: {day}'),
    },
    notYet: 'This lot had not arrived yet.',
    first: 'Go to its arrival',
  },

  hands: {
    title: 'Who has held it',
    untilNow: message<{ length: string }>('{length} so far'),
    untilThen: message<{ length: string }>('{length} by then'),
    just: 'since just now',
    until: message<{ day: string }>('until {day}'),
    short: message<{ length: string }>('for {length}'),
    owned: {
      always: message<{ owner: string; ownerIsYou: boolean }>('Owned by {owner} from the start'),
      first: message<{ owner: string; ownerIsYou: boolean }>('Owned by {owner}'),
      next: message<{ earlier: string; owner: string; ownerIsYou: boolean; since: string; isLast: boolean }>(
        '{earlier}, {isLast, select, true {and } other {}}since {since} by {owner}',
      ),
    },
    from: message<{ began: string }>('From {began}.'),
    fromLate: message<{ began: string; day: string }>('From {began}, entered on {day}.'),
    disputed: 'This is the disputed handover.',
    rule: message<{ rule: string; day: string }>('{rule} (in force from {day})'),
    endedRule: message<{ rule: string; day: string; end: string }>('{rule} (in force from {day} until {end})'),
    replacedRule: message<{ rule: string; day: string; end: string }>(
      '{rule} (in force from {day}, and replaced by a new version on {end})',
    ),
    inForce: message<{ rules: string }>('Rules during this time: {rules}.'),
    alsoInForce: message<{ rules: string }>('Other rules during this time: {rules}.'),
    emptied: {
      used: message<{ day: string }>('The last of it was used on {day}.'),
      disposed: message<{ day: string }>('The last of it was disposed of on {day}.'),
      lost: message<{ day: string }>('The last of it was lost on {day}.'),
      taken: message<{ day: string }>('The last of it was taken without permission on {day}.'),
      counted: message<{ day: string }>('A count on {day} found nothing left.'),
    },
    wentInto: message<{ day: string; number: string }>('The last of it went into lot {number} on {day}.'),
    noRule: 'No rule covered the material then.',
    findings: {
      allowed: message<{ rules: string }>('This was allowed under {rules}.'),
      breach: message<{ rules: string }>('This went against {rules}.'),
      'before-the-rule': message<{ rules: string }>('This came before {rules}, so it is no breach.'),
      'not-judged': message<{ rules: string }>('This was never checked against {rules}, because it was entered later.'),
    },
  },

  rules: {
    title: 'Restrictions',
    saysSo: sentence<{ link: Link; title: string; since: string }>(
      '<link>{title}</link> has been in force since {since}.',
    ),
    barrier: message<{ title: string; until: string }>('The barrier “{title}” keeps it here until {until}.'),
    suspended: sentence<{ link: Link; title: string }>(
      'Guardians have suspended a clause of <link>{title}</link> that covers it.',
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
        '<capital>{who}</capital> entered it as stock that was already here{hasParty, select, true {, for {party}} other {}}.',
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
    entrusted: message<{ who: string }>(
      '<capital>{who}</capital> left or was suspended, so it is now booked in our care.',
    ),
    returned: message<{ who: string }>('<capital>{who}</capital> is back, and has it again.'),
    givenUp: message<{ who: string }>('<capital>{who}</capital> gave it up. Ownership passed to all of us.'),
    cancelled: message<{ buyer: string }>('The sale to {buyer} was cancelled. The lot never left.'),
    cameIn: 'Came in',
  },

  label: {
    title: 'Label',
    code: 'QR code that opens this page',
    print: 'Print the label',
  },

  changed: {
    title: 'What has changed since',
    nothing: 'Nothing. It is still where it was.',
    passed: message<{ who: string; isStill: boolean; isYou: boolean }>(
      'It went to {who}{isStill, select, true {, and is still there} other {}}.',
    ),
    merged: message<{ number: string }>('It was merged into lot {number}.'),
    amount: message<{ amount: string }>('It now contains {amount}.'),
    place: message<{ place: string }>('Its place is now {place}.'),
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
      '{isGiven, select, true {It comes from {giver}, and ownership passes with it.} other {It comes from {giver}, and still belongs to {owner}.}}',
    ),
    until: message<{ when: string }>('The offer stands until {when}.'),
    second: message<{ role: string }>('Another {role} has to confirm the offer before it can be accepted.'),
    place: 'Where will it be kept?',
    placeHint: message<{ place: string }>('Currently: {place}'),
    accept: 'Accept',
    decline: 'Decline',
  },

  confirm: {
    title: 'Can you confirm this?',
    text: message<{ giver: string; receiver: string }>(
      '{giver} wants to hand it to {receiver}. A second person has to check the handover first.',
    ),
    act: 'Confirm',
  },

  offered: {
    title: 'On offer',
    text: message<{ giver: string; receiver: string; since: string }>('{giver} offered it to {receiver} on {since}.'),
    confirmed: message<{ who: string }>('Confirmed by {who}.'),
    withdraw: 'Withdraw the offer',
  },

  offer: {
    title: 'Hand it over',
    as: message<{ is: 'us' | 'you' | 'other'; name: string }>(
      '{is, select, us {The community holds it, and you act as its keeper.} you {You hold it.} other {You act for {name}, which holds it.}}',
    ),
    inTrust: message<{ who: string }>(
      'It is being kept for {who}, whose membership is suspended. Nobody can hand it over until that is decided.',
    ),
    to: 'To whom?',
    choose: 'Choose',
    ours: 'Our community',
    store: 'All of us',
    newParty: 'A new outside party…',
    newName: 'Name',
    carriers: 'Carriers',
    outside: 'Outside parties',
    members: 'Members',
    closed: message<{ title: string }>('“{title}” forbids it'),
    name: 'Name of a member',
    nameHint: 'There are too many to list. Search first, then choose below.',
    find: 'Search',
    passes: 'Will they own it?',
    custody: message<{ owner: string; ownerIsYou: boolean }>('No, they only hold it. It still belongs to {owner}'),
    ownership: 'Yes, they hold it and own it',
    purpose: 'What is it for?',
    custodyOnly: 'Its owner stays the same. Only the owner can sell it or give it away.',
    noPurpose: 'Nothing in particular',
    expires: 'How long do they have to answer?',
    never: 'No deadline',
    until: message<{ when: string }>('Until {when}'),
    act: 'Offer it',
    note: 'It stays where it is until they accept.',
  },

  requested: {
    title: message<{ party: string }>('{party} is asking for it'),
    answer: 'Your answer',
    others: 'Who is asking for it',
    taken: 'It is offered to somebody else at the moment.',
    notOnHand: message<{ isEmpty: boolean }>(
      '{isEmpty, select, true {Nothing is left of this lot.} other {This lot cannot be offered at the moment.}}',
    ),
    since: message<{ day: string }>('since {day}'),
    offer: message<{ party: string }>('Offer it to {party}'),
    decline: 'Decline',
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

  refused,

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
    asked: 'Requests',
    attempts: 'Siphon attempts',
    /** The same list, for the party that asked. */
    barred: 'Refused automatically',
    barredWhy: 'A protocol or a barrier refused these requests automatically.',
    row: message<{ party: string; goods: string }>('{party}: {goods}'),
    by: message<{ rules: string }>('Refused under {rules}'),
    more: 'Older requests',
  },

  intake: {
    newMaterial: 'Add a material',
    us: 'All of us',
    me: 'Me',
    material: 'Material',
    choose: 'Choose a material',
    amount: 'How much?',
    unit: 'Unit',
    name: 'What is it called?',
    wasteCode: 'Waste code, if it is waste',
    wasteCodeHint: 'Six digits from the European List of Waste, such as 15 01 07 for glass packaging.',
    enter: 'Add it',
  },
  catalogue: {
    title: 'Materials',
    heading: sentence<{ count: number }>(
      '{count, plural, =0 {Nothing is in the catalogue yet.} other {We reclaim <b><spelled>{count}</spelled> {count, plural, =1 {material} other {materials}}</b>.}}',
    ),
    empty: 'A keeper or a steward adds the first material. After that, loads can be taken in.',
    waste: message<{ code: string }>('Waste code {code}'),
    none: 'None in stock',
    sum: message<{ amounts: string; lots: string }>('{amounts} in {lots}'),
    see: 'See the lots',
    free: 'No protocol restricts it',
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
      declined: message<{ holder: string }>('Declined by {holder}'),
      withdrawn: message('Withdrawn'),
      lapsed: message<{ rule?: string | undefined }>(
        '{hasRule, select, true {Expired when “{rule}” came into force} other {Expired}}',
      ),
    },
    unanswerable: message<{ holder: string }>('{holder} has the lot now, and has no account to answer with'),
    asked: message<{ who: string }>('{who} asked for it.'),
    story: 'History',
    mark: 'The request',
    lot: 'See the lot',
    withdraw: 'Withdraw the request',
    answerOffer: 'Answer the offer',
  },
  ...materialsEvents,
};
