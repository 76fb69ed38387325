// The wording of emails and alerts: plain text with no personal details of other people.
import type { IncidentKind } from '#defence/incidents';
import { message, pair, translatable } from '#messages';
import type { NoticeKind } from './notice.ts';

export const letterWordsIn = translatable('letters', {
  of: {
    confirmation: pair<{ title: string; code: string }>(
      'Confirm your address: {code}',
      'Somebody asked for emails from {title} to be sent to this address.\n\nIf it was you, confirm it with this code: {code}',
    ),
    hearing: pair<{ title: string }>(
      'A vote that concerns you is disputed: {title}',
      'The vote on “{title}” is disputed. You are being told because you proposed it, it is about you, or the complaint names you. You can give your side before the judges decide.',
    ),
    arbiter: pair<{ title: string }>(
      'You were drawn to judge a dispute: {title}',
      'You were drawn at random to judge a dispute about the vote on “{title}”. If the judges do not reach a majority in time, the decision stands.',
    ),
    'case-opened': pair<{ title: string; at: string }>(
      'A dispute concerns you: {title}',
      'Somebody has opened a dispute about {title}, and you can give your side. Please do so soon: the judges can decide without you, and must decide by {at}.',
    ),
    'case-judge': pair<{ title: string; at: string }>(
      'You were drawn to judge a dispute: {title}',
      'You were drawn at random to judge a dispute about {title}. Read both sides and give your opinion by {at}.',
    ),
    'case-closed': pair<{ title: string }>(
      'A dispute is closed: {title}',
      'A dispute about {title} that concerns you is closed. Its page shows the outcome and what you can do next.',
    ),
    'on-paper': pair<{ title: string }>(
      'You were marked as having voted on paper: {title}',
      'Two officers at a polling station say that you voted there on “{title}”. Any ballot you cast online has been withdrawn. If it was not you, ask them to remove the entry before the polls close, or dispute the vote.',
    ),
    'council-vote': pair<{ title: string; mark: string }>(
      'Check the record of the council’s vote: {title}',
      'The council’s vote on “{title}” has been recorded. You are recorded as: {mark}. Please confirm that on its page, or say that it is wrong. The vote counts only once enough councillors have confirmed their own.',
    ),
    objection: pair<{ title: string }>(
      'Your vote is in question: {title}',
      'A member says that you are not entitled to vote on “{title}”. If two stewards agree, you will be taken off the roll for this vote. If you are entitled to vote, tell them now. After the vote you can dispute it.',
    ),
    trustee: pair<{ title: string; at: string }>(
      'Your key is needed: {title}',
      'The vote on “{title}” is closed, and you are one of its trustees. Please release your key by {at}. Without enough keys, nobody can open the ballots and the vote has no result.',
    ),
    suspension: pair<{ title: string; at: string }>(
      'Your membership is suspended: {title}',
      'Two stewards of {title} have suspended your membership. You can appeal until {at}. Your page shows the reason and how long it lasts.',
    ),
    judge: pair<{ title: string }>(
      'You were drawn to judge an appeal: {title}',
      'A member of {title} is appealing against a suspension, and you were drawn at random as one of the judges. If the judges do not decide in time, the suspension ends.',
    ),
    emergency: pair<{ title: string; at: string }>(
      'Emergency meeting: {title}',
      'An emergency meeting has been called: “{title}”. It begins on {at}. Only those who attend can vote, and their decisions take effect at once. The agenda lists what will be decided.',
    ),
    relinking: pair<{ title: string; at: string }>(
      'Somebody claims to be you: {title}',
      'A steward of {title} and a second person have recognised you on a new device or account. From {at}, it replaces your current sign-in. If that was not you, stop it on your page, or ask any steward to.',
    ),
    striking: pair<{ title: string; at: string }>(
      'Are you still there? {title}',
      'Two stewards of {title} have reported that you have died or moved away, or are on the list twice. This membership ends on {at}. If that is wrong, stop it on your page, or ask any steward to.',
    ),
    refusal: pair<{ title: string }>(
      'Your application was refused: {title}',
      'A steward of {title} has refused your application. If you appeal, another steward will decide.',
    ),
    'vote-opens': pair<{ title: string; at: string }>('Vote open: {title}', 'You can vote on “{title}” until {at}.'),
    'vote-closes': pair<{ title: string; at: string }>(
      'You have not voted yet: {title}',
      'The vote on “{title}” closes on {at}. You have not cast a ballot yet.',
    ),
    result: pair<{ title: string; at: string; result: string }>(
      'Result: {title}',
      'The vote on “{title}” has been counted: {result}.{hasAt, select, true { If something was wrong with the vote, you can dispute it until {at}.} other {}}',
    ),
    freeze: pair<{ title: string; at: string }>(
      'Your proposal is going to a vote: {title}',
      'The text of “{title}” is now final. The vote opens on {at}.',
    ),
    inadmissible: pair<{ title: string }>(
      'Your proposal was found inadmissible: {title}',
      'A steward has found “{title}” inadmissible. Its page says why. It can still go ahead if enough members support it.',
    ),
    rebase: pair<{ title: string }>(
      'Your proposal needs to be rewritten: {title}',
      '“{title}” has passed, but cannot take effect as written, because the rules in force have changed since. You can rewrite it for further discussion, or withdraw it.',
    ),
    veto: pair<{ title: string }>(
      'Your proposal was vetoed: {title}',
      'Guardians have vetoed “{title}”. There will now be a vote on whether to override the veto.',
    ),
    ruling: pair<{ title: string }>(
      'A dispute is settled: {title}',
      'A dispute about the vote on “{title}” has been settled.',
    ),
    appointment: pair<{ title: string; at: string }>(
      'You have a new role: {title, select, steward {steward} keeper {keeper} guardian {guardian} chronicler {chronicler} auditor {auditor} arbiter {arbiter} other {representative of {title}}}',
      'You have been appointed as {title, select, steward {steward} keeper {keeper} guardian {guardian} chronicler {chronicler} auditor {auditor} arbiter {arbiter} other {representative of {title}}}{hasAt, select, true {, until {at}} other {}}.',
    ),
    'term-ends': pair<{ title: string; at: string }>(
      'Your term ends soon: {title, select, steward {steward} keeper {keeper} guardian {guardian} chronicler {chronicler} auditor {auditor} arbiter {arbiter} other {representative of {title}}}',
      'Your term as {title, select, steward {steward} keeper {keeper} guardian {guardian} chronicler {chronicler} auditor {auditor} arbiter {arbiter} other {representative of {title}}} ends on {at}, unless a vote renews it.',
    ),
    sunset: pair<{ title: string; at: string }>(
      'A protocol ends soon: {title}',
      '“{title}” expires on {at}, unless a vote renews it.',
    ),
    'delegate-gone': pair<{ title: string }>(
      'Your delegate has left: {title}',
      'Your delegate is no longer a member of {title}, so your delegation has ended. For future votes, choose a new delegate or vote yourself.',
    ),
    correction: pair<{ title: string }>(
      'An amount was corrected: {title}',
      'The books were corrected for some {title} that you, or a party you represent, own or have held.',
    ),
    'offer-lapses': pair<{ title: string; at: string }>(
      'An offer to you expires soon: {title}',
      'Some {title} was offered to you, or to a party you represent. The offer expires on {at}.',
    ),
    'loan-due': pair<{ title: string; day: string }>(
      'Due back soon: {title}',
      'Please give back what you borrowed by {day}: {title}. If you need more time, ask whoever lent it to you.',
    ),
    session: pair<{ title: string; at: string }>('Meeting: {title}', 'The meeting “{title}” will be held on {at}.'),
    'session-off': pair<{ title: string; at: string }>(
      'Meeting cancelled: {title}',
      'The meeting “{title}” on {at} has been cancelled.',
    ),
    alarm: pair<{ at: string; alarm: string; what: string }>(
      'Alarm: {alarm}',
      '{what}. The alarm was raised on {at}. Open the incident to see what to do.',
    ),
    'call-for-help': pair<{ title: string; at: string }>(
      'Help needed: {title}',
      'Help is needed until {at}. See what is still needed, and offer what you can.',
    ),
    'incident-closed': pair<{ at: string; alarm: string }>(
      'All clear: {alarm}',
      'The incident was closed on {at}. You no longer need to come.',
    ),
    'gathering-moved': pair<{ title: string; at: string; place: string }>(
      'Moved: {title}',
      'The gathering now starts on {at}, at {place}. You offered to help. Please say whether you are still coming: until then, your pledge does not count.',
    ),
    'gathering-cancelled': pair<{ title: string }>(
      'Cancelled: {title}',
      'The gathering has been cancelled, so help is no longer needed.',
    ),
    'call-ended': pair<{ title: string }>(
      'Help no longer needed: {title}',
      'The call for help has ended. You no longer need to come or bring anything.',
    ),
    token: pair<{ at: string }>(
      'A new API token in your name',
      'An API token was created on {at}. Anybody who has it can act in your name. If you did not ask for it, end your tokens on My page, sign out any device there that you do not know, and tell whoever runs the service.',
    ),
  } satisfies Record<NoticeKind, unknown>,
  notes: {
    noDelegation:
      'This vote is secret, so delegations do not count. If you usually vote for somebody, tell them to vote.',
    placeCorrected: 'The place was wrong before. If you are coming, come to this one, and say so again.',
    unanswered: 'Nobody is on it. If you can come, say so there.',
    extended: 'The vote was extended, so this deadline is new.',
    councilVotes: 'The council decides this, and you are on it.',
    councilDecided: 'This was a vote of the council. Any member can ask the members to end what it decided.',
    councilVoted: 'This was a vote of the council.',
    repeatsMembers: 'The members have ended or rejected something with this title or text within the last year.',
    comesSecond:
      'Another decision on the same thing comes first. If that takes effect, this one must be rewritten and voted on again.',
    councilMeets: 'It is a meeting of the council.',
    noWinner: 'No option had enough support. It can be proposed again.',
    winnerLeft: 'Somebody who won a seat has left the community, and cannot take it.',
  },
  /** Replaces `veto` for a council's decision. */
  finalVeto: pair<{ title: string }>(
    'Your proposal was vetoed: {title}',
    'Guardians have vetoed “{title}”. The council cannot override that, but you can propose it to the members.',
  ),
  /** Replace `council-vote` for whoever recorded the vote. */
  ownRecord: {
    lapsed: pair<{ title: string }>(
      'Your record has lapsed: {title}',
      'Your record of the council’s vote on “{title}” can no longer be confirmed, so it does not count. See where the proposal stands. The vote may have to be recorded or held again.',
    ),
    disowned: pair<{ title: string }>(
      'Your record was disowned: {title}',
      'A councillor says that your record of the vote on “{title}” is wrong about them. Its page says who, and whether the record can still count.',
    ),
  },
  undecided: pair<{ title: string }>(
    'Not decided after all: {title}',
    'The council’s vote on “{title}” does not count, and the proposal is back in discussion. Its page says why.',
  ),
  /** Replaces `vote-opens` for a vote by show of hands. */
  showOfHands: pair<{ title: string; at: string }>(
    'To be decided at a meeting: {title}',
    '“{title}” will be decided by a show of hands at the meeting on {at}. There is no online vote, so come if you want a say.',
  ),
  leftOpen: message<{ incident: string }>(
    'This alarm named the wrong place before. If you come to this one, say so. Help may still be needed there too: {incident}.',
  ),
  /** Replaces `incident-closed` where an all-clear would be wrong. */
  anotherOpen: pair<{ at: string; alarm: string }>(
    'Closed, but another is open: {alarm}',
    'This incident was closed on {at}. Another one at the same place is still open.',
  ),
  /** Replaces `incident-closed` for a false alarm. */
  falseAlarm: pair<{ at: string; alarm: string }>(
    '{alarm}',
    'The incident was closed as a false alarm on {at}. You do not need to come.',
  ),
  decides: 'The meeting can decide these proposals, in votes that last only minutes. Come if you want a say:',
  movedSession: pair<{ title: string; at: string; place: string }>(
    'Meeting moved: {title}',
    'The meeting “{title}” has moved. It will be held on {at}. Place: {place}',
  ),
  /** Replaces `loan-due` once the last day has passed. */
  overdueLoan: pair<{ title: string; day: string }>(
    'Overdue: {title}',
    'What you borrowed was due back on {day}: {title}. Please give it back, or ask whoever lent it to you for more time. If it is back already, ask them to record that.',
  ),
  alarms: {
    hurt: 'Somebody is hurt',
    heat: 'Fire or heat',
    leak: 'Leak or gas',
    'break-in': 'Break-in',
    damage: 'Damage',
    other: 'Something is wrong',
    sabotage: 'Suspected sabotage',
  } satisfies Record<IncidentKind, string>,
  fromDevice: message<{ what: string; device: string; reading?: string | undefined }>(
    '{what}, reported by the device “{device}”{hasReading, select, true {: “{reading}”} other {}}',
  ),
  more: 'Details:',
  /** The next four are footers, which say why the reader got the email and how to stop getting more. */
  binding: 'We have to tell you about decisions that affect your rights. You cannot unsubscribe from these emails.',
  optional: 'You are receiving this because you gave us this address. To unsubscribe:',
  choose: 'To choose which emails you get, or to remove your address:',
  unasked: 'If you did not ask for this, you can ignore it. We will not write again.',
  /** Introduces the link that confirms an address without typing the code. */
  orOpen: 'Or open this link on a device where you are signed in:',
});
