// The agenda on a session's page, where members add items and the chair takes the minutes.
import type { ComponentChildren } from 'preact';
import { ActionButton } from '#web/kit/action-button.tsx';
import { buttonClass, ButtonLink } from '#web/kit/button-link.tsx';
import { ConcurrentEditGuard } from '#web/kit/editing.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { PublicNote } from '#web/kit/public-note.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { isElection } from '#governance/proposal-state/measure.ts';
import { UnableToVoteWarning } from '../paper-votes/entering/entering.page.tsx';
import { ItemOutcome, RecordVoteLink } from '../council-table/on-meeting.tsx';
import { listRecordedVotes } from '../council-table/records.ts';
import { itemOf } from '#governance/proposal-state/table-vote.ts';
import { isRenewal } from '#governance/protocol-status/rivals.queries.ts';
import { ItemInRoom } from '../room/item.tsx';
import type { RoomProps } from '../room/room.ts';
import { Wording } from '../room/vote.tsx';
import { callShowOfHandsPath, HandsProgress } from '../show-of-hands/hands.page.tsx';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { writtenOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { describeOutcome } from '#governance/sessions/paper/outcomes.ts';
import type { AllowedSessionActions } from '#governance/sessions/possible.ts';
import { emergencyRuleOf } from '#governance/sessions/session.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';
import type { AgendaItemOnPage } from './agenda.ts';
import { voiceOf } from './minutes/lines.tsx';
import { publicIfSessionIs } from './subject.ts';

export interface SessionPageData {
  readonly row: SessionRow;
  readonly tables: SessionTables;
  readonly governance: GovernanceTables;
  readonly present: number;
  readonly room: RoomProps;
  /** The vote that is under way in the room, or its last result. */
  readonly leading: ProposalRow | undefined;
  readonly leadingSection: ComponentChildren;
  readonly items: readonly AgendaItemOnPage[];
  readonly possible: AllowedSessionActions;
  /** This page's public URL. */
  readonly address: string;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
}

export interface SessionProps {
  readonly visit: Visit;
  readonly seen: SessionPageData;
}

type ItemProps = SessionProps & { readonly item: AgendaItemOnPage };

/** Without `item`: for what came up outside the agenda. */
function OutcomeLinks({ visit, seen: { row, room }, item }: SessionProps & { readonly item?: AgendaItemOnPage }) {
  const { councilTable, minutes } = visit.words;
  return (
    <p class="outcome-links no-print">
      <RecordVoteLink {...room} item={item} />
      <a
        class={row.council ? undefined : buttonClass({ variant: 'secondary' })}
        href={`/sessions/${row.key}/agreements${item ? `?item=${item.id}` : ''}`}
      >
        {row.council ? councilTable.giveTask.title : minutes.record.title}
        <span class="unseen">: {item ? item.title : minutes.other}</span>
      </a>
    </p>
  );
}

/** The form on which the session's chair notes an item's outcome until the minutes are approved. */
function NoteForm({ visit, seen: { row }, item: { id: itemId, note, proposal } }: ItemProps) {
  const { note: words } = visit.words.sessions;
  const typed = visit.refused?.typed.get('itemId') === itemId ? visit.refused?.typed.get('note') : undefined;
  // The error summary links to a field by its name, so the field in a refused form gets the id `note`.
  const id = typed === undefined ? `note-${itemId}` : 'note';
  return (
    <details class="reply no-print" id={`noting-${itemId}`} open={typed !== undefined}>
      <summary>{note === undefined ? words.write : words.change}</summary>
      <PostForm action={`/sessions/${row.key}/notes`}>
        <input type="hidden" name="itemId" value={itemId} />
        <ConcurrentEditGuard visit={visit} saved={note} cameBack={typed !== undefined}>
          <UserText>{note}</UserText>
        </ConcurrentEditGuard>
        <label for={id}>{words.label}</label>
        {proposal && <p class="hint">{words.decidesNothing}</p>}
        <PublicNote visit={visit} when={publicIfSessionIs(visit, row.key, proposal?.key)} scope="field" />
        <textarea class="f" id={id} name="note" rows={3} required>
          {typed ?? note ?? ''}
        </textarea>
        <button class="btn">{words.save}</button>
      </PostForm>
    </details>
  );
}

/**
 * The button that puts a proposal to an emergency vote. It warns if too few people have checked in, because the vote
 * would then not open.
 */
function PutToVoteForm({ visit, seen: { row, present }, proposal }: SessionProps & { readonly proposal: string }) {
  const { community, people, say } = visit;
  const { sessions } = visit.words;
  const { n = 0, d = 1 } = (community && emergencyRuleOf(community))?.presence ?? {};
  const needed = Math.max(1, Math.ceil((people.member.count({ status: 'member' }) * n) / d));
  return (
    <PostForm action={`/sessions/${row.key}/votes`}>
      <input type="hidden" name="proposal" value={proposal} />
      <p>{present < needed ? <b>{sessions.tooFew({ needed: say.number(needed) })}</b> : sessions.voteHint}</p>
      <button class={present < needed ? 'btn line' : 'btn'}>{sessions.vote}</button>
    </PostForm>
  );
}

/** Says whether this session will decide the proposal by a show of hands or only discuss it. */
function ItemShowOfHandsStatus({ visit, seen: { row, possible }, item }: ItemProps) {
  const { proposal, hands, handsCallable } = item;
  const words = visit.words.sessions.hands;
  if (hands) return <HandsProgress visit={visit} seen={hands} />;
  if (!proposal || handsCallable === undefined) return null;
  if (!handsCallable) return <p class="soft">{words.tooLate}</p>;
  return (
    <div class="no-print">
      <p class="soft">{words.notCalled}</p>
      {possible.revise && !visit.isPast && (
        <ButtonLink variant="secondary" href={callShowOfHandsPath(proposal.key, row)}>
          {words.call.title}
        </ButtonLink>
      )}
    </div>
  );
}

/** Whether the item's own proposal has a record, which then says where it stands. */
const isRecorded = ({ id, votes }: AgendaItemOnPage): boolean => votes.some(({ row }) => row.key === id);

function ItemTitle({ visit, seen, item }: ItemProps) {
  const { title, proposal, words, line } = item;
  const { sessions } = visit.words;
  if (!proposal) return <b>{words ?? sessions.unseen}</b>;
  return (
    <>
      <a href={visit.to(`/proposals/${proposal.key}`)}>{title ?? sessions.unseen}</a>
      {isRenewal(seen.governance, proposal) && <span>{visit.words.decisions.renewal}</span>}
      {title !== proposal.title && <span>{sessions.item.retitled({ title: proposal.title })}</span>}
      {!isRecorded(item) && <span>{line}</span>}
    </>
  );
}

function RatifyLink({ visit, item }: ItemProps) {
  if (visit.isPast || !visit.viewer.member) return null;
  const href = `/proposals/new?kind=ratify-emergency&decision=${item.proposal?.key}`;
  return (
    <ButtonLink variant="secondary" class="no-print" href={href}>
      {visit.words.sessions.ratify}
    </ButtonLink>
  );
}

function ItemActions({ visit, seen, item }: ItemProps) {
  const { sessions, decisions } = visit.words;
  const { row, possible } = seen;
  const { proposal, words, isAwaited, by } = item;
  const at = `/sessions/${row.key}`;
  // Until the meeting is over, its agenda can be revised as a whole.
  const isCorrectable = (possible.note && row.state === 'closed') || possible.beginAfterwards;
  const isOwnItem = words !== undefined && by !== undefined && by === visit.viewer.person;
  return (
    <>
      {proposal && isAwaited && (
        <p class="no-print">
          <ButtonLink href={`/proposals/${proposal.key}`}>{decisions.vote}</ButtonLink>
        </p>
      )}
      {proposal && possible.vote.includes(proposal.key) && (
        <PutToVoteForm visit={visit} seen={seen} proposal={proposal.key} />
      )}
      {possible.note && <OutcomeLinks visit={visit} seen={seen} item={item} />}
      {possible.note && <NoteForm visit={visit} seen={seen} item={item} />}
      {isCorrectable && words !== undefined && !item.isTakenOff && (
        <p class="no-print">
          <a href={`${at}/items/${item.id}/wording`}>
            {visit.words.minutes.reword.title}
            <span class="unseen">: {words}</span>
          </a>
        </p>
      )}
      {isOwnItem && row.state === 'convened' && (
        <ActionButton action={`${at}/items/withdrawal`} values={{ words }} variant="link" class="no-print">
          {sessions.item.withdraw}
        </ActionButton>
      )}
    </>
  );
}

function AgendaListItem(props: ItemProps) {
  const { visit, seen, item } = props;
  const { sessions } = visit.words;
  const isReadable = item.proposal !== undefined || item.words !== undefined;
  return (
    <li id={`item-${item.id}`} class={item.isTakenOff ? 'unnumbered' : undefined}>
      <ItemTitle {...props} />
      {item.by !== undefined && <span>{sessions.item.by({ name: visit.name(item.by) })}</span>}
      {item.hasChanged && <span>{sessions.changed}</span>}
      {item.wasRejected && <p>{sessions.rejected}</p>}
      {item.isUnratified && [<p>{sessions.unratified}</p>, <RatifyLink {...props} />]}
      {item.proposal && seen.row.state === 'convened' && (
        <div class="on-paper">
          <Wording {...seen.room} row={item.proposal} />
        </div>
      )}
      <ItemShowOfHandsStatus {...props} />
      {item.proposal && isElection(item.proposal.measure) && seen.row.state === 'convened' && !visit.isPast && (
        <div class="no-print">
          <UnableToVoteWarning visit={visit} row={item.proposal} isAtMeeting />
        </div>
      )}
      {isReadable && !item.isTakenOff && !isRecorded(item) && (
        <ItemInRoom {...seen.room} item={item} leading={seen.leading} />
      )}
      <ItemOutcome {...seen.room} votes={item.votes} lines={item.lines} />
      {!visit.isPast && <ItemActions {...props} />}
    </li>
  );
}

function AddItemForm({ visit, seen: { row } }: SessionProps) {
  const { item: words } = visit.words.sessions;
  return (
    <PostForm action={`/sessions/${row.key}/items`} class="add-item no-print">
      <Field
        visit={visit}
        name="words"
        label={words.label}
        publicWhen={publicIfSessionIs(visit, row.key)}
        required
        autocomplete="off"
      />
      <button class="btn line">{words.add}</button>
    </PostForm>
  );
}

export function AgendaSection({ visit, seen }: SessionProps) {
  const { isPast } = visit;
  const { sessions, minutes } = visit.words;
  const { row, tables, items, possible } = seen;
  const others = describeOutcome(voiceOf(visit), writtenOf(tables, visit.viewer, row.key));
  const mayNote = possible.note && !isPast;
  const otherVotes = listRecordedVotes(visit, seen.governance, row.key).filter(
    (vote) => !items.some(({ id }) => id === itemOf(vote.table)),
  );
  const hasOther = mayNote || others.length + otherVotes.length > 0;
  return (
    <Section title={sessions.agenda} id="agenda">
      {mayNote && <p class="hint no-print">{row.council ? visit.words.councilTable.hint : minutes.orNote}</p>}
      {items.length === 0 && !hasOther ? (
        <p class="soft">{sessions.empty}</p>
      ) : (
        <ol class="news agenda">
          {items.map((item) => (
            <AgendaListItem visit={visit} seen={seen} item={item} />
          ))}
          {hasOther && (
            <li id="item-other" class="unnumbered">
              <b>{minutes.other}</b>
              <ItemOutcome {...seen.room} votes={otherVotes} lines={others} />
              {mayNote && <OutcomeLinks visit={visit} seen={seen} />}
            </li>
          )}
        </ol>
      )}
      {possible.addItem && !isPast && <AddItemForm visit={visit} seen={seen} />}
    </Section>
  );
}
