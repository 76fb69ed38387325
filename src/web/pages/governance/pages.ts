// The governance area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { answerForms } from './council-table/answer.forms.tsx';
import { CouncilTablePages } from './council-table/council-table.controller.ts';
import { VouchingPages } from './council-table/vouching.controller.ts';
import { CountPages } from './counting/count.controller.ts';
import { DelegationPages } from './delegation/delegation.controller.ts';
import { AmendmentPages } from './deliberation/amendment.controller.ts';
import { AttachmentPages } from './deliberation/attachments.controller.ts';
import { commentForms } from './deliberation/comment.forms.tsx';
import { CommentPages, CommentReader } from './deliberation/comments.controller.ts';
import { takeBackForm } from './deliberation/taking-back.tsx';
import { DisputePages } from './disputes/dispute.controller.ts';
import {
  disputeForm,
  correctionForm,
  answerForm,
  answerCorrectionForm,
  stepAsideForm,
} from './disputes/dispute.forms.tsx';
import { steppingDownForm, decliningForm } from './enactment/giving-up.forms.tsx';
import { vetoForm } from './enactment/veto.forms.ts';
import { barrierForm } from './mandates/barrier.forms.ts';
import { MandatePages } from './mandates/mandates.controller.ts';
import { ClaimPages } from './paper-votes/claims.controller.ts';
import { EnteringPages } from './paper-votes/entering/entering.controller.ts';
import { BatchPages } from './paper-votes/papers/count.controller.ts';
import { newStationForm, officersForm, closeCanvassForm } from './paper-votes/papers/station.forms.ts';
import { StationPages } from './paper-votes/papers/stations.controller.ts';
import { openRollForm, objectionForm, findingForm } from './paper-votes/roll/objection.forms.tsx';
import { RollPages } from './paper-votes/roll/roll.controller.ts';
import { PollPages } from './polls/polls.controller.ts';
import { TrusteePages } from './privacy/keys.controller.ts';
import { ideaForms } from './proposals/ideas/idea.forms.ts';
import { IdeaPages } from './proposals/ideas/ideas.controller.ts';
import { proposalForms } from './proposals/proposal.forms.ts';
import { ProposalPages } from './proposals/proposals.controller.ts';
import { ChangingPages } from './proposals/proposing/changing.controller.ts';
import { RewritingPages } from './proposals/proposing/rewriting.controller.ts';
import { Sheets } from './proposals/proposing/sheets.ts';
import { WritingPages } from './proposals/proposing/writing.controller.ts';
import { ProtocolPages } from './proposals/protocols.controller.ts';
import { proxyForm } from './room/proxy.tsx';
import { RoomPages } from './room/room.controller.ts';
import { roomForms } from './room/room.forms.tsx';
import { AttendancePages } from './sessions/attendance.controller.ts';
import { CallingPages } from './sessions/calling.controller.ts';
import { closingForm } from './sessions/closing.forms.tsx';
import { earlyCloseForm } from './sessions/early-close.page.tsx';
import { agreementForms } from './sessions/minutes/agreement.forms.tsx';
import { approvalForm } from './sessions/minutes/approval.forms.tsx';
import { MinutesPages } from './sessions/minutes/minutes.controller.ts';
import { minutesForms } from './sessions/minutes/minutes.forms.tsx';
import { moveForm, stopRepeatingForm } from './sessions/schedule.forms.tsx';
import { SessionPages } from './sessions/sessions.controller.ts';
import { handsForms } from './show-of-hands/hands.forms.ts';
import { suspensionForm } from './suspensions/suspension.forms.tsx';
import { ReceiptPages } from './voting/receipts.controller.ts';
import { ReminderPages } from './voting/reminders.controller.ts';
import { VoterPages } from './voting/voters.controller.ts';

export const governancePages = {
  controllers: [
    CouncilTablePages,
    VouchingPages,
    ...answerForms,
    CountPages,
    DelegationPages,
    CommentPages,
    ...commentForms,
    AmendmentPages,
    AttachmentPages,
    takeBackForm,
    disputeForm,
    correctionForm,
    answerForm,
    answerCorrectionForm,
    stepAsideForm,
    DisputePages,
    vetoForm,
    steppingDownForm,
    decliningForm,
    barrierForm,
    MandatePages,
    StationPages,
    BatchPages,
    newStationForm,
    officersForm,
    closeCanvassForm,
    RollPages,
    openRollForm,
    objectionForm,
    findingForm,
    ClaimPages,
    EnteringPages,
    PollPages,
    TrusteePages,
    ProposalPages,
    ProtocolPages,
    ...proposalForms,
    ChangingPages,
    WritingPages,
    RewritingPages,
    IdeaPages,
    ...ideaForms,
    RoomPages,
    proxyForm,
    ...roomForms,
    CallingPages,
    SessionPages,
    AttendancePages,
    MinutesPages,
    closingForm,
    earlyCloseForm,
    moveForm,
    stopRepeatingForm,
    approvalForm,
    ...agreementForms,
    ...minutesForms,
    ...handsForms,
    suspensionForm,
    ReceiptPages,
    ReminderPages,
    VoterPages,
  ],
  providers: [CommentReader, Sheets],
};
