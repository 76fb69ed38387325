// API descriptions of the columns that both the custody routes and `/my-page` return.
import { UNITS } from '#kernel';
import { LAPSE_REASON_SCHEMA } from '../impact/grandfathering.ts';
import { DIFFERENCE_STATES } from '../lot-state/tolerance.ts';
import { CUSTODY_MODELS, METHODS, OVERDUE_SCHEMA, PASSES } from '../lot-state/lot.events.ts';
import { REQUEST_STATES } from '../material-custody/request.rows.ts';
import { TRANSFER_STATES } from '../material-custody/transfer.rows.ts';

const id = { type: 'string', format: 'uuid' };

export const LOT_COLUMNS = {
  key: { ...id, description: 'The lot’s id.' },
  number: 'The number on its label: the first eight characters of its id.',
  unit: { enum: UNITS },
  method: { enum: METHODS, description: 'How the quantity was determined.' },
  model: { enum: CUSTODY_MODELS, description: 'The ISO 22095 chain-of-custody model.' },
  requests: { type: 'array', items: id, description: 'Ids of the requests awaiting an answer.' },
  leaveBy: 'When it must leave its custodian, if a clause limits its stay.',
  overdue: OVERDUE_SCHEMA,
  instrument: 'The instrument used to weigh or count it.',
  ticket: 'Number of the weighbridge ticket or count sheet.',
  owner: 'The owner’s id: the community, a member or a registered party.',
  custodian: 'Id of the party that holds the lot and is responsible for it.',
  inTrustFor: 'Id of the suspended or former member for whom the community holds the lot in trust, if any.',
  heldFrom: 'When the current custodian took it over, even if that was entered later. For a heap, its earliest load.',
  limitsFrom: 'When the takeover was entered. A clause’s time limit counts from then.',
  location: 'Where the lot is.',
  place: 'Id of that place, if it is a registered one.',
  container: 'Id of the container that the lot is packed in, if any.',
  mergedInto: 'Id of the lot that it was merged into, if any. Its own amount is then zero.',
  madeOf: {
    type: 'array',
    items: { type: 'string' },
    description: 'Codes of the materials that went into it and whose restrictions it carries, if any.',
  },
  provenance: 'Where the material came from. Empty if the load was entered with a member and no source.',
  transfer: 'Id of the open offer, if any.',
  offeredTo: 'Id of the open offer’s recipient, if any.',
};

export const TRANSFER_COLUMNS = {
  key: { format: 'uuid', description: 'The transfer’s id.' },
  passes: { enum: PASSES, description: 'Whether the recipient gets only custody of the lot, or ownership too.' },
  state: { enum: TRANSFER_STATES, description: 'The status of the transfer.' },
  because: LAPSE_REASON_SCHEMA,
  confirmedBy: {
    type: 'array',
    items: { type: 'string', format: 'uuid' },
    description: 'Ids of the people who confirmed the offer as a second person.',
  },
  from: 'Id of the party that held the lot when it was offered.',
  owner: 'Id of the party that owned the lot when it was offered.',
  to: 'The recipient’s id.',
  request: 'Id of the request that the offer answers, if any.',
  offeredBy: 'Id of the person who made the offer.',
  offeredAt: 'When the offer was made.',
  expiresAt: 'When the offer expires; null if it has no deadline.',
  settledBy: 'Who accepted, declined or otherwise ended the offer; null while it is open.',
  settledAt: 'When the offer was accepted or ended; null while it is open.',
  amount:
    'The amount offered, as a decimal, after any correction of its load. All amounts of a transfer have the same unit.',
  unit: { enum: UNITS },
  arrived: 'The amount that arrived, as corrected, including any refused part; null unless the offer was accepted.',
  buyersWeight:
    'What the receiver’s scale showed, if that is known. No keeper’s correction replaces a weight that the receiver entered.',
  accepted:
    'The amount that changed hands, as corrected; null unless the offer was accepted. A return is a transfer of its own.',
  refused: 'The amount of the refused part, if any.',
  refusedLot: 'Id of the lot that the refused part became, if any.',
  reason: 'What the receiver said was wrong with the load, if anything.',
  evidence: {
    type: 'array',
    items: { type: 'string' },
    description: 'SHA-256 hashes of the receiver’s photos, if any.',
  },
  place: 'Id of the place where the load was received, if one was named.',
  sentAt: 'When the load left, if the offer stated it.',
  arrivedAt: 'When the load arrived, if the acceptance stated it.',
  difference: {
    enum: [...DIFFERENCE_STATES, null],
    description:
      'The status of the difference between the amounts offered and arrived, if any. An `open` one waits for the giver’s answer.',
  },
  explanation: 'The giver’s answer to the difference, if any.',
  explainedBy: 'Id of the person who gave that answer.',
  explainedAt: 'When that answer was given.',
  enteredBy:
    'Id of the keeper who recorded the handover for somebody without an account, or as the return of a loan, if one did.',
  enteredFor: {
    type: 'array',
    items: id,
    description: 'Ids of the parties that the keeper recorded it for, if any. They did not confirm it.',
  },
};

export const REQUEST_COLUMNS = {
  because: LAPSE_REASON_SCHEMA,
  key: { format: 'uuid', description: 'The request’s id.' },
  state: { enum: REQUEST_STATES, description: 'The status of the request.' },
  party: 'Id of the party making the request.',
  lot: 'Id of the lot requested; null if the request is for an amount of a material.',
  amount: 'The amount requested, as a decimal; null if the request is for a lot.',
  unit: { enum: [...UNITS, null] },
  holder:
    'Id of the party that has to answer: the lot’s custodian, or else the community. It changes if the lot ' +
    'changes hands while the request is open.',
  purpose: 'What the party wants the material for.',
  transfer: 'Id of the offer that fulfils the request, if any.',
  loads: {
    type: 'array',
    items: id,
    description: 'Ids of all offers made for the request, oldest first, whatever became of them.',
  },
  requestedBy: 'Id of the person who made the request.',
  requestedAt: 'When the request was made.',
};
