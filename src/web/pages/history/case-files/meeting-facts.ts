// What a meeting's case file states because its entries cannot show it.
import { communityView } from '#community';
import { findInvited, listLapsedRecords, type Minutes } from '#governance';
import { readRecordTables } from '#web/pages/governance/council-table/standing.ts';
import type { Visit } from '#web/visit.ts';

export async function readMeetingFacts(reader: Visit, text: Minutes['text']) {
  const began = text.called && text.began;
  const then = began === undefined ? undefined : await reader.atPosition(began).read(communityView);
  const lapsed = text.council && listLapsedRecords(await readRecordTables(reader), text.session, reader.now);
  return { ...(then && findInvited(then, text)), ...(lapsed && { lapsed }) };
}
