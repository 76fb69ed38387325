// Hand-written descriptions of event types for programmers. They are used where an event has no text on the public
// record page, or that text is too vague. Run `npm run record` after a change.

export const HANDWRITTEN_MEANINGS: Readonly<Record<string, string>> = {
  // The charter and its people
  AccessKeyCreated: 'Somebody created the screen link or read key `name`.',
  AccessKeyRevoked: 'Somebody revoked the screen link or read key `name`.',
  MeasureOrdered: 'The service began to carry out `proposal`.',
  RallyMandated: 'A vote on `proposal` approved a call for help.',
  MeasureRefused: 'A decision that passed can no longer be carried out. `cause` names the refusal.',
  SignInRenewed: 'A sign-in was extended until `expiresAt`.',
  PhoneShared: 'A sign-in of `person` was put behind a PIN, on a browser that several people share.',
  PhoneOwnerChanged: '`person` became the owner of a shared phone, or gave that up.',
  PhoneSharingEnded: '`person` was the last one on a shared phone, and no longer needs a PIN there.',
  PhoneUnlocked: '`person` entered their PIN on a shared phone. Any earlier unlock of it has ended.',
  PhoneLocked: 'A shared phone was locked by hand or by a ballot. A lock for lack of use is not recorded.',
  PinChanged: '`person` changed their PIN on a shared phone.',
  AccessKeyUsed: 'A screen link or read key was used on `day`. Only its first use each day is recorded.',
  TokensEnded: '`person` ended all their API tokens.',
  TokenMinted: 'An API token was issued for `person`. The event does not contain the token.',
  RefusalAppealed: 'An applicant appealed against a refusal, so another steward decides.',
  SuspensionAppealed: 'A member appealed against their suspension.',
  ContactEntered: 'Somebody gave an email address, which they have yet to confirm.',
  ContactConfirmed: 'Somebody confirmed their email address.',
  ContactWithdrawn: 'Somebody withdrew their email address.',
  SuspensionMoved: 'A steward proposed to suspend a member.',
  SuspensionJudged: '`judge` gave a `finding` on the appeal of `person` against their suspension.',
  MemberLeft: '`person` left the community. With `because`, stewards removed them from the register.',
  MembersEntered: 'One part of a confirmed register was imported, and its `members` joined.',
  RowsStaged: 'One part of an uploaded register was stored. Nobody becomes a member until the import is confirmed.',

  // Proposals and votes
  ProposalDrafted: '`proposer` drafted `proposal`.',
  ProposalSponsored: '`sponsor` sponsored `proposal`.',
  SponsorsReached: '`proposal` reached the number of sponsors that it needs.',
  ProposalNeedsRebase: '`proposal` must be rewritten, because the charter has changed since it was written.',
  ProposalTimelocked: '`proposal` must wait until `until` to take effect.',
  ProposalLapsed: '`proposal` lapsed. `reason` says why.',
  ContributionEntered: 'A comment or amendment by `person` was counted among their contributions to `proposal`.',
  BallotCast:
    '`voter` cast a ballot on `proposal`, replacing any earlier one. `choice` is encrypted in a secret or sealed vote. With `enteredBy`, two stewards entered it for them, or it comes from the record of the council’s table, which those two confirmed.',
  PollsClosed: 'The polls closed on `proposal`. With `early`, a steward closed them because everybody had voted.',
  ProposalCertified: 'The result of the vote on `proposal` was certified, whether it passed or not.',
  ProposalContestable: 'The result of `proposal` can be disputed until `until`. If it passed, it waits until then.',
  ProposalDisputable: 'The emergency decision `proposal` takes effect at once, but can be disputed until `until`.',
  ProposalReleased: 'The time for disputes or the waiting period ended, so `proposal` can take effect.',
  AvailabilityWatched:
    'The service began to record that it is running, so that an outage can extend a vote or a wait after it.',
  AvailabilityConfirmed: 'The service recorded that it is still running.',
  BatchEntered: 'One officer entered a count of paper ballots. A second officer must enter the same figures.',
  MarkStated: 'One officer noted that `voter` voted on paper, or did not after all. A second officer must agree.',
  ClaimSettled: 'Two stewards agreed on a `finding` about the provisional ballot of `voter`.',
  ObjectionSettled: 'Two stewards agreed on a `finding` about an objection to the roll for `proposal`.',
  TrusteeKeyBrought: 'A trustee provided a public key for sealing ballots.',
  TrusteeKeyReleased: 'A trustee released their private key, so that the sealed ballots can be opened.',
  DisputeRuled: 'The judges ruled on a dispute about `proposal`, with a `finding` and a `remedy`.',
  VoteRecounted: 'A disputed vote was recounted. `annuls` is true if the recount would have led to another decision.',
  UndertakingsListed: 'A membership ended, and the service listed the proposals and delegations that it must wind up.',
  DutiesListed: 'A membership ended, and the service listed the pledges, tasks and seats that it must release.',
  HearingsListed: 'A judge left office or the community, and the service listed what they had not yet ruled on.',
  UndertakingSettled: 'The service found that a follow-up on a delegation, proposal or dispute is no longer needed.',

  // Material
  OfferLapsed: 'The offer of `lot` to the party `to` expired, or a new protocol forbade it.',
  LotRegistered:
    '`quantity` of `material` came onto the books as the new lot `lot`. It was taken in, unless `cause` says that it was made or found. `isOpeningStock` marks a found lot that was already here when the books began.',
  QuantityBooked:
    'The amount in `lot` changed by `change`, which is negative for a decrease, and is now `left`. `cause` says why.',
  LotSplit: '`quantity` left `lot` and became the new lot `part`. The total does not change.',
  LotMerged: 'All of `lot` went into the lot `into`, which now holds `total`. No material is added or lost.',
  CustodyOffered:
    'The party `from` offered `lot` to the party `to`. Nothing changes hands until the offer is accepted.',
  OfferDeclined: 'The party `to` turned down the offer of `lot`.',
  OfferWithdrawn: 'The party `from` took back its offer of `lot`.',
  OfferAccepted: 'The party `to` accepted `lot`. `passes` says whether ownership passed along with custody.',
  SaleRecorded: 'The `lines` were sold or offered together to the party `to`. Each has its own events as a handover.',
  BreachCorrected:
    'A correction or a cancellation changed whether the marked line `transfer` is within its quota. It now breaks the rules in `broke`; without any, it is no breach.',
  BreachReported:
    'A keeper says that the `lines` went to the party `to`, although a rule refuses that. Nothing is booked yet.',
  SaleCancelled: '`sale` was entered by mistake, and counts nowhere. Each of its lines has its own event.',
  WeightStated:
    'The scale of the buyer `to` showed `arrived`, as was sent. Corrections of earlier entries leave that amount.',
  TransferCancelled: 'The accepted `transfer` never happened. `lot` is with `from` and `owner` again.',
  PriceSet: 'The line `transfer` of `sale` got its `price` or, without one, lost it.',
  LotPacked: '`lot` was packed into `container` or, if that is null, unpacked.',
  StayJudged: 'The service checked how long `custodian` has held `lot`. `clauses` lists the time limits exceeded.',
  RequestLapsed: 'A request lapsed because a new protocol forbids it. `because` names the clauses.',
  ReportOwed: '`party` must file a report under `protocol` by `due`. Without `due`, it no longer has to.',
  LoadTakenIn: 'A load was entered, with any `gross` and `tare` weights. Its amount is booked by a separate event.',
  CorrectionMade:
    'An entry of `lot` was corrected from `was` to `quantity`. The difference is booked by a separate event.',
  RunRecorded: 'A run at `facility` was recorded. What it used and made is booked by separate events.',
  MatterOpened: 'An entry from the yard was refused, and kept for a keeper to resolve. It changes no amounts.',
  DifferenceExplained: 'The giver accepted or disputed a difference between what was offered and what arrived.',
  TrustSettled: 'The service checked that `lot` is held in trust only if the membership of `person` requires it.',
  HoldingsListed: 'The membership of `person` changed, and the service listed the lots that this affects.',
  TakingReserved: '`mass` of `material` was reserved against a quota or share, until `until`.',
  RationReserved: '`quantity` of `material` was reserved against a member’s ration, until `until`.',
  TakingsCarriedOver: '`double` was joined to `party`, and its `takings` now count against the quotas of `party`.',
  TakingSettled:
    'A reservation against a quota, ration or share ended. With `at`, the material was taken; without, it was not.',
  TakingCorrected: 'The amount counted against a quota, ration or share was corrected by `change`.',
  OverdueNoted:
    '`party` has kept `lot` for longer than `clauses` allow. With no clauses, the lot is no longer overdue.',
  AttemptNoted: 'A refused attempt was counted against `party`, for clauses that limit such attempts.',
  YieldEntered: '`mass` was added to the amount that a clause shares out.',
  YieldsRevised: 'A correction changed the amounts that clauses share out.',

  // Defence
  SabotageConfirmed: 'Enough witnesses confirmed the report `sabotage`.',
  CaseOpened: '`party` opened the dispute `case`.',
  AlertRoundTaken: 'The service began to send an alert.',
  AlertSent: 'The service recorded who received an alert.',
  SabotageReported: '`reporter` reported sabotage at `facility`, or else at `place`.',
  CaseOpinionGiven: '`judge` gave a `finding` on the dispute `case`.',
  CaseWithdrawn: 'The complaint in the dispute `case` was withdrawn.',
  CaseRuled: 'The judges ruled on the dispute `case`, with a `finding` and the votes `for` and `against` it.',
  GateMarked: '`place` was marked as a gate or, if `gate` is false, as no longer being one.',
  PledgeConfirmed:
    'A helper said that they are still coming, after the gathering had moved. They are now expected at `dueAt`.',
  HelpPledged: 'Somebody pledged `amount` towards a need in a call for help.',
  PushSwitchedOff: 'Alerts were switched off for a device of `person`. With `isGone`, its push service had dropped it.',

  // The chronicle
  NeighbourReachedAgain: 'The neighbour `name` could be reached again.',
  LiveLinePosted: 'Somebody posted on the live page `page`.',
  LiveLineTakenDown: 'Somebody took down a post on the live page `page`.',
  LivePageChanged: 'Somebody changed the live page `page`.',
  LivePageEnded: 'Somebody ended the live page `page`.',
  MediumDescribed: 'A picture or recording got its description, which is not sent here, and its `consent`.',
  NeighbourNewsRead: 'The service read a new `bulletin` from a neighbour.',
  NeighbourWitnessed:
    'The service kept a `checkpoint` of a neighbour’s log, so that it would notice a rewritten history.',
  NeighbourHistoryChanged: 'A neighbour’s log no longer matches a checkpoint that this community kept.',
  NeighbourMissed: 'A neighbour could not be read. `trouble` says why.',

  // Mail
  PostHeld: 'One replica of the service took over sending email until `until`.',
  NoticeServed: 'An email was sent to `person`. This is recorded only where a procedure is invalid without it.',
  NoticeFailed: 'An email could not be sent to `person`. `cause` says why.',
  NoticesSent: 'A batch of emails went out, with the numbers `sent` and `failed`.',
};
