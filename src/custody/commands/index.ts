// The command classes that pages have forms for. They are not in the main index, because worker threads cannot load
// them.
export {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  OfferCustody,
  RegisterLot,
  WithdrawOffer,
} from '../lots/lot.commands.ts';
export { IsWasteCode, RegisterMaterial } from '../lots/material.commands.ts';
export { DeclineRequest, RequestMaterial, WithdrawRequest } from '../lots/request.commands.ts';
export { GiveUpOwnership } from '../trust/trust.commands.ts';
export { RegisterPlace } from '../movements/place.commands.ts';
export { FileReport } from '../limits/report.commands.ts';
