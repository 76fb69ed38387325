// Texts for sessions: the list, a session's agenda and minutes, and calling one.
import { message, pair } from '#messages';
import { sessionsEvents } from './event.texts.ts';
import type { Rhythm } from '#governance/sessions/series.ts';

export const sessions = {
  ...sessionsEvents,
  title: 'Meetings',
  back: 'All meetings',
  headline: {
    running: ['A meeting', 'is under way.'],
    next: pair<{ when: string }>('The next meeting is', '{when}.'),
    none: ['No meeting', 'is scheduled.'],
  },
  ahead: 'Coming up',
  over: 'Past meetings',
  older: 'Show older ones',
  /** `names` lists the stewards. It is empty unless the reader is a member. */
  callers: message<{ names: string }>(
    '{hasNames, select, true {{names} can call one.} other {Stewards call meetings.}}',
  ),
  call: 'Call a meeting',
  kind: { ordinary: 'Meeting', emergency: 'Emergency meeting' },
  calledBy: message<{ name: string; day: string }>('Called by {name}, {day}'),
  state: {
    waits: 'It is due to begin, but nobody has opened it yet.',
    open: message<{ since: string }>('Under way since {since}'),
    closed: message<{ when: string | undefined }>('{hasWhen, select, true {It ended {when}} other {It is over}}'),
    'called-off': 'Called off',
    'never-opened': 'It was called, but never opened',
  },
  there: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {Nobody has checked in.} =1 {{formatted} person has checked in.} other {{formatted} people have checked in.}}',
  ),
  wereThere: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {Nobody is recorded as present.} =1 {{formatted} person was there.} other {{formatted} people were there.}}',
  ),

  calendar: 'Add it to your calendar',
  agenda: 'Agenda',
  toAgenda: 'See the agenda',
  seeAgenda: 'Back to the meeting',
  empty: 'Nothing is on the agenda yet.',
  unseen: 'A proposal that is not public',
  unseenMeeting: 'A meeting that is not public',
  changed: 'Its text has changed since the meeting was called, so this meeting cannot decide it.',
  print: 'Print',
  readers: {
    anybody: 'Anybody can read this meeting’s agenda and minutes.',
    members: 'Only members can read this meeting. It, or its series, was called while decisions were private.',
  },
  source: message<{ address: string; entry: string }>('{address}, as of entry {entry} in the record'),
  key: message<{ key: string }>('Key: {key}'),

  checkIn: {
    title: 'Are you at the meeting?',
    hint: 'Check in, so that the minutes count you.',
    emergency: 'Check in, because only members who are present can vote.',
    ticked:
      'A steward has ticked you off. Check in yourself too, because two members must do so before minutes can be approved.',
    act: 'I am here',
  },
  apology: {
    send: 'I cannot come',
    withdraw: 'I can come after all',
    list: message<{ count: number; names: string }>(
      '{hasNames, select, true {Apologies: {names}.} other {{count, plural, =1 {One member} other {{count} members}} cannot come.}}',
    ),
  },
  checkedIn: 'You are checked in.',
  checkOut: 'I am leaving',
  open: { act: 'Open the meeting', hint: 'This checks you in. You can then note what the meeting agrees.' },
  close: {
    act: 'Close the meeting',
    undecided: message<{ title: string }>(
      '“{title}” has not been decided. If you close the meeting now, it stays undecided.',
    ),
    unnoted: message<{ item: string }>('No outcome has been noted for “{item}”.'),
    nobody: 'Nobody is recorded as present.',
    notYou: 'You have not checked in, so the minutes will not list you as present.',
    form: {
      title: 'Close the meeting?',
      fields: {},
      consequence:
        'No more votes can be held then. You can correct the minutes until a later meeting approves them, and each change is marked.',
      submit: 'Yes, close the meeting',
    },
  },
  note: {
    decidesNothing: 'This goes in the minutes. It does not decide the proposal.',
    write: 'Note the outcome',
    change: 'Change it',
    label: 'What was the outcome?',
    save: 'Save',
  },
  vote: 'Put it to the vote',
  voteHint: 'Only those who have checked in by then can vote.',
  tooFew: message<{ needed: string }>('Too few have checked in. The vote opens only with at least {needed}.'),
  unratified: 'An emergency decision is temporary unless an ordinary vote ratifies it.',
  ratify: 'Propose ratifying it',
  rejected: 'It did not pass at this meeting. It can still go to an ordinary vote.',
  callOff: {
    act: 'Call it off',
    reason: 'Why?',
    hint: 'Everybody who was notified of the meeting will be told.',
    repeats: 'The following meeting still takes place.',
    news: message<{ when: string }>('Called off: {when}'),
  },
  revise: 'Change the agenda',
  item: {
    label: 'Is there something you want to talk about?',
    add: 'Put it on the agenda',
    by: message<{ name: string }>('Added by {name}'),
    withdraw: 'Take it back',
    retitled: message<{ title: string }>('It is now called “{title}”.'),
    notReached: 'Not reached last time',
  },
  series: {
    every: message<{ rhythm: Rhythm; weekday: string; week: number }>(
      '{rhythm, select, weekly {Every {weekday}} fortnightly {Every other {weekday}} other {The {week, plural, =1 {first} =2 {second} =3 {third} =4 {fourth} other {last}} {weekday} of each month}}',
    ),
    next: message<{ when: string }>('The following meeting: {when}'),
    stop: {
      title: 'Stop repeating?',
      fields: {},
      consequence: 'This meeting still takes place, but none follows it. To begin again, call a new one.',
      submit: 'Stop repeating',
    },
    part: 'One of a series',
    stopped: 'It no longer repeats',
    abandoned: 'It has stopped repeating, because nobody came three times in a row.',
  },
  move: {
    one: 'Only this one',
    all: 'This one and all that follow',
    done: message<{ name: string; day: string }>('{name} changed the time or place on {day}.'),
    news: message<{ when: string; place: string }>('Moved to {when} · {place}'),
    form: {
      title: 'Change time or place',
      fields: {
        beginsAt: { label: 'When does it begin?' },
        place: { label: 'Where?' },
        following: { label: 'Which meetings?' },
      },
      consequence: 'The agenda stays. Members see the change on Today, and in calendars that they subscribe to.',
      submit: 'Save the change',
    },
  },

  calling: {
    headline: { ordinary: ['Call', 'a meeting'], emergency: ['Call', 'an emergency meeting'] },
    toEmergency: 'Is it urgent? Call an emergency meeting',
    toOrdinary: 'Call an ordinary meeting instead',
    notYours: {
      ordinary: 'Stewards call meetings.',
      emergency: message<{ roles: string; article: string }>(
        '{hasRoles, select, true {Only {article} {roles} can call an emergency meeting.} other {The charter does not provide for emergency meetings.}}',
      ),
    },
    title: 'What is it called?',
    when: 'When does it begin?',
    whenHint: message<{ place: string }>('{place} time.'),
    soonest: message<{ place: string; notice: string }>(
      '{place} time. If you leave this empty, it begins as early as the charter allows: {notice} from now.',
    ),
    repeats: 'Does it repeat?',
    once: 'No',
    rhythms: { weekly: 'Every week', fortnightly: 'Every other week', monthly: 'Every month, on that weekday' },
    place: 'Where?',
    ends: 'When does it end at the latest? (optional)',
    endsHint:
      'It closes automatically at that time, so leave time to spare. If you leave this empty, it closes after 12 hours.',
    placeHint: 'A room, or a link to an online meeting.',
    reasons: 'Why can it not wait? (optional)',
    proposals: 'Which proposals are on the agenda?',
    proposalsHint: 'The agenda links to each one and shows its status.',
    handsHint: 'If the meeting is more than three days away, you can then have it decide them by a show of hands.',
    urgent: 'What is to be decided?',
    urgentHint: 'An emergency meeting can only decide on barriers, calls for help and protocols with an end date.',
    noneUrgent:
      'An emergency meeting can decide only a barrier, a call for help or a protocol with an end date. One has to be proposed and admitted first.',
    items: 'What else is there to talk about?',
    itemsHint: 'One item on each line.',
    listed: {
      legend: 'Items on the agenda',
      hint: 'Change a number to move an item, or delete its words to take it off. Its note and agreements stay with it.',
      place: message<{ item: string }>('Place of “{item}”'),
      words: message<{ number: number }>('Item {number}'),
    },
    closesPoll: 'Calling the meeting closes the poll.',
    rules: 'What the charter says',
    ordinary:
      'You can call it for any time within a year, even for right now. Members see it on Today as soon as you call it. Any member can add to the agenda.',
    emergency: {
      notice: message<{ time: string; isAtOnce: boolean }>(
        '{isAtOnce, select, true {The meeting can begin at once.} other {Members need {time} of notice.}}',
      ),
      voters: message<{ share: string; time: string }>(
        'Only members who are present can vote, and at least {share} of all members must attend. Each vote takes {time}.',
      ),
      effect: message<{ time: string }>(
        'What passes takes effect at once, and ends after {time} unless an ordinary vote ratifies it.',
      ),
      fixed: 'The agenda cannot be changed once you have called it.',
      every: message<{ time: string }>('Emergency meetings must be at least {time} apart.'),
    },
    until: message<{ when: string }>('After the last one, the next can begin {when} at the earliest.'),
    another: 'Another emergency meeting is planned or under way. You can call a new one once it is over.',
    act: { ordinary: 'Call the meeting', emergency: 'Call the emergency meeting' },
    revising: ['Change', 'the agenda'],
    fixed: 'Only stewards can change the agenda, and only until the meeting closes.',
    save: 'Save the agenda',
  },

  urgent: {
    title: 'Is it urgent?',
    means: message<{ time: string }>(
      'An emergency meeting can decide it. Only those who come can vote, and their decision lasts at most {time} unless an ordinary vote ratifies it.',
    ),
    admitFirst: 'A steward must admit it first.',
    admitForIt: 'Urgent: admit it for an emergency meeting',
    voteInstead: 'Hold an ordinary vote instead',
    voteCosts: 'This takes it off the emergency meeting, and cannot be undone.',
    call: 'Call an emergency meeting',
    called: 'An emergency meeting will decide',
    atStake: 'An emergency meeting is called for this text',
    changeCosts: 'If you change the text or its files, that meeting can no longer decide it.',
    changed: 'The emergency meeting cannot decide this',
    changedSince:
      'The text or its files changed after the call. It now takes an ordinary vote, or a new emergency meeting.',
  },

  minutes: {
    title: 'Minutes',
    read: 'Read the minutes',
    none: 'There are no minutes: nobody has opened this meeting.',
    chair: 'Chair',
    writer: 'Minutes taken by',
  },
  attendance: {
    title: 'Tick off who is here',
    why: 'Not everybody has to check in on a phone.',
    legend: 'Who is here?',
    hint: 'The minutes list everybody you tick. If somebody leaves early, keep their tick.',
    emergencyHint:
      'Tick only people who are here and have a phone to vote on. Everybody you tick counts towards the quorum.',
    checkedIn: message<{ names: string }>('Checked in already: {names}.'),
    save: 'Save the list',
    notYours:
      'Stewards and whoever takes the minutes keep this list, from the start of the meeting until its minutes are approved.',
  },
  hands: {
    offer: 'Decide it at a meeting',
    canDecide: message<{ session: string; when: string }>(
      'Instead of an online vote, a show of hands can decide it at “{session}”, {when}.',
    ),
    needsSession: message<{ when: string }>(
      'Instead of an online vote, a show of hands can decide it at a meeting that begins after {when}.',
    ),
    toAgenda: 'Put it on the agenda',
    notCalled: 'For discussion only, unless a steward calls a show of hands at least three days ahead.',
    tooLate: 'For discussion only. It is too late to call a show of hands for this meeting.',
    title: 'A show of hands will decide',
    noBallots: 'There is no online vote, so come if you want a say.',
    quorum: message<{ needed: string; roll: string }>('At least {needed} of the {roll} members must vote yes or no.'),
    tellers: message<{ names: string }>('Tellers: {names}.'),
    noTellers: 'It needs two tellers to count the hands.',
    proposed: message<{ steward: string; names: string }>(
      '{steward} has named {names}, and a second steward must agree.',
    ),
    waitsFor: message<{ names: string }>('{names} can do this.'),
    tooFew: 'Too few members are free to do this, so it will need an online vote after the meeting.',
    agree: 'Agree to the tellers',
    rename: 'Change the tellers',
    notOpen: 'They can enter their counts once the meeting is open.',
    awaited: message<{ names: string }>('Waiting for the count from {names}.'),
    differ: 'The tellers’ figures or lists of people differ. Count again, and enter the new count.',
    means: message<{ verdict: string; yes: number; no: number; abstain: number }>(
      '{verdict}: {yes} for, {no} against, {abstain, plural, =1 {1 abstention} other {{abstain} abstentions}}.',
    ),
    countAgain: 'Enter a new count',
    nameTask: message<{ title: string }>('“{title}” needs two tellers'),
    countTask: message<{ title: string }>('Count the hands on “{title}”'),
    call: {
      title: 'Decide it by a show of hands',
      fields: { session: { label: 'At which meeting?' } },
      consequence:
        'This fixes the text and who may vote. There will be no online vote. Two tellers must sign in to count, and usually two other stewards to name them. If no hands are counted, the proposal goes back to discussion.',
      submit: 'Call the show of hands',
    },
    name: {
      title: 'Name the tellers',
      fields: {
        tellers: {
          label: 'Who will count the hands?',
          hint: 'Choose two members who will be there. You cannot name yourself, an arbiter, the proposer or anybody the proposal is about.',
        },
      },
      consequence: 'A second steward must agree, unless all the other stewards are tellers. Tellers can vote too.',
      submit: 'Name these two',
    },
    count: {
      title: 'Enter the count',
      fields: {
        present: {
          label: 'Who is in the room?',
          hint: 'Untick anybody who is not. If somebody is missing here, ask a steward to mark them as present.',
        },
        yes: { label: 'Hands for' },
        no: { label: 'Hands against' },
        abstain: { label: 'Abstentions', hint: 'Enter 0 if there are none.' },
      },
      consequence:
        'Count by yourself. The result is final once the other teller enters the same people and figures, unless it is disputed.',
      submit: 'Save my count',
    },
  },
  earlyClose: {
    missing: message<{ count: number; formatted: string }>(
      '{formatted} {count, plural, =1 {person has} other {people have}} not voted yet. Once everybody has, a steward can close the vote early.',
    ),
    missingOwn: message<{ count: number; formatted: string }>(
      '{formatted} {count, plural, =1 {person has} other {people have}} not cast a ballot of their own yet. A steward can close the vote early only once everybody has, even those with a delegate.',
    ),
    quiet: message<{ time: string; isOpen: boolean }>(
      '{isOpen, select, true {Unless all agree, the} other {The}} ballots must first stay unchanged for {time}.',
    ),
    from: message<{ when: string }>(
      'Everybody has voted. If no ballot changes, a steward can close the vote from {when}.',
    ),
    bySteward: 'Everybody has voted. A steward can close the vote now.',
    complete: 'Everybody has voted',
    noneLeft: 'No more ballots are expected from the council',
    task: message<{ title: string }>('Everybody has voted on “{title}”'),
    form: {
      title: 'Close the vote',
      fields: {},
      consequence: 'You do not have to wait for the deadline. Once you close the vote, nobody can change their ballot.',
      submit: 'Close the vote now',
    },
  },
  marks: { called: 'Called', opened: 'Opened', closed: 'Closed' },
};
