// Command classes that pages take forms for. Worker threads load index.ts, and could not load these.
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
