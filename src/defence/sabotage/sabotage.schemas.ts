// The filters and response schemas for sabotage reports.
import { IsIn, IsUUID } from 'class-validator';
import { wordingsOf } from '#community/wordings/wordings.schemas.ts';
import { listOf, rowOf, text } from '#http';
import { DatedListing } from '../day-counts/day-counts.schemas.ts';
import { defenceLogView } from '../defence-log/defence-log.view.ts';
import { INCIDENT_ENDINGS } from '../incidents/index.ts';
import { SABOTAGE_STATES, type SabotageState } from './sabotage.ts';
import { Doc, Optional } from '#validation';
import { pageSchema } from '../defence-log/defence-log.schemas.ts';

const { tables: shapes } = defenceLogView;
const REPORT_FIELDS = {
  key: { format: 'uuid', description: 'The report’s id.' },
  state: {
    enum: SABOTAGE_STATES,
    description: 'How the report stands. An accident or a false alarm overrides a confirmation.',
  },
  evidence: { ...listOf(text()), description: 'SHA-256 hashes of files uploaded with `POST /evidence`.' },
  reporter: 'Id of the person who filed the report.',
  occurredAt: 'When the sabotage happened, if known.',
  needed: 'How many corroborations it takes to confirm the report.',
  corroborations: 'How many members have corroborated it.',
  reportedAt: 'When the report was filed.',
  confirmedAt: 'When the report was confirmed; null until then.',
  facility: 'Id of the facility; null if the report names a place.',
  place: 'Id of the place; null if the report names a facility.',
  location: 'The name of that place at the time; null if the report names a facility.',
  outcome: { enum: [...INCIDENT_ENDINGS, null], description: 'How the report’s incident ended; null until it has.' },
  awaitsWitnesses: 'Whether members are asked to corroborate it: until it is confirmed or its incident is closed.',
  correctedAt: 'When its author last corrected it or withdrew their words; null if they never did.',
  isWithdrawn: 'Whether its author has withdrawn their words.',
  isAccident: 'Whether its incident was closed as an accident.',
  isSuspected: 'Whether it counts as sabotage: false after an accident or a false alarm.',
  agreedAt:
    'When the accident or false alarm was agreed; otherwise null. Only their authors and auditors then get the words.',
};
const DECRYPTED_STATEMENT = {
  statement: {
    type: ['string', 'null'],
    description: 'The person’s statement; null if there is none, or it was withdrawn or erased. See also `agreedAt`.',
  },
};
export const reportRow = rowOf(shapes.sabotage, REPORT_FIELDS, {
  ...DECRYPTED_STATEMENT,
  reporter: { type: ['string', 'null'], description: `${REPORT_FIELDS.reporter} Null only for a read key.` },
});
export const reportPage = rowOf(shapes.sabotage, REPORT_FIELDS, {
  ...DECRYPTED_STATEMENT,
  corroborators: {
    ...pageSchema(
      rowOf(
        shapes.corroboration,
        {
          by: 'Id of the member who corroborated it.',
          at: 'When they corroborated it.',
          isWithdrawn: 'Whether they have withdrawn their words. Their corroboration stays.',
          key: '`<report id>/<person id>`.',
        },
        {
          ...DECRYPTED_STATEMENT,
          isOfEarlierWording: { type: 'boolean', description: 'Whether the report has been changed since.' },
        },
      ),
    ),
    description: 'A page of the report’s corroborations.',
  },
  wordings: wordingsOf(shapes.reportWording, {
    text: 'The statement; null for a withdrawal, or if it was erased.',
    occurredAt: 'When the sabotage happened according to this wording, if it says.',
  }),
});

export class SabotageListing extends DatedListing {
  @Doc('Only reports about the facility with this id.')
  @Optional()
  @IsUUID()
  readonly facility?: string;

  @Doc('Only reports in this state. By default, those that are `reported` or `confirmed`.')
  @Optional()
  @IsIn(SABOTAGE_STATES)
  readonly state?: SabotageState;
}
