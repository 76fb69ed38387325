// Texts for lots, offers and requests.
import { strong, type Link, type Sentence } from '#web/kit/phrase.tsx';
import { count, first, spelled } from '#web/words/en/grammar.ts';
import type { Who } from '#web/words/who.ts';

export const materials = {
  title: 'Materials',
  /** A party as the object of `by`, `to` or `for`. */
  whom: ({ is, name }: Who) => ({ us: 'all of us', you: 'you', other: name })[is],
  /** A party as the subject of a sentence. */
  who: ({ is, name }: Who) => ({ us: 'All of us', you: 'You', other: name })[is],
  quoted: (text: string) => `“${text}”`,
  /** A material's name within a sentence. */
  stuff: (name: string) => (/^\p{Lu}\p{Ll}/u.test(name) ? name.charAt(0).toLowerCase() + name.slice(1) : name),
  of: (amount: string, stuff: string) => `${amount} of ${stuff}`,
  number: (number: string) => `Lot ${number}`,
  lots: (n: number, shown: string) => `${shown} ${count(n, 'lot', 'lots')}`,
  severalLoads: 'several loads',

  stock: {
    has: { us: () => 'We have ', you: () => 'Yours, or on offer to you: ' },
    noneLeft: ['We have ', strong('none left.')] as Sentence,
    booked: 'On the books: ',
    heldOutside: (amount: string) => `Outside parties hold ${amount} of it.`,
    ownedOutside: (amount: string) => `Not included: ${amount} that outside parties own.`,
    ownedBy: (name: string) => `owned by ${name}`,
    holds: { us: () => 'All of us hold ', you: () => 'You hold ', other: (name: string) => `${name} holds ` },
    owns: { us: () => 'All of us own ', you: () => 'You own ', other: (name: string) => `${name} owns ` },
    weighed: (who: string, sum: string, lots: string, others: string | undefined): Sentence => [
      who,
      strong(sum),
      ` in ${lots}${others === undefined ? '' : `, and ${others} with no recorded weight`}.`,
    ],
    unweighed: (who: string, lots: string, stuff: string | undefined): Sentence => [
      who,
      strong(stuff === undefined ? lots : `${lots} of ${stuff}`),
      '.',
    ],
    found: (search: string) => `Showing matches for “${search}”.`,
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
    offered: (to: string) => `on offer to ${to}`,
    next: 'Older lots',
  },

  waits: {
    offer: (what: string, to: string) => `An offer to ${to}: ${what}`,
    request: (party: string, what: string) => `${party} is asking for ${what}`,
    second: (what: string) => `A second keeper has to confirm: ${what}`,
    answer: 'Answer',
    confirm: 'Look at it',
  },

  /** A lot's page: what the lot is, who owns it and where it has been. */
  lot: {
    title: (what: string, holder: string, owner: string, isCarried: boolean): Sentence =>
      holder === owner
        ? [`${what}, `, strong(`held and owned by ${holder}`)]
        : [`${what}, `, strong(`${isCarried ? 'on its way with' : 'held by'} ${holder}`), ` and owned by ${owner}`],
    from: (source: string) => `From ${source}.`,
    found: (
      method: 'weighed' | 'counted' | 'estimated',
      day: string,
      model: 'identity-preserved' | 'segregated' | 'controlled-blending' | 'mass-balance',
    ) =>
      `${{ weighed: 'Weighed', counted: 'Counted', estimated: 'Estimated' }[method]} on ${day}, and ${
        {
          'identity-preserved': 'kept as it came',
          segregated: 'kept apart from other materials',
          'controlled-blending': 'mixed with others in known proportions',
          'mass-balance': 'mixed with others',
        }[model]
      }.`,
    place: (place: string) => `Place: ${place}.`,
    leaveBy: (day: string) => `It has to leave by ${day}.`,
    overdue: (day: string) => `It should have left on ${day}.`,
    empty: (stuff: string): Sentence => [strong('Nothing is left'), ` in this lot of ${stuff}`],
    merged: (stuff: string, number: string): Sentence => [
      `This lot of ${stuff} was `,
      strong(`merged into lot ${number}`),
    ],
    began: {
      'split-off': (day: string) => `Split off from another lot on ${day}.`,
      made: (day: string) => `Made on ${day}.`,
      found: (day: string) => `Found on ${day}.`,
    },
    notYet: 'This lot was not here yet.',
    first: 'Go to when it came in',
  },

  hands: {
    title: 'In whose hands',
    untilNow: (length: string) => `${length}, until now`,
    untilThen: (length: string) => `${length}, until then`,
    just: 'from this moment on',
    short: (length: string) => `for ${length}`,
    owned: (owners: readonly (readonly [who: string, since: string | undefined])[]) =>
      `Owned by ${owners.map(([who, since], i) => (since === undefined ? (owners.length === 1 ? `${who}, from the first day` : who) : `${i === owners.length - 1 ? 'and ' : ''}since ${since} by ${who}`)).join(', ')}`,
    under: 'Under',
    since: (day: string) => `since ${day}`,
  },

  rules: {
    title: 'What is forbidden',
    none: 'Nothing.',
    free: (stuff: string) => `No rule in force says anything about ${stuff}.`,
    saysSo: (rule: Link, title: string, since: string, until?: string): Sentence => [
      rule(title),
      ` says so, since ${since}${until === undefined ? '' : ` and until ${until}`}.`,
    ],
    barrier: (title: string, until: string) => `“${title}”: until ${until} a barrier keeps it in our hands.`,
    suspended: (rule: Link, title: string): Sentence => [
      'Guardians have suspended a part of ',
      rule(title),
      ' about it.',
    ],
    vote: (title: string) => `Waiting for your vote: ${title}`,
  },

  signed: {
    takenIn: (who: string, method: 'weighed' | 'counted' | 'estimated', party?: string) =>
      `${first(who)} ${{ weighed: 'weighed it in', counted: 'counted it in', estimated: 'took it in' }[method]}${party === undefined ? '' : `, for ${party}`}.`,
    began: (how: 'split-off' | 'made' | 'found', who: string, party?: string) =>
      `${first(who)} ${{ 'split-off': 'split it off', made: 'recorded it as made', found: 'found it' }[how]}${party === undefined ? '' : `, for ${party}`}.`,
    handedOver: (from: string, to: string, party?: string) =>
      `${first(from)} handed it to ${to}${party === undefined ? '' : `, for ${party}`}.`,
    tookOver: (to: string, party?: string) =>
      `${first(to)} took it over${party === undefined ? '' : `, for ${party}`}.`,
    confirmed: (who: string) => `${first(who)} confirmed it.`,
    owned: (who: string) => `Ownership passed to ${who}.`,
    entrusted: (who: string) => `${first(who)} left or was suspended. We took it into safekeeping.`,
    returned: (who: string) => `${first(who)} is back, and has it again.`,
    givenUp: (who: string) => `${first(who)} gave it up. Ownership passed to all of us.`,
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
    passed: (who: string, isStill: boolean) => `It went to ${who}${isStill ? ', and is still there' : ''}.`,
    merged: (number: string) => `It was merged into lot ${number}.`,
    amount: (amount: string) => `It now contains ${amount}.`,
    place: (place: string) => `Its place now: ${place}.`,
    binds: (title: string) => `“${title}” came into force.`,
    binding: (title: string) => `“${title}” no longer applies to it.`,
  },

  /** For somebody who scans a label but may not see the lot's details. */
  told: {
    title: (owner: string | undefined, community: string): Sentence => [
      'This belongs to ',
      strong(owner ?? `a member of ${community}`),
      '.',
    ],
    holder: (holder: string | undefined, community: string) =>
      holder === undefined || holder === community
        ? `${community} looks after it. If something is wrong with it, tell any of our members.`
        : `${holder} looks after it. If something is wrong with it, tell them, or any member of ${community}.`,
  },

  /** An offer that waits for the reader's answer. */
  answer: {
    title: ({ is, name }: Who) =>
      ({ us: 'It is offered to all of us', you: 'It is offered to you', other: `It is offered to ${name}` })[is],
    terms: (from: string, isGiven: boolean, owner: string) =>
      isGiven
        ? `${from} gives it away, to hold and to own.`
        : `${from} hands it over to hold. It still belongs to ${owner}.`,
    until: (when: string) => `The offer stands until ${when}.`,
    second: (role: string) =>
      `Nobody passes this on alone: another ${role} has to confirm it on this page before it can be accepted.`,
    place: 'Where will it be kept?',
    placeHint: (place: string) => `Until now: ${place}`,
    accept: 'Accept',
    decline: 'Decline',
  },

  confirm: {
    title: 'Can you confirm this?',
    text: (from: string, to: string) =>
      `${from} wants to hand it to ${to}. Nobody passes this on alone, so somebody else has to look at it first.`,
    act: 'Confirm',
  },

  offered: {
    title: 'On offer',
    text: (from: string, to: string, since: string) => `${from} offered it to ${to} on ${since}.`,
    confirmed: (who: string) => `Confirmed by ${who}.`,
    withdraw: 'Take the offer back',
  },

  offer: {
    title: 'Hand it over',
    as: ({ is, name }: Who) =>
      ({
        us: 'All of us hold it, and you are a keeper.',
        you: 'You hold it.',
        other: `You act for ${name}, which holds it.`,
      })[is],
    inTrust: (who: string) =>
      `It is being kept for ${who}, whose membership is suspended. Nobody can hand it over until that is decided.`,
    to: 'To whom?',
    choose: 'Choose',
    ours: 'Ours',
    store: 'All of us',
    newFacility: 'A new facility…',
    newParty: 'A new outside party…',
    newName: 'Its name (public)',
    carriers: 'Carriers',
    outside: 'From outside',
    members: 'Members',
    closed: (title: string) => `“${title}” forbids it`,
    name: 'Name of a member',
    nameHint: 'There are too many to list. Search, then choose above.',
    find: 'Search',
    passes: 'What do they get?',
    custody: (owner: string) => `They hold it. It still belongs to ${owner}`,
    ownership: 'They hold it and own it',
    purpose: 'What is it for?',
    custodyOnly: 'Its owner stays the same. Only the owner can sell it or give it away.',
    noPurpose: 'Nothing in particular',
    expires: 'How long do they have to answer?',
    never: 'As long as they like',
    until: (when: string) => `Until ${when}`,
    act: 'Offer it',
    note: 'It stays where it is until they accept.',
  },

  requested: {
    title: (party: string) => `${party} is asking for it`,
    answer: 'Your answer',
    others: 'Who is asking for it',
    taken: 'It is offered to somebody else at the moment.',
    since: (day: string) => `since ${day}`,
    offer: (party: string) => `Offer it to ${party}`,
    decline: 'Refuse',
  },

  ask: {
    title: 'Ask for it',
    as: 'In whose name?',
    asParty: (name: string) => `You are asking on behalf of ${name}.`,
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
      allocation: 'There is not that much left to share out',
      'barrier-response': 'It is closed for now',
      reporting: 'A report is missing',
    },
    barrier: 'A barrier keeps it here',
    rule: (title: string) => `The rule: ${title}`,
    decided: (day: string) => `Decided by vote on ${day}.`,
    vote: 'See the vote',
    check: 'Check the count',
    now: 'What you can do now',
    can: {
      untouchable: [
        'Offer it to a member or to one of our own places.',
        'If you think the rule is wrong, propose an exception. All of us vote on it.',
      ],
      'certified-keeper': ['Ask somebody with that role to accept it.'],
      'two-person': ['Ask somebody with that role to open this page and confirm the offer.'],
      dwell: ['Hand over what has been there for too long. Then more can be accepted.'],
      allocation: ['Wait until more comes in, or offer a smaller lot.'],
      'barrier-response': ['Ask again when that time is over.'],
      reporting: ['File the report. Then more can be accepted.'],
    },
    outside: ['Talk to a member. Any member can propose an exception, and all of us vote on it.'],
    seen: 'Members can see that you asked.',
    wait: 'Wait until the barrier is over, or propose to lift it.',
  },

  requests: {
    title: 'Requests',
    waiting: (n: number): Sentence => [
      strong(`${first(spelled(n))} ${count(n, 'request', 'requests')}`),
      ` ${count(n, 'is waiting', 'are waiting')} for your answer.`,
    ],
    open: (n: number, who: string | undefined): Sentence =>
      n === 0
        ? [who === undefined ? 'Nobody is waiting for an answer.' : `${who} has no open requests.`]
        : [
            strong(`${first(spelled(n))} ${count(n, 'request', 'requests')}`),
            ` ${who === undefined ? '' : `from ${who} `}${count(n, 'is waiting', 'are waiting')} for an answer.`,
          ],
    closed: 'Only members and the people who made a request can see it.',
    none: 'Nobody has asked for anything yet.',
    ownNone: 'You have not asked for anything yet.',
    asked: 'What was asked for',
    barred: 'Refused by a rule',
    barredWhy: 'These never got to anybody: a rule in force forbids them.',
    row: (party: string, what: string) => `${party}: ${what}`,
    by: (rules: string) => `by ${rules}`,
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
    heading: (n: number): Sentence =>
      n === 0
        ? ['Nothing is in the catalogue yet.']
        : ['We reclaim ', strong(`${spelled(n)} ${count(n, 'material', 'materials')}`), '.'],
    empty: 'A keeper or a steward enters the first material. Then lots of it can be taken in.',
    waste: (code: string) => `Waste code ${code}`,
    none: 'None here',
    sum: (amounts: string, lots: string) => `${amounts} in ${lots}`,
    see: 'See the lots',
    free: 'No rule says anything about it.',
    next: 'More materials',
  },

  /** A request's page and its outcomes. */
  request: {
    /** The party that must answer, as the object of `from` or `by`. */
    holder: ({ is, name }: Who) => ({ us: 'our keepers', you: 'you', other: name })[is],
    title: (party: string, what: string, isOpen: boolean): Sentence => [
      `${party} ${isOpen ? 'is asking' : 'asked'} for `,
      strong(what),
      '.',
    ],
    state: {
      open: (holder: string) => `Waiting for an answer from ${holder}`,
      offered: (holder: string) => `Offered by ${holder}`,
      met: () => 'Handed over',
      declined: (holder: string) => `Refused by ${holder}`,
      withdrawn: () => 'Taken back',
      lapsed: (_: string, rule?: string) => (rule === undefined ? 'Lapsed' : `Lapsed when “${rule}” came into force`),
    },
    asked: (who: string) => `${who} asked for it.`,
    story: 'What has become of it',
    mark: 'The request',
    lot: 'See the lot',
    withdraw: 'Take the request back',
    withdrawNote: 'Nothing happens to the lot.',
    answerOffer: 'Answer the offer',
  },
};
