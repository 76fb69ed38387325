// What the record and My page say about this feature's events.

export const materialsEvents = {
  acts: {
    CustodyOffered: 'Offered material',
    LotRegistered: 'Took in material',
    MaterialRegistered: 'Added a material',
    MaterialRequested: 'Asked for material',
    OfferAccepted: 'Accepted material',
    OfferDeclined: 'Turned down an offer',
    OfferWithdrawn: 'Took back an offer',
    RequestDeclined: 'Declined a request',
    RequestWithdrawn: 'Took back a request',
    TransferConfirmed: 'Confirmed a handover',
  },
  recordSentences: {
    MaterialRegistered: '{actor} added {material} to the materials.',
    LotRegistered: '{custodian} took in {what} as lot {lot}.',
    'LotRegistered cause=made': '{custodian} made {what} as lot {lot}.',
    CustodyOffered: '{from} offered {what} (lot {lot}) to {to}.',
    TransferConfirmed: '{by} confirmed the [handover](/transfers/{transfer}) of lot {lot} to {to}.',
    OfferAccepted: '{to} [accepted](/transfers/{transfer}) {what} (lot {lot}) from {from}.',
    'OfferAccepted entered':
      '{actor} recorded a [handover](/transfers/{transfer}) of {what} (lot {lot}) from {from} to {to}, without confirmation from {entered_for}.',
    'OfferAccepted arrival':
      '{to} [accepted](/transfers/{transfer}) lot {lot} from {from}: {what} sent, {arrival_arrived} arrived.',
    OfferDeclined: '{to} turned down {what} (lot {lot}) from {from}.',
    OfferWithdrawn: '{from} took back the offer of lot {lot} to {to}.',
    OfferLapsed: 'The offer of lot {lot} to {to} lapsed.',
    MaterialRequested: '{party} [asked](/requests/{request}) {holder} for {what}.',
  },
  recordLabels: {
    CustodyEntrusted: 'The community took a lot in trust',
    CustodyReturned: 'A lot held in trust was returned',
    Grandfathered: 'Existing lots and offers were checked against a new protocol',
    OwnershipGivenUp: 'A lot was given to the community',
    RequestAnswered: 'A request was answered with an offer',
    RequestLapsed: 'A request lapsed',
    StayJudged: 'A lot’s time limit was checked',
    TrustSettled: 'A lot was no longer held in trust',
  },
};
