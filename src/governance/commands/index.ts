// Command classes that the pages build forms for. Kept out of the main barrel, because worker threads cannot load them.
export { VetoProposal } from '../enactment/enactment.commands.ts';
export { CorrectDispute, GiveOpinion, OpenDispute } from '../disputes/dispute.commands.ts';
export { SuspendClause } from '../suspensions/suspension.commands.ts';
export { GiveDelegation, RevokeDelegation } from '../delegation/delegation.commands.ts';
export {
  AcceptAmendment,
  ProposeAmendment,
  RejectAmendment,
  WithdrawAmendment,
} from '../deliberation/amendment.commands.ts';
export {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  MakeComment,
  WithdrawComment,
} from '../deliberation/comment.commands.ts';
export { CallShowOfHands, CountHands, NameTellers } from '../show-of-hands/meeting.commands.ts';
export { CastProvisionalBallot, FindOnClaim } from '../polling/claim.commands.ts';
export { FindOnObjection, LayOpenRoll, ObjectToRoll } from '../polling/objection.commands.ts';
export {
  CloseCanvass,
  CorrectBatch,
  EnterBatch,
  MarkVoter,
  OpenStation,
  StrikeMark,
} from '../polling/polling.commands.ts';
export { BringTrusteeKey, ReleaseTrusteeKey } from '../privacy/privacy.commands.ts';
export { CLAUSES, CODE } from '../proposals/clause.commands.ts';
export { StatedOrigin } from '../proposals/measure.commands.ts';
export {
  AdmitProposal,
  CloseEarly,
  DraftProposal,
  FindInadmissible,
  FreezeProposal,
  RebaseProposal,
  RenewProtocol,
  ReviseProposal,
  SponsorProposal,
  SubmitProposal,
  TakeOverProposal,
  WithdrawProposal,
  WithdrawSponsorship,
} from '../proposals/proposal.commands.ts';
export { OrderBarrier } from '../sessions/mandate.commands.ts';
export {
  CallOffSession,
  CheckIn,
  CheckOut,
  CloseSession,
  ConveneSession,
  MarkAbsent,
  MarkPresent,
  NoteItem,
  OpenSession,
  PutToVote,
  ReviseAgenda,
} from '../sessions/session.commands.ts';
export { CastBallot, WithdrawBallot } from '../voting/ballot.commands.ts';
