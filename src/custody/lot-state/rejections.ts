// Rejections for lots, offers and requests, and those that several of custody's features share.
import { defineRejections } from '#kernel';

export const custodyRejections = defineRejections({
  NoSuchLot: [404, 'this lot could not be found', 'Check the link, or look for it in the list.'],
  MayNotTakeIn: [
    403,
    'you cannot register a lot for this holder',
    'Unless you are a keeper, you must act for the member or facility that holds it. Ask a keeper to register it.',
  ],
  NothingThere: [422, 'a lot cannot be empty', 'Enter a quantity greater than zero.'],
  PiecesAreWhole: [422, 'pieces are counted in whole numbers', 'Enter a whole number, or choose another unit.'],
  MethodDoesNotFit: [
    422,
    'the measuring method does not match the unit',
    'Mass is weighed and pieces are counted. Change the method or the unit, or mark the quantity as an estimate.',
  ],
  CannotHold: [
    422,
    'this person or party cannot hold material here',
    'Choose the community, a member in good standing or a registered party. If they already own or hold the lot, it must be handed over first.',
  ],
  NotTheCustodian: [
    403,
    'only the lot’s current holder, or someone acting for them, can do this',
    'Check who holds it now and ask them.',
  ],
  NotTheOwner: [
    403,
    'you cannot sell this lot or give it away, because it belongs to someone else',
    'Offer custody only, or return it to its owner.',
  ],
  NotTheRecipient: [
    403,
    'only the recipient, or someone acting for them, can answer this offer',
    'Ask them to accept or decline it.',
  ],
  SaleLeavesAsAWhole: [
    409,
    'this lot is a line of a sale that needs a second person, and it leaves with the other lines',
    'Confirm, complete or withdraw it on the sale’s page.',
  ],
  NotTheirsToTake: [
    409,
    'this lot was sold or handed over to somebody else',
    'If someone else is collecting it for them, have that handover recorded first.',
  ],
  InAnotherName: [
    403,
    'you are acting for a party that has no say in this step',
    'Try again in your own name, or for the party concerned.',
  ],
  OfferedToItsHolder: [422, 'the recipient already holds this lot', 'Choose someone else.'],
  HeldInTrust: [
    409,
    'this lot is held in trust for a suspended member',
    'Wait until their suspension or their membership ends.',
  ],
  AlreadyOffered: [409, 'this lot is already on offer', 'Wait for the answer, or withdraw that offer first.'],
  NoSuchOffer: [
    409,
    'this offer is not open',
    'It may have been answered or withdrawn, or it may have expired. Reload to see where things stand.',
  ],
  OfferEndsInThePast: [422, 'this deadline has passed', 'Choose a later one.'],
  OfferExpired: [409, 'this offer has expired', 'Ask the holder to offer the lot again.'],
  CustodyHasMoved: [409, 'the lot has changed hands since it was offered', 'Ask its current holder for a new offer.'],
  DeniedByProtocol: [
    422,
    'a protocol in force forbids this',
    'Read the clause to see what it allows. Any member can propose changing it.',
  ],
  DeniedByBarrier: [
    422,
    'a barrier currently blocks this material from moving',
    'Wait until the barrier ends. Any member can propose lifting it sooner.',
  ],
  MayNotConfirm: [
    403,
    'only a member in good standing can confirm a handover',
    'Ask one who has the role the clause requires.',
  ],
  OwnOffer: [403, 'you made this offer, so you cannot also confirm it', 'Ask another member.'],
  ConfirmedAlready: [409, 'you have already confirmed this handover', 'You do not need to do anything else.'],
  MayNotRequest: [
    403,
    'you are not currently authorised to handle requests for this party',
    'Ask a steward to appoint you. Only registered parties make requests, and not once they are expelled.',
  ],
  HeldAlready: [409, 'your party already holds this lot', 'There is no need to request it.'],
  NoSuchRequest: [404, 'this request could not be found', 'Check the link, or look for it in the list.'],
  RequestSettled: [409, 'this request is no longer open', 'Reload to see where things stand.'],
  RequestBeingAnswered: [
    409,
    'an offer has already been made for this request',
    'Answer or withdraw that offer first.',
  ],
  RequestIsForAnother: [
    422,
    'this request is for another lot or from another party',
    'Offer the requested lot to the party that asked for it.',
  ],
  OnlyTheServiceLapses: [
    403,
    'this step cannot be taken by hand or ahead of time',
    'The service handles this automatically, so you do not need to do anything.',
  ],
  NothingAccepted: [
    422,
    'that leaves nothing to accept',
    'Check the amounts. If nothing arrived, or you refuse all of it, decline the offer.',
  ],
  RefusedMoreThanOffered: [422, 'you cannot refuse more than was offered', 'Check the amounts, or decline the offer.'],
  FarMoreThanOffered: [
    422,
    'that is more than twice the amount offered',
    'Check the scale and the unit. If the amount is right, decline the offer and ask for a corrected one.',
  ],
  RefusedPartNeedsReason: [
    422,
    'you have not said why you are refusing part of the load',
    'Give a reason, so the giver knows what was wrong.',
  ],
  AskForLotOrMaterial: [
    422,
    'a request is either for a lot or for an amount of a material',
    'Leave out the lot, or the material and amount.',
  ],
  NotTheRequestedMaterial: [
    422,
    'the request is for a different material',
    'Choose a lot of the material that was requested.',
  ],
  OnlyKeepersAnswer: [403, 'only a keeper can answer a request made to the community', 'Ask a keeper to answer it.'],
  LotIsOnLoan: [
    409,
    'this lot is on loan, so it cannot be lent again or mixed with another',
    'It has to go back to its lender first.',
  ],
  LotMustTravelAlone: [
    422,
    'this lot would count towards a quota, a ration or a share, so it cannot be handed over in a container',
    'The holder can take it out and offer it separately, after withdrawing any offer of the container.',
  ],
  FacilityNotInUse: [
    409,
    'this facility is not in use',
    'Choose another one. Unless it is closed, a steward or one of its representatives can put it into use.',
  ],
  FacilityDoesNotTake: [
    422,
    'this facility does not take that material',
    'Choose another facility, or ask a steward or one of its representatives to add the material.',
  ],
});
