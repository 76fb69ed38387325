// What the community refuses, by name.
import { defineRejections } from '../kernel/index.ts';

export const communityRejections = defineRejections({
  PersonRequired: [
    403, 'this must be done by a person, in their own name',
    'Sign in as yourself, not as the operator or on behalf of a party.',
  ],
  CommunityAlreadyFounded: [409, 'there is a community here already', 'Ask one of its stewards for an invitation.'],
  CommunityNotFounded: [409, 'there is no community here yet', 'Set one up first.'],
  CommunityNotInForce: [409, 'the community has not been fully founded yet', 'Try again once every founder has accepted the charter.'],
  CommunityInForceAlready: [
    409, 'the founding is complete, so the founders can no longer change',
    'A steward can invite new people as members.',
  ],
  InvalidRules: [
    422, 'these rules would not work',
    'Each rule must be able to decide a vote, and time limits must be within the allowed range. Check the figures.',
  ],
  NoFoundersSeat: [403, 'only invited founders can accept the charter', 'Ask the person who started the community for an invitation.'],
  CharterAlreadyAccepted: [409, 'you have already accepted the charter', 'You do not need to do anything else.'],
  FirstFounderOnly: [403, 'only the person who started the community can invite founders', 'Ask them to send the invitation.'],
  SeatStillOffered: [
    409, 'this invitation cannot be replaced now',
    'It is still valid, or its founder’s seat is not open. Wait for it to expire, or report it as lost if nobody has used it.',
  ],
  StewardRequired: [403, 'only a steward can do this', 'Ask one to help you.'],
  InvitationNotValid: [
    403, 'this invitation is not valid',
    'The link may be incomplete or have been replaced. Open it again from the original message, or ask for a new one.',
  ],
  InvitationExpired: [409, 'this invitation has expired', 'Ask for a new one.'],
  InvitationSpent: [409, 'this invitation has already been used', 'If that was you, sign in. Otherwise, ask for a new one.'],
  InvitationRevoked: [409, 'this invitation was cancelled', 'Ask the sender for a new one.'],
  InvitationNotOpen: [409, 'this invitation is not open', 'It may already have been used or cancelled. Reload to see where things stand.'],
  InvitationNotAccepted: [409, 'this requires an accepted invitation', 'Ask a steward for one, and accept it first.'],
  AlreadyLinked: [
    409, 'this account is already known to the community',
    'If the invitation or code is for someone else, they need to use it with their own account.',
  ],
  LinkingDelayed: [503, 'you have joined, but your access is still being set up', 'Try again in a moment.'],
  PersonNotLinked: [404, 'the community does not know this person', 'Check that you chose the right one, or ask a steward to invite them.'],
  NotOwnToken: [403, 'you can only create a token for yourself', 'Others can get their own, or ask the operator.'],
  TokensFromElsewhere: [403, 'this service does not issue tokens', 'Get one from the community’s sign-in provider.'],
  NotAnApplicant: [409, 'this person has no open application', 'It may already have been decided. Reload to see where things stand.'],
  NamedAsRegistered: [
    409, 'a member on the register has the same name',
    'If this is the same person, give them access to their existing membership instead. If not, confirm that they are someone else.',
  ],
  AlreadyMember: [409, 'this person has already applied or joined', 'There is no need to apply again.'],
  RoleNeedsDecision: [
    422, 'keeper is the only role you can give when admitting someone',
    'Admit them first, then propose a vote on any other role.',
  ],
  SupportedAdmission: [409, 'you have already approved this application', 'The charter requires another steward to approve it too.'],
  RefusedBefore: [403, 'you have already refused this application', 'Leave the appeal to another steward.'],
  AppliedTooEarly: [
    409, 'it is too early to apply again',
    'Wait 30 days after a refusal, or a year after an expulsion. If you left while suspended, wait until the suspension would have ended.',
  ],
  SuspendedAlready: [409, 'this member is already suspended', 'Wait for that suspension to end before starting another.'],
  RecalledByVoteOnly: [
    409, 'stewards, guardians, arbiters and auditors cannot be suspended',
    'Propose a vote to remove this member from office instead.',
  ],
  SuspensionLimit: [
    422, 'the suspension would end in the past or last too long',
    'Nobody can be suspended for more than 30 days within a year. Choose another end date, or propose a vote on their membership.',
  ],
  NoSuspensionMoved: [
    409, 'this suspension is not waiting to be confirmed',
    'The three days to confirm it may have passed, or a steward may have changed it. Reload to see where things stand.',
  ],
  AnotherSteward: [403, 'you started this, so you cannot also confirm it', 'Ask another steward.'],
  RelinkingNotValid: [
    403, 'this code is wrong, has been used or has expired',
    'Check it against the link or letter. If it matches, ask a steward for a new one.',
  ],
  RelinkingUnderWay: [409, 'new access for this person has already been confirmed', 'Wait for it to take effect, or stop it first.'],
  NoRelinking: [
    409, 'no request for new access is waiting for this step',
    'It may have ended, or the person may not have entered their code yet. Reload to see where things stand.',
  ],
  NotSuspended: [409, 'there is no suspension to end now', 'Reload to see where things stand.'],
  NotTheirSuspension: [403, 'only the stewards who imposed this suspension can lift it early', 'Ask one of them.'],
  LetterNotNeeded: [
    409, 'this member already has an account, so they do not need a letter with a code',
    'If they cannot sign in, restore their access instead.',
  ],
  StrikingUnderWay: [
    409, 'two stewards have already agreed to strike this member off',
    'It takes effect after two weeks unless someone stops it.',
  ],
  NoStriking: [
    409, 'no request to strike this member off is waiting for this step',
    'It may already have been confirmed or stopped. Reload to see where things stand.',
  ],
  NothingToAppeal: [
    409, 'there is no decision open to appeal, or no appeal left to judge',
    'A suspension can be appealed for seven days, and judged for seven more. Reload to see where things stand.',
  ],
  AppealedBefore: [409, 'you have already appealed, and can only do so once', 'Check your page for the outcome.'],
  NotAJudge: [403, 'only members in good standing who were drawn for this appeal can judge it', 'Leave the decision to them.'],
  JudgedAlready: [409, 'you have already given your judgement', 'You do not need to do anything else.'],
  NotAMember: [422, 'this person is not an active member', 'Check their status in the list of members.'],
  RoleHeldAlready: [422, 'this person already holds that role for the same term', 'Choose another person, role or end date.'],
  RoleNotHeld: [422, 'this person does not currently hold that role', 'Check the roles in the list of members.'],
  TermNotOver: [409, 'this term of office is not over yet', 'It will end automatically on its end date.'],
  RoleMinimum: [409, 'this would leave too few people in a role the community needs', 'Propose someone else for the role first.'],
  NotInTheCatalogue: [422, 'a material you named is not in the catalogue', 'Check its code, or ask a keeper or steward to add it.'],
  PartyNotRegistered: [
    404, 'a party you named is not registered here, or has been expelled',
    'Choose a registered party, or ask a steward to register a new one.',
  ],
  AlliedAlready: [422, 'this party is already an ally', 'No further vote is needed.'],
  OwnAffiliate: [422, 'a party cannot be its own affiliate', 'Choose a different party.'],
  AffiliatedAlready: [409, 'these two parties are already affiliated', 'You do not need to do anything else.'],
  NotAffiliated: [409, 'these two parties are not affiliated', 'Reload to see where things stand.'],
  NotRepresented: [409, 'this person does not represent the party', 'Reload to see where things stand.'],
  InvalidTerm: [422, 'the term would end in the past or too far ahead', 'Choose a day within the next three years.'],
});
