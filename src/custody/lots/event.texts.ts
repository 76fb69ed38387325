// What the record and My page say about this feature's events.

export const materialsEvents = {
  acts: {
    CustodyOffered: 'Offered material',
    LoanExtended: 'Changed the day of a loan',
    LotRegistered: 'Took in material',
    MaterialRegistered: 'Added a material',
    MaterialRequested: 'Asked for material',
    OfferAccepted: 'Accepted material',
    OfferDeclined: 'Declined an offer',
    OfferWithdrawn: 'Withdrew an offer',
    RequestDeclined: 'Declined a request',
    RequestWithdrawn: 'Withdrew a request',
    TransferConfirmed: 'Confirmed a handover',
    OwnershipGivenUp: 'Gave a lot to the community',
    CustodyEntrusted: null,
    CustodyReturned: null,
    Grandfathered: null,
    HoldingsListed: null,
    OfferLapsed: null,
    RequestAnswered: null,
    RequestLapsed: null,
    StayJudged: null,
    TransferCancelled: null,
    TrustSettled: null,
    WeightStated: null,
  },
  recordSentences: {
    MaterialRegistered: '{actor} added {material} to the materials.',
    LotRegistered: '{custodian} took in {what} as lot {lot}.',
    'LotRegistered cause=made': '{custodian} made {what} as lot {lot}.',
    CustodyOffered: '{from} offered {what} (lot {lot}) to {to}.',
    'CustodyOffered entered isSale': '{owner} set aside {what} (lot {lot}) for {to}.',
    'CustodyOffered loan_returnBy': '{from} offered to lend {what} (lot {lot}) to {to} until {loan_returnBy}.',
    'CustodyOffered loan': '{from} offered to lend {what} (lot {lot}) to {to}.',
    'CustodyOffered loanStep=returned': 'The loan of {what} (lot {lot}) was on its way back from {from} to {to}.',
    TransferConfirmed: '{by} confirmed the [handover](/transfers/{transfer}) of lot {lot} to {to}.',
    OfferAccepted: '{to} [accepted](/transfers/{transfer}) {what} (lot {lot}) from {from}.',
    'OfferAccepted entered loan':
      '{actor} recorded a [loan](/transfers/{transfer}) of {what} (lot {lot}) from {from} to {to}, without confirmation from {entered_for}.',
    'OfferAccepted entered loanStep=returned':
      '{actor} recorded the [return](/transfers/{transfer}) of the loan of {what} (lot {lot}) from {from} to {to}, without confirmation from {entered_for}.',
    'OfferAccepted entered isSale':
      '{entered_by} recorded a [sale or gift](/transfers/{transfer}) of {what} (lot {lot}) from {owner} to {to}, without confirmation from {entered_for}.',
    'OfferAccepted entered':
      '{actor} recorded a [handover](/transfers/{transfer}) of {what} (lot {lot}) from {from} to {to}, without confirmation from {entered_for}.',
    'OfferAccepted arrival loan':
      '{to} [accepted](/transfers/{transfer}) lot {lot} as a loan from {from}: {what} sent, {arrival_arrived} arrived.',
    'OfferAccepted arrival loanStep=returned':
      '{to} [accepted](/transfers/{transfer}) the return of the loan of lot {lot} from {from}: {what} sent, {arrival_arrived} arrived.',
    'OfferAccepted arrival':
      '{to} [accepted](/transfers/{transfer}) lot {lot} from {from}: {what} sent, {arrival_arrived} arrived.',
    'OfferAccepted loan': '{to} [accepted](/transfers/{transfer}) {what} (lot {lot}) as a loan from {from}.',
    'OfferAccepted loanStep=returned':
      '{to} [accepted](/transfers/{transfer}) the return of the loan of {what} (lot {lot}) from {from}.',
    TransferCancelled: 'The handover of {what} (lot {lot}) to {to} was cancelled.',
    WeightStated: 'The scale of {to} showed {arrived} for lot {lot}, as was sent.',
    OfferLapsed: 'The offer of lot {lot} to {to} expired.',
    LoanExtended: '{actor} set the day for {borrower} to give back lot {lot}: {returnBy}.',
    'LoanExtended formerReturnBy':
      '{actor} changed the day for {borrower} to give back lot {lot}, from {formerReturnBy} to {returnBy}.',
    MaterialRequested: '{party} [asked](/requests/{request}) {holder} for {what}.',
    OfferDeclined: '{to} declined {what} (lot {lot}) from {from}.',
    OfferWithdrawn: '{from} withdrew the offer of lot {lot} to {to}.',
    RequestDeclined: '{holder} declined a [request](/requests/{request}) from {party}.',
    RequestWithdrawn: '{party} withdrew a [request](/requests/{request}) to {holder}.',
    CustodyEntrusted: 'The community took lot {lot} in trust for {person}.',
    CustodyReturned: 'The community returned lot {lot} to {person}.',
    Grandfathered: 'Existing lots and offers were checked against the protocol {protocol}.',
    OwnershipGivenUp: '{person} gave lot {lot} to the community.',
    RequestAnswered: '{holder} answered a [request](/requests/{request}) from {party} with lot {lot}.',
    RequestLapsed:
      'A [request](/requests/{request}) from {party} expired, because the protocol {because_protocol} forbids it.',
    'StayJudged clauses_length=0': 'Lot {lot} was within its time limit with {custodian}.',
    StayJudged: '{custodian} had kept lot {lot} for longer than allowed.',
    TrustSettled: 'Biolithic checked whether lot {lot} must be held in trust for {person}.',
  },
};
