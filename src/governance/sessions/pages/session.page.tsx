import { after } from '#kernel';
import { PrintButton } from '#web/kit/print-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ConcurrentEditGuard } from '#web/kit/editing.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { PublicNote } from '#web/kit/public-note.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import type { Visit } from '#web/visit.ts';
import type { AllowedSessionActions } from '../possible.ts';
import { announcedEndOf, emergencyRuleOf } from '../session.ts';
import type { SessionRow } from '../sessions.queries.ts';
import { callShowOfHandsPath, HandsProgress } from '../../show-of-hands/pages/hands.page.tsx';
import { composeMeetingMessage, ShareSection } from '../../proposals/pages/share.tsx';
import type { AgendaItemOnPage } from './agenda.ts';
import { PaperFoot, PaperHead } from './paper.tsx';

interface SessionPageData {
  readonly row: SessionRow;
  readonly present: number;
  readonly items: readonly AgendaItemOnPage[];
  readonly possible: AllowedSessionActions;
  /** This page's public URL. */
  readonly address: string;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
}

interface Props {
  readonly visit: Visit;
  readonly seen: SessionPageData;
}

/** For example: `Under way since 18:04`. */
export function describeRunningSince({ words: { sessions }, say }: Visit, { openedAt, beginsAt }: SessionRow): string {
  const since = openedAt ?? beginsAt;
  return sessions.state.open({ since: say.daysFromNow(since) === 0 ? say.time(since) : say.dayAndTime(since) });
}

/** Says whether the session is under way, and how many people are present. */
function describeStateAndAttendance(visit: Visit, { row, present }: SessionPageData): string | undefined {
  const { say, now } = visit;
  const { sessions } = visit.words;
  const { state, beginsAt, closedAt } = row;
  const shown = say.number(present);
  if (state === 'open')
    return `${describeRunningSince(visit, row)}. ${sessions.there({ count: present, formatted: shown })}`;
  if (state === 'closed')
    return `${sessions.state.closed({ when: visit.formatDayAndTime(closedAt ?? beginsAt) })}. ${sessions.wereThere({ count: present, formatted: shown })}`;
  if (state === 'convened')
    return now < beginsAt
      ? undefined
      : `${sessions.state.waits} ${sessions.there({ count: present, formatted: shown })}`;
  return `${sessions.state[state]}.`;
}

function SessionHeader({ visit, seen }: Props) {
  const { say } = visit;
  const { sessions } = visit.words;
  const { row, possible } = seen;
  const at = `/sessions/${row.key}`;
  const status = describeStateAndAttendance(visit, seen);
  const end = announcedEndOf(row);
  return (
    <>
      <Headline
        detail={`${sessions.kind[row.kind]} · ${sessions.calledBy({ name: visit.name(row.convenedBy), day: say.day(row.convenedAt) })}`}
        actions={
          <>
            {(row.state === 'open' || row.state === 'closed') && (
              <ButtonLink variant={row.state === 'closed' ? 'primary' : 'secondary'} href={visit.to(`${at}/minutes`)}>
                {sessions.minutes.read}
              </ButtonLink>
            )}
            {row.state === 'convened' && (
              <ButtonLink variant="secondary" href={`${at}/calendar`}>
                {sessions.calendar}
              </ButtonLink>
            )}
            <More visit={visit}>
              {possible.revise && !visit.isPast && <a href={`${at}/agenda/revision`}>{sessions.revise}</a>}
              <PrintButton text={visit.words.sessions.print} />
            </More>
          </>
        }
      >
        <b>{row.title}</b>
      </Headline>
      <p class="big">
        {say.full(row.beginsAt)}
        <br />
        {say.time(row.beginsAt)}
        {end !== undefined && ` – ${say.endOfPeriod(row.beginsAt, end)}`}
        <br />
        {row.place}
      </p>
      {status !== undefined && (
        <p class={row.state === 'called-off' ? undefined : 'no-print'}>
          <b>{status}</b> {row.calledOffBecause}
        </p>
      )}
      {row.reasons !== null && <UserText>{row.reasons}</UserText>}
    </>
  );
}

