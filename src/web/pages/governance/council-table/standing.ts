// Says how a record stands, for the pages that lead with that.
import { readsCommunity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { verdictOn, type RecordStanding } from '#governance/proposal-state/record-standing.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { findRecordInPlaceOf, type RecordTables } from '#governance/sessions/records/standing.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';

export const readRecordTables = async (visit: Visit): Promise<RecordTables> => ({
  governance: await visit.read(protocolStatusView),
  sessions: await visit.read(sessionsView),
  community: visit.people,
});

export function nameStanding({ words: { councilTable, room } }: Visit, standing: RecordStanding): string {
  const { carried, notCarried: rejected } = room.result;
  return { carried, rejected, unconfirmed: councilTable.unconfirmed, void: councilTable.doesNotCount }[
    verdictOn(standing)
  ];
}

/** The state of a proposal that stands and falls with its record. Only members learn of a record before it counts. */
export function describeRecordInPlaceOf(visit: Visit, tables: RecordTables, row: ProposalRow): string | undefined {
  const standing = readsCommunity(visit.viewer) && findRecordInPlaceOf(tables, row, visit.now);
  return standing ? nameStanding(visit, standing) : undefined;
}
