// Texts for case files and for checking them.
import { message } from '#messages';

export const caseFiles = {
  link: {
    title: 'Take it to a mediator',
    purpose: 'A case file tells what happened, and is signed by the community. Anybody can read, print and check it.',
    anonymous:
      'The file calls people “the complainant” or “person A”. A name appears only if somebody typed it into a text.',
    partiesOnly:
      'Only the parties and judges of a dispute can include names, statements and evidence, from the dispute’s own page.',
    mayInclude:
      'You have a part in this dispute, so you can include the names and statements that you see on its page. Without them, a mediator cannot read what each side said.',
    ofMeeting:
      'The file has the minutes, every change to them, the objections and the approval. Without names, it calls people “person A”, and leaves out what objectors wrote.',
    evidence: message<{ size: string }>(
      'That copy also holds the evidence that you can open. Photos go without their GPS position, and documents unchanged. It stays under {size}, and says what it leaves out.',
    ),
    prices: 'It contains prices.',
    ballots: 'It shows how each person voted, without their names.',
    namedBallots: 'The file also shows how each person voted, including anybody it names.',
    warning: 'Once you pass the file on, it cannot be recalled, even if somebody later has their name or words erased.',
    download: 'Download the case file',
    withNames: 'Download with names and statements',
    withEvidence: 'Download with names, statements and evidence',
    withoutNames: 'Download the case file without them',
    check: 'Check a case file',
  },
  titles: {
    vote: message<{ proposal: string }>('The vote on {proposal}'),
    lot: message<{ number: string; material: string | undefined }>(
      'The history of lot {number}{hasMaterial, select, true { ({material})} other {}}',
    ),
    disputedLot: message<{ goods: string; number: string; holder: string | undefined }>(
      '{goods}{hasHolder, select, true { held by {holder}} other {}} (lot {number})',
    ),
    load: message<{ goods: string; bringer: string; number: string }>(
      'A load of {goods} that {bringer} brought (lot {number})',
    ),
    handover: message<{ goods: string; giver: string; receiver: string }>(
      'A handover of {goods} from {giver} to {receiver}',
    ),
    loan: message<{ goods: string; giver: string; receiver: string }>('A loan of {goods} from {giver} to {receiver}'),
    returned: message<{ goods: string; giver: string; receiver: string }>(
      'The return of a loan of {goods} from {giver} to {receiver}',
    ),
    refusal: message<{ material: string; party: string }>('A refusal to give {material} to {party}'),
    meeting: message<{ title: string; day: string }>('The meeting “{title}” on {day}'),
    case: message<{ matter: string }>('Dispute: {matter}'),
  },
  asOf: message<{ moment: string; position: string }>('As of {moment}, when the record had {position} entries.'),
  headings: {
    complaint: 'The complaint',
    answer: 'What the other side said',
    others: 'What others said',
    record: 'What the record shows',
    handover: 'The disputed handover',
    opinions: 'How each judge ruled',
    ending: 'How it ended',
    standing: 'Where it stands',
    ofDispute: message<{ number: number; heading: string }>('Dispute {number}: {heading}'),
    checked: 'Checked',
    checkable: 'What a check proves',
    word: 'Only the service’s signed word',
    notShown: 'Not shown',
  },
  outcome: {
    noVote: 'No vote on this proposal has been certified yet.',
    vote: message<{ day: string; counts: string; roll: string }>(
      'Vote certified on {day}: {counts}, with {roll} on the roll.',
    ),
    override: message<{ day: string; counts: string; roll: string }>(
      'Vote on overriding the veto, certified on {day}: {counts}, with {roll} on the roll.',
    ),
    yesAndNo: message<{ yes: string; no: string; abstain: string }>('{yes} yes, {no} no and {abstain} abstaining'),
    options: message<{ ballots: string; abstain: string }>('{ballots} voting and {abstain} abstaining'),
    unopened: message<{ ballots: string }>('{ballots} voting by sealed ballot'),
    elected: message<{ option: string }>('“{option}” was chosen.'),
    approvals: message<{ option: string; count: number; formatted: string }>(
      '{option}: {count, plural, =1 {one vote} other {{formatted} votes}}.',
    ),
    rankedOrder: 'The voters’ rankings give this order, best first:',
    rankings: message<{ option: string; above: string; below: string }>(
      '{option}: {above} for and {below} against, compared with no change.',
    ),
    annulled: 'This vote was later annulled.',
    differs: 'Warning: the entries in this file do not give that result.',
    lot: message<{ goods: string; owner: string; holder: string }>(
      'The lot is {goods}, owned by {owner} and held by {holder}.',
    ),
    emptyLot: message<{ owner: string; holder: string }>(
      'Nothing is left of the lot. It was last owned by {owner} and held by {holder}.',
    ),
    mergedLot: message<{ number: string }>('The lot was merged into lot {number}.'),
    partOfLot: 'This file shows only part of the lot’s history, so it cannot say who has the lot now.',
    offered: message<{ giver: string; receiver: string; goods: string }>('{giver} offered {goods} to {receiver}.'),
    states: {
      offered: 'The offer has not been answered yet.',
      accepted: 'The offer was accepted.',
      entered: 'A keeper recorded the handover. The receiver did not confirm it.',
      declined: 'The offer was declined.',
      withdrawn: 'The offer was withdrawn.',
      lapsed: 'The offer ended without being accepted.',
      cancelled: 'A keeper recorded the handover, and it was later cancelled.',
    },
    arrived: message<{ amount: string }>('Recorded on arrival: {amount}.'),
    corrected: message<{ first: string; last: string }>(
      'The amount that arrived was first recorded as {first}, and later corrected to {last}.',
    ),
    short: message<{ amount: string }>('It was {amount} short on arrival.'),
    refusedPart: message<{ amount: string }>('The receiver refused {amount} of that.'),
    answers: { agreed: 'The giver agreed with the difference.', disputed: 'The giver disputed the difference.' },
    refusal: message<{ party: string; goods: string }>('{party} was not allowed to have {goods}, on these grounds:'),
  },
  people: {
    complainant: message<{ number: number; count: number }>(
      '{count, plural, =1 {the complainant} other {complainant {number}}}',
    ),
    judge: message<{ number: number }>('judge {number}'),
    other: message<{ letter: string }>('person {letter}'),
  },
  account: {
    inBrief: message<{ matter: string; ending: string }>('{matter}. {ending}'),
    speaksFor: message<{ name: string; party: string }>('{name}, speaking for {party},'),
    otherSide: 'the other side',
    complained: {
      handover: message<{ who: string; day: string }>('{who} disputed this handover on {day}.'),
      loan: message<{ who: string; day: string }>('{who} disputed this loan on {day}.'),
      lot: message<{ who: string; day: string }>('{who} opened a dispute about this lot on {day}.'),
      refusal: message<{ who: string; day: string }>('{who} disputed this refusal on {day}.'),
    },
    asked: {
      recount: message<{ who: string; day: string }>('{who} disputed this vote on {day}, and asked for a recount.'),
      annul: message<{ who: string; day: string }>(
        '{who} disputed this vote on {day}, and asked for it to be annulled.',
      ),
    },
    somebodyDisputed: 'This vote was disputed. Only a member’s file says by whom, and why.',
    aboutVote: message<{ day: string }>('The complaint is about the result certified on {day}.'),
    ground: message<{ ground: string }>('The reason given was “{ground}”.'),
    affected: message<{ count: number; formatted: string }>(
      'They say that at least {count, plural, =1 {one ballot was} other {{formatted} ballots were}} affected.',
    ),
    attached: message<{ count: number }>('They attached {count, plural, =1 {one file} other {{count} files}}.'),
    textCorrected: message<{ day: string }>('They corrected their text on {day}.'),
    textLeftOut: 'What they wrote is not in this copy.',
    joined: message<{ who: string; day: string }>('{who} joined the complaint on {day}.'),
    added: message<{ who: string; day: string }>('{who} added to the complaint on {day}.'),
    moreJoined: message<{ count: number; formatted: string }>(
      '{count, plural, =1 {One more person} other {{formatted} more people}} joined the complaint.',
    ),
    answered: message<{ who: string; day: string }>('{who} answered on {day}.'),
    stated: message<{ who: string; day: string }>('{who} gave a statement on {day}, speaking for neither side.'),
    nobodyAsked: 'The complaint names nobody, so nobody was asked to answer it.',
    ruled: {
      upheld: message<{ judge: string }>('{judge} upheld the complaint:'),
      rejected: message<{ judge: string }>('{judge} rejected the complaint:'),
    },
    open: 'The complaint is still waiting for a ruling.',
    ended: {
      upheld: message<{ day: string }>('The complaint was upheld on {day}.'),
      rejected: message<{ day: string }>('The complaint was rejected on {day}.'),
      withdrawn: message<{ day: string }>('The complaint was withdrawn on {day}.'),
      lapsed: message<{ day: string }>('The dispute closed on {day} without a ruling.'),
    },
    majority: message<{ inFavour: number; against: number }>(
      '{inFavour, plural, =0 {No judge was} =1 {One judge was} other {{inFavour} judges were}} for it, and {against, plural, =0 {none} =1 {one} other {{against}}} against.',
    ),
    recounts: { same: 'The recount gave the same result.', different: 'The recount gave a different result.' },
    corrected: message<{ amount: string }>('The amount was then corrected to {amount}.'),
    changesNothing: 'By itself, a ruling moves no material and overrides no protocol.',
  },
  checked: {
    table: 'Two councillors who took part vouched for the record, and the ballots are those that it lists.',
    signed: 'The file was signed with the community’s key, and has not been changed since.',
    entries: message<{ count: number; formatted: string }>(
      '{count, plural, =1 {Its entry is in the signed history.} other {Its {formatted} entries are in the signed history, in this order.}}',
    ),
    ballots: message<{ day: string }>('Counted again, the votes give the result certified on {day}.'),
    turnout: message<{ day: string }>('The roll and the number of votes match the result certified on {day}.'),
    minutes: 'The entries give these minutes, with their changes, objections and approval.',
    lot: 'The entries give this amount, owner and holder.',
    handover: 'The entries give this outcome of the handover.',
    offered: 'The lot’s history gives the amount that was offered.',
    refusal: 'The rules in force at the time forbid it on these grounds.',
    ruling: 'The judges’ opinions add up to the ruling.',
    draw: 'Repeating the random draw gives the same judges.',
    photos: message<{ count: number }>(
      '{count, plural, =1 {The photo is the copy} other {The {count} photos are the copies}} that the service signed.',
    ),
    files: message<{ count: number }>(
      '{count, plural, =1 {The enclosed document is} other {The {count} enclosed documents are}} exactly what was attached at the time.',
    ),
  },
  word: {
    table: 'That the council voted at its table as recorded. Two councillors vouch for that.',
    councillors: 'That those who are listed as the council were the stewards in office.',
    disclosed:
      'People’s names, and the words of the complaint and the answers. The entries hold these only in encrypted form.',
    objections: 'People’s names, and the words of objections. The entries hold these only in encrypted form.',
    members: 'How many members the community had, and the counts of votes. Each vote has a case file of its own.',
    terms: 'How the texts that were voted on, and the majorities that they needed, are put into words.',
    complete: 'That no entry has been left out. A signed proof of a missing entry would show otherwise.',
    actors: 'Who made each entry, and when.',
    inEffect: 'That each entry took effect, and was not overtaken by another made at the same moment.',
    names: 'The title, and the names of parties and materials.',
    wording: 'Titles, the names of parties and materials, and how rules and loans are put into words.',
    photos:
      'That each photo is the attached original, without its GPS position. The entries hold only the original’s fingerprint.',
    turnout: message<{ day: string }>('How the votes were split in the result of {day}. The ballots cannot be read.'),
    certificate: message<{ day: string }>('The count certified on {day}. Only a member’s file has the ballots.'),
    loads: 'How many votes each delegate carried. Delegations are private.',
    spoiled: 'That the spoiled ballots could not be read.',
    offered: 'The amount that was offered. Only a member’s file has the lot’s earlier history.',
    refusal: 'That the rules forbade it. The entries in this file are not enough to confirm that.',
    judges: 'That the draw was really random, and included everybody who was eligible.',
    ruling: 'The ruling. Only a member’s file has the judges’ opinions.',
  },
  notShown: {
    truth: 'Whether weights, counts of paper or hands, entered ballots, and statements are true.',
    minutes: 'Whether the minutes are right about who was there and what was said.',
    objections: 'People’s names, and the words of objections. Any member can download a copy that has them.',
    oneHistory: 'Whether everybody is shown this same history.',
    personal:
      'People’s names and statements, and attached files. The parties and judges of a dispute can download a copy that has them.',
    otherPersonal:
      'Attached files, and any name or statement that was erased or that the person who downloaded the file may not include.',
    withheld: 'Any name or statement that was erased, or that the person who downloaded the file may not include.',
    later: 'Anything that was recorded later.',
    hidden: message<{ count: number; formatted: string }>(
      '{formatted} {count, plural, =1 {entry} other {entries}} that the person who downloaded the file may not see.',
    ),
  },
  evidence: {
    title: 'Evidence',
    caption: message<{ number: number; who: string; day: string; entry: number }>(
      'Evidence {number}, attached by {who} on {day} (#{entry})',
    ),
    save: message<{ name: string; size: string }>('Save {name} ({size})'),
    original: 'SHA-256 fingerprint of the original:',
    cleaned: 'Fingerprint of this copy, which has no GPS position:',
    leftOut: {
      notAllowed: message<{ number: number }>(
        'Evidence {number} is left out, because the person who downloaded the file may not open it.',
      ),
      position: message<{ number: number }>(
        'Evidence {number} is left out, because a GPS position cannot be removed from this kind of file. Ask for it separately, and compare its fingerprint.',
      ),
      tooLarge: message<{ number: number }>(
        'Evidence {number} is left out, because the file would be too large to check. Ask for it separately, and compare its fingerprint.',
      ),
      unreadable: message<{ number: number }>(
        'Evidence {number} is left out, because the service’s copy is missing or damaged.',
      ),
    },
  },
  file: {
    from: message<{ community: string }>('Case file from {community}'),
    question: 'The proposal',
    effect: 'What it would do',
    earlierText: message<{ vote: number; title: string }>('Vote {vote} was on an earlier text: “{title}”'),
    onlyResolves: 'It is a resolution: it states the community’s position, and Biolithic enforces nothing.',
    people: 'Who is who',
    sameLetters: 'A letter stands for the same person in every copy of this file, so some letters may be missing here.',
    parts: {
      proposer: 'made the proposal',
      called: 'called the vote',
      closed: 'closed the vote',
      recordedVote: 'recorded the council’s vote',
      vouched: 'vouched for the record',
      vetoed: 'cast a veto, as a guardian',
      complainant: 'made the complaint',
      judge: 'was drawn to judge a dispute',
      statement: 'gave a statement',
      intake: 'recorded the lot',
      offered: 'offered the material',
      accepted: 'accepted the material',
      recorded: 'recorded the handover, as a keeper',
      answered: 'responded to the difference in weight',
      corrected: 'entered a correction',
      confirmed: 'confirmed a correction',
      refused: 'made the attempt that was refused',
    },
    history: 'What happened, step by step',
    howToRead: message<{ zone: string }>(
      'Times are in the time zone {zone}. Each entry’s number in the record is on the right.',
    ),
    attachment: 'An attached file with the SHA-256 fingerprint',
    evidence: 'Evidence with the SHA-256 fingerprint',
    support: message<{ number: string }>('Other entries that the outcome rests on ({number})'),
    howToCheck: 'How to check this file',
    getKey: message<{ community: string }>(
      'Get the public key of {community} from a source you trust, such as its printed minutes. Do not take it from whoever gave you this file.',
    ),
    check: 'Then upload the file at /verify on any Biolithic site that you trust, or check it offline:',
    keep: 'Only the file as it was downloaded can be checked. A printout cannot, and neither can a copy that a browser saved again.',
  },
  verify: {
    title: 'Check a case file',
    purpose:
      'Find out whether a case file is genuine, and whether its entries give the outcome that it states. The file is not kept.',
    key: 'Public key of another community',
    keyHint: message<{ community: string }>('Leave this empty if the file comes from {community}.'),
    file: 'Case file',
    submit: 'Check the file',
    ownKey: message<{ community: string }>('The public key of {community}'),
    independent: 'If your dispute is with this community, check the file on another Biolithic site, using this key.',
    genuine: 'The file is genuine.',
    signedHere: message<{ community: string }>('It was signed with the key of {community}.'),
    signedElsewhere: 'It was signed with the key that you entered. Make sure you know whose key that is:',
    another: 'Check another file',
  },
};
