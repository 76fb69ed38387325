// Response schemas for summaries, patterns and members' reports.
import { IsUUID } from 'class-validator';
import { count, listOf, objectOf, rowOf, uuid } from '#http';
import { UNITS, type Quantity } from '#kernel';
import { Doc, Optional } from '#validation';
import { DatedListing } from '../day-counts/day-counts.schemas.ts';
import {
  LATEST_ENTRIES,
  PATTERN_KINDS,
  type Pattern,
  type PatternEntry,
  type PatternWithEntries,
} from './patterns.queries.ts';
import { CHANNELS } from './report.ts';
import { ENTRY_KINDS, siphoningTables } from './siphoning.tables.ts';
import { FOLLOW_UP_DAYS } from './siphoning.view.ts';
import type { MaterialSummary, Summary } from './summaries.queries.ts';

const material = { type: 'string', description: 'The material’s code.' };
const asked = count('How often they asked, including every time they were refused.');
const refused = count('How many of their requests and acceptances were refused.');
const quantity = objectOf<Quantity>({
  amount: { type: 'string', description: 'An exact decimal.' },
  unit: { enum: UNITS, description: 'A UN/CEFACT unit code.' },
});

const materialSummary = objectOf<MaterialSummary>({
  material,
  asked,
  refused,
  refusedBy: listOf(
    objectOf<MaterialSummary['refusedBy'][number]>({
      rule: { type: 'string', description: 'A protocol’s code or a barrier’s id.' },
      refused: count('How often this rule refused them.'),
    }),
    'The rules behind the refusals. One refusal can have several.',
  ),
  received: listOf(
    quantity,
    'What was handed over to the party and its affiliates, except among themselves: one total each for mass, ' +
      'volume and pieces.',
  ),
});

const pattern = {
  kind: {
    enum: PATTERN_KINDS,
    description: `What followed a refusal: another one, an affiliate’s request, or a member’s handover within ${FOLLOW_UP_DAYS} days.`,
  },
  material,
  party: uuid('Id of the party that was refused.'),
  later: uuid('Id of the party that asked for the material afterwards, or received it.'),
};

const entry = objectOf<PatternEntry, 'member'>(
  {
    kind: { enum: ENTRY_KINDS, description: 'What kind of entry it is.' },
    id: uuid('Id of the request, the refused request or the transfer.'),
    party: uuid('Id of the party that asked or received.'),
    quantity: { ...quantity, description: 'How much was asked for or received.' },
    position: count('Its position in the log.'),
    at: { type: 'string', format: 'date-time', description: 'When it was recorded.' },
  },
  { member: uuid('For a handover: id of the member who held or sold the lot.') },
);

const buildSummarySchema = (patterns: object) =>
  objectOf<Summary & { readonly trend: readonly number[] }>({
    party: uuid('Id of the outside party.'),
    affiliates: listOf(uuid('A party’s id.'), 'Its affiliates, which all figures include. Empty for representatives.'),
    asked,
    refused,
    reports: count('How many attempts members reported. No other figure includes them. 0 for representatives.'),
    materials: listOf(materialSummary, 'The figures for each material, the most often refused first.'),
    patterns: listOf(
      patterns,
      'What happened after refusals. These are observations, and prove nothing. Empty for representatives.',
    ),
    trend: listOf(
      count('The number of refusals in one week.'),
      'Refusals in each of the last eight weeks, oldest first.',
    ),
  });

export const summary = buildSummarySchema(objectOf<Pattern>(pattern));

export const summaryWithEntries = buildSummarySchema(
  objectOf<PatternWithEntries>({
    ...pattern,
    entries: listOf(entry, `The latest ${LATEST_ENTRIES} entries and the refusals that they followed, oldest first.`),
    hasMore: { type: 'boolean', description: 'Whether older entries were left out.' },
  }),
);

export const reportRow = rowOf(siphoningTables.report, {
  key: { format: 'uuid', description: 'The report’s id.' },
  reporter: 'Id of the member who reported it.',
  channel: { enum: CHANNELS, description: 'Where the attempt was made.' },
  party: 'Id of the outside party; null if it is unknown or not registered.',
  material: 'Code of the material they wanted; null if the member chose none.',
  statement: { type: ['string', 'null'], description: 'What the member said happened; null if they were erased.' },
  occurredAt: 'When it happened, according to the member.',
  reportedAt: 'When it was reported.',
});

export class ReportedAttemptListing extends DatedListing {
  @Doc('Only reports about the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;
}
