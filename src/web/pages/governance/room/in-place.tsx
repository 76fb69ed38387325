// Lets the steward who admits a proposal put it on an agenda, in the place of the item that it was written for.
import { toValidatedCommand, type LogReader } from '#http';
import { PostForm, Select } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { itemIdOf } from '#governance/sessions/agenda.ts';
import { sessionRejections } from '#governance/sessions/rejections.ts';
import { ReviseAgenda } from '#governance/sessions/session.commands.ts';
import { announceBy, checkBody } from '#governance/room/notice.ts';
import { findMeetingFor, listVotingMeetings } from '#governance/room/room.queries.ts';
import { readRoomTables, titleOfMotion } from './room.ts';

export interface ReplaceableItem {
  /** The ids of its meeting and of itself, with a slash between them. */
  readonly key: string;
  readonly label: string;
  /** Whether the proposal was written from this item's link. */
  readonly isMeant: boolean;
}

/** The plain items of the meetings for which a proposal can still be announced. None if it is on an agenda already. */
export async function listReplaceableItems(visit: Visit, row: ProposalRow, log: LogReader): Promise<ReplaceableItem[]> {
  const tables = await readRoomTables(visit);
  if (findMeetingFor(tables, row, visit.now)) return [];
  const meetings = listVotingMeetings(tables, visit.now).filter(
    (one) => !checkBody(row, one) && visit.now < announceBy(one, tables.rules),
  );
  const [drafted] = log.readStream(proposalStream(row.key), { limit: 1 });
  const { forItem } = (drafted?.data ?? {}) as { readonly forItem?: string };
  return meetings.flatMap(({ key, title: meeting, beginsAt, agenda }) =>
    agenda
      .filter((item) => 'words' in item)
      .map((item) => ({
        key: `${key}/${itemIdOf(item)}`,
        label: visit.words.room.inPlace.item({
          words: titleOfMotion(item.words),
          meeting,
          day: visit.say.day(beginsAt),
        }),
        isMeant: itemIdOf(item) === forItem,
      })),
  );
}

export const findMeantItem = (items: readonly ReplaceableItem[]) => items.find(({ isMeant }) => isMeant);

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly items: readonly ReplaceableItem[];
}

export function AdmitInPlaceForm({ visit, row, items }: Props) {
  if (items.length === 0) return null;
  const { label, hint, choose, submit } = visit.words.room.inPlace;
  const meant = findMeantItem(items);
  const options = [['', choose] as const, ...items.map((item) => [item.key, item.label] as const)];
  return (
    <PostForm action={`/proposals/${row.key}/admission`} class="yours in-place">
      <input type="hidden" name="textRevision:number" value={row.textRevision} />
      <Select visit={visit} name="item" label={label} hint={hint} options={options} value={meant?.key} required />
      <button class={meant ? 'btn' : 'btn line'}>{submit}</button>
    </PostForm>
  );
}

/**
 * The command that swaps an item for a proposal. Undefined if that is on the agenda already, as after a double tap.
 * @throws Rejection NoSuchItem
 */
export async function toItemReplacement(
  visit: Visit,
  key: string,
  proposal: string,
): Promise<ReviseAgenda | undefined> {
  const [session = '', replaced] = key.split('/');
  const tables = await readRoomTables(visit);
  const { agenda = [] } = listVotingMeetings(tables, visit.now).find((one) => one.key === session) ?? {};
  const ids = agenda.map(itemIdOf);
  if (ids.includes(proposal)) return undefined;
  if (!agenda.some((item) => 'words' in item && itemIdOf(item) === replaced)) throw sessionRejections.NoSuchItem();
  const kept = agenda.filter((item) => itemIdOf(item) !== replaced);
  return toValidatedCommand(ReviseAgenda, {
    session,
    proposals: [...kept.flatMap((item) => ('proposal' in item ? item.proposal : [])), proposal],
    items: kept.flatMap((item) => ('words' in item ? { id: itemIdOf(item), words: item.words } : [])),
    order: ids.map((id) => (id === replaced ? proposal : id)),
  });
}
