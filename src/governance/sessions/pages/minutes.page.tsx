import { PrintButton } from '#web/kit/print-button.tsx';
import { compareNames } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { PrintedKeyAndCheckpoint, type KeyAndCheckpoint } from '#history/proofs/pages/key-and-checkpoint.tsx';
import type { Visit } from '#web/visit.ts';
import type { Entry, Minutes } from '../minutes.ts';
import { describeMinutedEvent, tellersIn } from '../record.ts';
import type { SessionRow } from '../sessions.queries.ts';
import { PaperFoot, PaperHead } from './paper.tsx';

/** An item in the minutes: either from the agenda, or decided outside it. */
export interface MinutesItem {
  readonly title: string;
  readonly proposal?: string;
  readonly note?: string;
  readonly entries: readonly Entry[];
}

interface MinutesPageData {
  readonly row: SessionRow;
  /** undefined if the session was never opened. */
  readonly minutes: Minutes | undefined;
  readonly agenda: readonly MinutesItem[];
  readonly besides: readonly MinutesItem[];
  readonly address: string;
  readonly seal: KeyAndCheckpoint;
}

interface Props {
  readonly visit: Visit;
  readonly seen: MinutesPageData;
}

/** Lists the items with their outcomes. */
function MinutesItems({
  visit,
  dealt,
  day,
}: {
  readonly visit: Visit;
  readonly dealt: readonly MinutesItem[];
  readonly day: string;
}) {
  const {
    words: {
      sessions: { minutes, hands },
    },
    say,
  } = visit;
  return dealt.map(({ title, proposal, note, entries }) => (
    <li>
      {proposal === undefined ? <b>{title}</b> : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>}
      {note !== undefined && <UserText class="noted">{note}</UserText>}
      {entries.length > 0 && (
        <ul class="deeds">
          {entries.map(({ position, time, what }) => (
            <li>
              {say.day(time) === day ? say.time(time) : say.dayAndTime(time)}{' '}
              <b>{describeMinutedEvent(say.language, what)}</b>{' '}
              {tellersIn(what).length > 0 &&
                visit.viewer.member &&
                `${hands.tellers({ names: say.list(tellersIn(what).map((one) => visit.name(one))) })} `}
              <small>{minutes.entry({ entry: say.number(position) })}</small>
            </li>
          ))}
        </ul>
      )}
    </li>
  ));
}

function SessionTimeAndPlace({
  visit,
  place,
  minutes: { opened, closed },
}: {
  readonly visit: Visit;
  readonly place: string;
  readonly minutes: Minutes;
}) {
  const {
    words: {
      sessions: { minutes: words },
    },
    say,
  } = visit;
  const isOneDay = closed !== undefined && say.day(opened.time) === say.day(closed.time);
  const names = [
    words.openedBy({ name: visit.name(opened.by) }),
    ...(closed?.by === undefined ? [] : [words.closedBy({ name: visit.name(closed.by) })]),
  ];
  return (
    <>
      <p class="big">
        {say.full(opened.time)},{' '}
        {closed
          ? words.lasted({
              start: say.time(opened.time),
              end: isOneDay ? say.time(closed.time) : say.dayAndTime(closed.time),
            })
          : words.since({ from: say.time(opened.time) })}
        <br />
        {place}
      </p>
      {!closed && (
        <p>
          <b>{words.soFar}</b>
        </p>
      )}
      <p class="soft">{say.list(names)}</p>
    </>
  );
}

function AttendeesSection({ visit, present }: { readonly visit: Visit } & Pick<Minutes, 'present'>) {
  const {
    words: {
      sessions: { minutes },
    },
    say,
  } = visit;
  const names = present.flatMap((person) => visit.nameOf(person) ?? []).toSorted(compareNames);
  return (
    <Section title={minutes.present}>
      <p>{present.length === 0 ? minutes.nobody : minutes.counted({ count: present.length })}</p>
      {names.length > 0 && <p>{say.list(names)}</p>}
    </Section>
  );
}

/** Signature lines for the printed minutes. */
const SignatureLines = ({
  visit: {
    words: {
      sessions: { minutes },
    },
  },
}: {
  readonly visit: Visit;
}) => (
  <p class="on-paper signing">
    <span>{minutes.chair}</span>
    <span>{minutes.writer}</span>
  </p>
);

export function MinutesPage({ visit, seen: { row, minutes, agenda, besides, address, seal } }: Props) {
  const { sessions } = visit.words;
  return (
    <div class="paper">
      <PaperHead visit={visit} what={sessions.minutes.title} />
      <Headline
        actions={
          <>
            {minutes && <PrintButton text={visit.words.sessions.print} />}
            <a href={visit.to(`/sessions/${row.key}`)}>{sessions.seeAgenda}</a>
          </>
        }
      >
        {sessions.minutes.of} <b>{row.title}</b>
      </Headline>
      {!minutes ? (
        <p class="big">{sessions.minutes.none}</p>
      ) : (
        <>
          <SessionTimeAndPlace visit={visit} place={row.place} minutes={minutes} />
          <div class="two">
            <div>
              <Section class="long" title={sessions.agenda}>
                {agenda.length === 0 ? (
                  <p>{sessions.minutes.nothing}</p>
                ) : (
                  <ol class="news agenda">
                    <MinutesItems visit={visit} dealt={agenda} day={visit.say.day(minutes.opened.time)} />
                  </ol>
                )}
              </Section>
              {besides.length > 0 && (
                <Section class="long" title={sessions.minutes.besides}>
                  <ul class="news">
                    <MinutesItems visit={visit} dealt={besides} day={visit.say.day(minutes.opened.time)} />
                  </ul>
                </Section>
              )}
            </div>
            <AttendeesSection visit={visit} present={minutes.present} />
          </div>
          {minutes.closed && <SignatureLines visit={visit} />}
        </>
      )}
      <PrintedKeyAndCheckpoint visit={visit} seal={seal} />
      <PaperFoot visit={visit} address={address} />
    </div>
  );
}