/** The form on which the session's chair notes an item's outcome while the session is open. */
function NoteForm({
  visit,
  at,
  item: { number, note, proposal },
}: {
  readonly visit: Visit;
  readonly at: string;
  readonly item: AgendaItemOnPage;
}) {
  const { note: words } = visit.words.sessions;
  const typed =
    visit.refused?.typed.get('item:number') === String(number) ? visit.refused.typed.get('note') : undefined;
  // The error summary links to a field by its name, so the field in a refused form gets the id `note`.
  const id = typed === undefined ? `note-${number}` : 'note';
  return (
    <details class="reply no-print" open={typed !== undefined}>
      <summary>{note === undefined ? words.write : words.change}</summary>
      <PostForm action={`${at}/notes`}>
        <input type="hidden" name="item:number" value={number} />
        <ConcurrentEditGuard visit={visit} saved={note} cameBack={typed !== undefined}>
          <UserText>{note}</UserText>
        </ConcurrentEditGuard>
        <label for={id}>{words.label}</label>
        {proposal && <p class="hint">{words.decidesNothing}</p>}
        <PublicNote visit={visit} when="decision" scope="field" />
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
function PutToVoteForm({ visit, seen: { row, present }, proposal }: Props & { readonly proposal: string }) {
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
function ItemShowOfHandsStatus({
  visit,
  seen: { row, possible },
  item: { proposal, hands, handsCallable },
}: Props & { readonly item: AgendaItemOnPage }) {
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

function AgendaListItem({ visit, seen, item }: Props & { readonly item: AgendaItemOnPage }) {
  const { isPast } = visit;
  const { sessions, decisions } = visit.words;
  const { row, possible } = seen;
  const { proposal, words, note, hasChanged, wasRejected, isUnratified, isAwaited, number } = item;
  const at = `/sessions/${row.key}`;
  return (
    <li id={`item-${number}`}>
      {proposal ? (
        <>
          <a href={visit.to(`/proposals/${proposal.key}`)}>{proposal.title}</a>
          <span>{item.line}</span>
        </>
      ) : (
        <b>{words ?? sessions.unseen}</b>
      )}
      {hasChanged && <span>{sessions.changed}</span>}
      {wasRejected && <p>{sessions.rejected}</p>}
      {isUnratified && <p>{sessions.unratified}</p>}
      {isUnratified && !isPast && visit.viewer.member && (
        <ButtonLink
          variant="secondary"
          class="no-print"
          href={`/proposals/new?kind=ratify-emergency&decision=${proposal?.key}`}
        >
          {sessions.ratify}
        </ButtonLink>
      )}
      <ItemShowOfHandsStatus visit={visit} seen={seen} item={item} />
      {note !== undefined && <UserText class="noted">{note}</UserText>}
      {!isPast && proposal && isAwaited && (
        <p class="no-print">
          <ButtonLink href={`/proposals/${proposal.key}`}>{decisions.vote}</ButtonLink>
        </p>
      )}
      {!isPast && proposal && possible.vote.includes(proposal.key) && (
        <PutToVoteForm visit={visit} seen={seen} proposal={proposal.key} />
      )}
      {!isPast && possible.note && <NoteForm visit={visit} at={at} item={item} />}
    </li>
  );
}

/** The session's buttons that the reader can use now, such as checking in or opening the session. */
function SessionActions({ visit, seen: { row, possible } }: Props) {
  const { sessions } = visit.words;
  const at = `/sessions/${row.key}`;
  const { checkIn } = sessions;
  return (
    <>
      {possible.checkIn && (
        <PostForm action={`${at}/presence`} class="yours">
          <h2>{checkIn.title}</h2>
          <p>{row.kind === 'emergency' ? checkIn.emergency : checkIn.hint}</p>
          <div class="acts">
            <button class="btn">{checkIn.act}</button>
          </div>
        </PostForm>
      )}
      {possible.open && (
        <PostForm action={`${at}/opening`} class="yours">
          <p>{sessions.open.hint}</p>
          <div class="acts">
            <button class="btn">{sessions.open.act}</button>
          </div>
        </PostForm>
      )}
      {possible.attendance && (
        <section class="no-print">
          <p>{sessions.attendance.why}</p>
          <div class="acts">
            <ButtonLink variant="secondary" href={`${at}/attendance`}>
              {sessions.attendance.title}
            </ButtonLink>
          </div>
        </section>
      )}
      {possible.checkOut && (
        <section class="no-print">
          <PostForm action={`${at}/departure`}>
            <p>{sessions.checkedIn}</p>
            <div class="acts">
              <button class="btn line">{sessions.checkOut}</button>
            </div>
          </PostForm>
        </section>
      )}
    </>
  );
}

function CallOffForm({ visit, seen: { row } }: Props) {
  const { callOff } = visit.words.sessions;
  return (
    <section class="fold no-print">
      <details open={visit.refused?.typed.has('reason')}>
        <summary>{callOff.act}</summary>
        <PostForm action={`/sessions/${row.key}/cancellation`}>
          <Field
            visit={visit}
            name="reason"
            label={callOff.reason}
            hint={callOff.hint}
            publicWhen="decision"
            rows={2}
            required
          />
          <div class="acts">
            <button class="btn line">{callOff.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

/** For this long after calling a meeting, its convener's next step is to tell people. */
const JUST_CALLED = { minutes: 15 };

const hasJustCalled = ({ viewer, now }: Visit, { state, convenedBy, convenedAt }: SessionRow): boolean =>
  state === 'convened' && convenedBy === viewer.person && now < after(convenedAt, JUST_CALLED);

export function SessionPage({ visit, seen }: Props) {
  const { isPast } = visit;
  const { sessions } = visit.words;
  const { items, possible, address } = seen;
  const hasActions = !isPast && (possible.checkIn || possible.checkOut || possible.open || possible.attendance);
  const message = composeMeetingMessage(visit, seen.row, address);
  const sharesFirst = hasJustCalled(visit, seen.row);
  return (
    <div class="paper">
      <PaperHead visit={visit} what={sessions.agenda} />
      <SessionHeader visit={visit} seen={seen} />
      <ErrorSummary visit={visit} labels={{ note: sessions.note.label, reason: sessions.callOff.reason }} />
      {sharesFirst && <ShareSection visit={visit} message={message} isMain isOnlyNotice={!seen.isPosted} />}
      <div class={hasActions ? 'two asks' : 'lead'}>
        {hasActions && (
          <div class="aside">
            <SessionActions visit={visit} seen={seen} />
          </div>
        )}
        <Section title={sessions.agenda}>
          {items.length === 0 ? (
            <p class="soft">{sessions.empty}</p>
          ) : (
            <ol class="news agenda">
              {items.map((item) => (
                <AgendaListItem visit={visit} seen={seen} item={item} />
              ))}
            </ol>
          )}
          {possible.close && !isPast && (
            <p class="acts no-print">
              <ButtonLink variant="secondary" href={`/sessions/${seen.row.key}/close`}>
                {sessions.close.act}
              </ButtonLink>
            </p>
          )}
        </Section>
      </div>
      {!sharesFirst && <ShareSection visit={visit} message={message} />}
      {possible.callOff && !isPast && <CallOffForm visit={visit} seen={seen} />}
      <PaperFoot visit={visit} address={address} />
    </div>
  );
}
