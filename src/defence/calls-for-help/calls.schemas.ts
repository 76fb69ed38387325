import { IsString } from 'class-validator';
import { Acknowledgement, integer, objectOf, rowOf, withProperties } from '#http';
import { Doc } from '#validation';
import { NEED_KINDS, OCCASIONS } from './call.events.ts';
import { PLEDGE_STATES, type Pledge, type Tally } from './call.ts';
import { CALL_STATES, type Board } from './calls.queries.ts';
import { callsView } from './calls.view.ts';

const need = objectOf<Tally, 'unit'>(
  {
    need: integer('The need’s number. Send it as `need` to pledge.'),
    kind: { enum: NEED_KINDS, description: 'Whether things or people are needed.' },
    what: { type: 'string', description: 'What is needed.' },
    amount: integer('How much is needed in all.'),
    here: integer('How much has arrived.'),
    onItsWay: integer('How much is pledged and not late.'),
    missing: integer('How much is neither here nor on its way.'),
  },
  { unit: { type: 'string', description: 'What the amounts are counted in.' } },
);

const appeal = {
  title: { type: 'string', description: 'The appeal in one line.' },
  where: { type: 'string', description: 'Where helpers should come.' },
  until: { type: 'string', format: 'date-time', description: 'When help is no longer needed.' },
  needs: { type: 'array', items: need, description: 'The needs, and how far each one is met.' },
};
const message = 'What else helpers should know.';
const state = { enum: CALL_STATES, description: '`enough` while nothing is missing. A late pledge reopens the call.' };

export const board = objectOf<Board>({ ...appeal, message: { type: ['string', 'null'], description: message }, state });

export const callRow = rowOf(
  callsView.tables.call,
  {
    ...appeal,
    key: { format: 'uuid', description: 'The call’s id.' },
    occasion: { enum: OCCASIONS, description: 'What the help is for.' },
    subject: 'Id of the incident, the gathering, or the proposal that called the rally.',
    by: 'Id of the member who called for help.',
    message,
    isPublic: 'Whether its gathering’s public page shows its needs and its link while it runs.',
    openedAt: 'When help was called for.',
    endedAt: 'When an organiser ended it, its incident was closed or its gathering was cancelled; otherwise null.',
  },
  { state },
);

const pledged = {
  need: integer('The number of the need.'),
  amount: integer('How much was pledged; once it is here, how much came.'),
  dueAt: { type: 'string', format: 'date-time', description: 'When the helper said they would be there.' },
  state: {
    enum: PLEDGE_STATES,
    description:
      'The status of the pledge. If its gathering has moved, it is `unconfirmed`, and counts as missing, until its helper says that they are still coming.',
  },
};

export const ownPledge = objectOf<Pledge>(pledged);

const pledgeRow = rowOf(callsView.tables.pledge, {
  ...pledged,
  key: { format: 'uuid', description: 'The pledge’s id.' },
  call: 'The call’s id.',
  by: 'Id of the person who pledged; null without an account.',
  name: 'The name that was given with the pledge, if any.',
});

export const callWithPledges = withProperties(callRow, {
  code: { type: 'string', description: 'The secret part of the link to share, which is `/help/{call}/{code}`.' },
  pledges: {
    type: 'array',
    items: pledgeRow,
    description: 'Oldest first, without withdrawn and removed ones.',
  },
});

export class PledgeAnswer extends Acknowledgement {
  @Doc('The code that you need to look up or withdraw the pledge.')
  @IsString()
  readonly receipt: string;

  constructor(done: Acknowledgement, receipt: string) {
    super(done);
    this.receipt = receipt;
  }
}
