// Proxies on a meeting's page, and the form that names one.
import { isForCouncil } from '#community';
import { commandForm } from '#web/command-form/command-form.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatNames, searchMembersWithSignIn } from '#web/kit/members.ts';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { proxyScope } from '#governance/delegation/delegation.ts';
import { delegationKey } from '#governance/delegation/delegation.view.ts';
import { loadSession } from '../sessions/subject.ts';
import { SendApology } from '#governance/sessions/session.commands.ts';
import { isAhead, type SessionRow, type SessionTables } from '#governance/sessions/sessions.queries.ts';
import { presenceKey, wasAtSession } from '#governance/voting/presence.rows.ts';
import { whyMeetingCannotVote } from '#governance/room/notice.ts';
import { listProxyHolders } from '#governance/room/proxy.queries.ts';
import { NameProxy } from '#governance/room/room.commands.ts';
import { listVotingMeetings } from '#governance/room/room.queries.ts';
import { isReaderPresent, readRoomTables, type RoomProps } from './room.ts';

/** With more holders than this, the page names only those who concern the reader. */
const MAX_HOLDERS_NAMED = 50;

const findOwnProxy = ({ visit, tables, meeting }: RoomProps): string | undefined =>
  tables.delegations.delegation.get(delegationKey(visit.viewer.person ?? '', proxyScope(meeting.key)))?.to;

function hasSentApologies({ attendee }: SessionTables, { key, beginsAt }: SessionRow, person: string): boolean {
  const { isListed, apologisedFor } = attendee.get(presenceKey(key, person)) ?? {};
  return !isListed && apologisedFor === beginsAt;
}

const showsProxies = ({ visit, tables, meeting }: RoomProps): boolean =>
  visit.viewer.member &&
  !visit.isPast &&
  isAhead(meeting) &&
  !isForCouncil(meeting) &&
  tables.rules.delegation?.allowed === true;

/** Somebody who has left early is offered one too. */
export function ProxyOffer(room: RoomProps) {
  const { visit, tables, meeting } = room;
  const { form, change } = visit.words.room.proxy;
  if (!showsProxies(room) || isReaderPresent(room) || whyMeetingCannotVote(meeting, tables.rules, visit.now))
    return null;
  return (
    <ButtonLink variant="secondary" href={`/sessions/${meeting.key}/proxy`}>
      {findOwnProxy(room) ? change : form.title}
    </ButtonLink>
  );
}

/** Tells members who votes for whom, until the meeting is over and its minutes say so. */
export function Proxies(room: RoomProps) {
  if (!showsProxies(room)) return null;
  const { visit, tables, meeting } = room;
  const { proxy: words } = visit.words.room;
  const own = findOwnProxy(room);
  const cap = tables.rules.delegation?.cap ?? Infinity;
  const holders = listProxyHolders(tables, meeting.key);
  const held = holders.find(({ holder }) => holder === visit.viewer.person);
  const named = holders.filter((one) => holders.length <= MAX_HOLDERS_NAMED || one === held || one.holder === own);
  const sentences = named.flatMap(({ holder, isPresent, givers }) => [
    words.holds({ name: visit.capitalisedName(holder), names: formatNames(visit, givers) }),
    meeting.state === 'open' && !isPresent && words.absent({ name: visit.capitalisedName(holder) }),
    hasSentApologies(tables.sessions, meeting, holder) && words.cannotCome({ name: visit.capitalisedName(holder) }),
    givers.length > cap && words.overCap({ cap }),
  ]);
  return (
    <div class="proxies no-print">
      {own && <p>{words.yours({ name: visit.name(own) })}</p>}
      {own && (
        <ActionButton action={`/sessions/${meeting.key}/proxy/revocation`} variant="link">
          {words.takeBack}
        </ActionButton>
      )}
      {held && <p>{words.held({ names: formatNames(visit, held.givers) })}</p>}
      {holders.length > 0 && <p class="soft">{[...sentences.filter(Boolean), words.limits].join(' ')}</p>}
    </div>
  );
}

export const proxyForm = commandForm(NameProxy, {
  path: 'sessions/:session/proxy',
  subject: async (visit) => ({ ...(await loadSession(visit)), details: <p>{visit.words.room.proxy.limits}</p> }),
  text: (words) => words.room.proxy.form,
  pickers: {
    to: async (visit, search, { tables, row }) =>
      (await searchMembersWithSignIn(visit, search))
        .filter(({ id }) => id !== visit.viewer.person)
        .map(({ id, name }) => ({
          id,
          name: hasSentApologies(tables, row, id) ? visit.words.room.proxy.excused({ name }) : name,
        })),
  },
  needsSignIn: 'delegate',
  sequel: ({ session }) => Object.assign(new SendApology(), { session }),
});

/** Tells a holder whose vote they carry, and tells a giver if their proxy cannot come either. */
export async function proxyTasks(visit: Visit): Promise<Task[]> {
  const { person, member } = visit.viewer;
  if (person === undefined || !member || !visit.community?.rules.delegation?.allowed) return [];
  const tables = await readRoomTables(visit);
  const { proxy: words } = visit.words.room;
  const meetings = listVotingMeetings(tables, visit.now);
  const held = meetings.length > 0 ? [...tables.delegations.delegation.scan({ to: person })] : [];
  return meetings.flatMap((meeting) => {
    const { key, title, beginsAt } = meeting;
    const task = { kind: 'proxies', urgency: 'normal', deadline: beginsAt } as const;
    const isThere = (one: string): boolean => wasAtSession(tables.governance, key, one, visit.position);
    const own = findOwnProxy({ visit, tables, meeting });
    const givers = held.filter((one) => one.session === key && !isThere(one.person)).map((one) => one.person);
    const tasks: Task[] = [];
    if (givers.length > 0)
      tasks.push({
        ...task,
        title: words.task({ title, names: formatNames(visit, givers) }),
        action: visit.words.today.waits.sessions.act,
        href: `/sessions/${key}`,
      });
    if (own && !isThere(person) && hasSentApologies(tables.sessions, meeting, own))
      tasks.push({
        ...task,
        title: words.lostTask({ title, name: visit.name(own) }),
        action: words.change,
        href: `/sessions/${key}/proxy`,
      });
    return tasks;
  });
}
