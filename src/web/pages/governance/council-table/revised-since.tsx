// Shows whoever records a vote, or vouches for it, how the proposal was revised after the meeting began.
import type { Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { TextChanges } from '../deliberation/amendment.page.tsx';
import { readFieldSources } from '../proposals/text-fields.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

/** Only for members. A proposal that was written after the meeting began is compared with its first text. */
export async function renderRevisedSince(visit: Visit, row: ProposalRow, heldAt: Instant) {
  const { revision } = await visit.read(textsView);
  const all = [...revision.scan({ proposal: row.key })].toSorted((a, b) => a.revision - b.revision);
  const later = all.filter((one) => one.revision > 1 && one.writtenAt > heldAt);
  const [before, last] = [all.at(-later.length - 1), later.at(-1)];
  if (!before || !last) return null;
  const { revised, revisedAt } = visit.words.tableRecord;
  const sources = await readFieldSources(visit);
  return (
    <TextChanges sources={sources} title={revised({ title: row.title })} before={before} after={last}>
      <p>{revisedAt({ times: visit.say.list(later.map(({ writtenAt }) => visit.say.dayAndTime(writtenAt))) })}</p>
    </TextChanges>
  );
}
