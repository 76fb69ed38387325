// Response schemas of the routes for adopting protocols.
import { CLAUSES } from '#governance/proposal-state/clause.commands.ts';
import { StatedOrigin } from '#governance/proposals/measure.commands.ts';
import { count, instant, listOf, objectOf, orNull, text } from '#http';
import { StatedFileMaterial, StatedFileParty } from './adoption.commands.ts';
import type { LeftOut, MatchResult } from './matching.ts';
import { FORMAT, type ProtocolRecord, type SharedProtocol } from './protocol-file.ts';

const record = objectOf<ProtocolRecord>({
  enactedAt: instant('When this text came into force.'),
  until: orNull(instant(), 'The protocol’s expiry date, if it has one.'),
  endedAt: orNull(instant(), 'When it ceased to apply; null while it is in force.'),
  vote: orNull(
    objectOf<NonNullable<ProtocolRecord['vote']>, 'council'>(
      {
        yes: count('Votes for it.'),
        no: count('Votes against it.'),
        abstain: count('Abstentions.'),
        roll: count('How many people could vote.'),
      },
      { council: { type: 'boolean', enum: [true], description: 'Present if the council voted, and not the members.' } },
    ),
    'The vote that enacted this text; null if it was chosen from several options, or if decisions are visible ' +
      'only to members.',
  ),
  effect: orNull(
    objectOf<NonNullable<ProtocolRecord['effect']>>({
      refused: count('How many attempts to get material the protocol has refused, under any of its texts.'),
      parties: count('How many parties made those attempts.'),
      deniedOffers: count('How many sales and other offers it has refused, besides those attempts.'),
    }),
    'What the protocol has done; null unless the charter makes totals public.',
  ),
  origin: orNull(StatedOrigin, 'Where this community got the protocol from, even if it has amended it since.'),
});

export const sharedProtocolAnswer = objectOf<SharedProtocol>({
  format: { ...text('The file’s format and version.'), enum: [FORMAT] },
  source: { allOf: [StatedOrigin], description: 'This community, and the protocol’s code and page here.' },
  title: text('The protocol’s title.'),
  prose: text('Its text and reasons.'),
  clauses: listOf({ oneOf: Object.values(CLAUSES) }, 'Its clauses, with placeholders for the ids of parties.'),
  materials: listOf(StatedFileMaterial, 'The materials that the clauses name.'),
  parties: listOf(StatedFileParty, 'The parties that the clauses name.'),
  record: { ...record, description: 'How the protocol has fared here.' },
});

const leftOut = objectOf<LeftOut>({
  clause: text('The clause’s id.'),
  whole: { type: 'boolean', description: 'Whether the whole clause is gone, because it would apply to nothing.' },
  materials: listOf({ type: 'string' }, 'The materials that were left out of it, by their codes in the file.'),
  parties: listOf(
    { type: 'string', format: 'uuid' },
    'The parties that were left out of it, by their ids in the file.',
  ),
  protocols: listOf({ type: 'string' }, 'Codes of the protocols that its mandates depended on. Mandates are left out.'),
});

export const matchedAnswer = objectOf<MatchResult>({
  draft: { type: 'object', description: 'The body to send to `POST /proposals`.' },
  leftOut: listOf(leftOut, 'Every clause that could not be carried over in full.'),
});
