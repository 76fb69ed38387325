// Adds to the events of sessions and minutes which of their words are left out once they are corrected or struck out.
import { trackWords, type Rewording } from '#community';
import { defined, type EventDescriptions, type Fold, type LoadState, type Placed } from '#kernel';
import { itemIdOf } from './agenda.ts';
import { keepsEarlierWords } from './minutes/earlier-words.ts';
import { minutesEvents, minutesStream, type MinutesEvent } from './minutes/minutes.events.ts';
import { sessionEvents, SESSIONS_STREAM, type AgendaItem, type SessionEvent } from './session.events.ts';
import { noteKey } from './sessions.tables.ts';

const keepHeadings = trackWords<SessionEvent>('session-words', ({ type, data }) => {
  if (type === 'SessionTitleCorrected') return [[data.session, [data.title]]];
  if (type !== 'AgendaRevised') return [];
  return data.agenda.flatMap((item): Rewording[] =>
    'words' in item ? [[noteKey(data.session, item), [item.words]]] : [],
  );
});

const keepOutcomes = trackWords<MinutesEvent>('minutes-words', ({ type, data }) => {
  // Before 1.1, an item had no id, and a proposal had a note for each of its revisions.
  if (type === 'ItemNoted' && data.item.id !== undefined) return [[data.item.id, [data.note]]];
  if (type === 'AgreementCorrected') return [[data.agreement, [data.text]]];
  return type === 'AgreementStruck' ? [[data.agreement, []]] : [];
});

const approvedWithEarlierWords: Fold<MinutesEvent, boolean> = {
  name: 'approved-with-earlier-words',
  initial: false,
  evolve(state, { type, data }) {
    if (type === 'MinutesApproved') return keepsEarlierWords({ edition: data.edition ?? 1 });
    return state;
  },
};

/** The properties that have words, in whichever event. */
interface Worded {
  readonly session: string;
  readonly title?: string;
  readonly agenda?: readonly AgendaItem[];
  readonly item?: AgendaItem;
  readonly note?: string;
  readonly agreement?: string;
  readonly text?: string;
}

function withoutWithdrawn({ data, position }: Placed<Worded>, load: LoadState) {
  const { session, title, agenda, item, note, agreement, text } = data;
  if (load(approvedWithEarlierWords, minutesStream(session))) return {};
  const heading = (subject: string) => keepHeadings(load, SESSIONS_STREAM, subject, position);
  const outcome = (subject: string) => keepOutcomes(load, minutesStream(session), subject, position);
  function keepItem(listed: AgendaItem): AgendaItem {
    if (!('words' in listed)) return listed;
    const words = heading(noteKey(session, listed))(listed.words);
    return words === listed.words ? listed : { ...listed, id: itemIdOf(listed), words };
  }
  return defined({
    title: title && heading(session)(title),
    agenda: agenda?.map(keepItem),
    item: item && keepItem(item),
    note: note && item && outcome(itemIdOf(item))(note),
    text: text && agreement && outcome(agreement)(text),
  });
}

export const correctableEvents: EventDescriptions<SessionEvent | MinutesEvent> = {
  ...sessionEvents,
  ...minutesEvents,
  SessionConvened: { ...sessionEvents.SessionConvened, withoutWithdrawn },
  SessionMoved: { ...sessionEvents.SessionMoved, withoutWithdrawn },
  SessionCalledOff: { ...sessionEvents.SessionCalledOff, withoutWithdrawn },
  SessionTitleCorrected: { ...sessionEvents.SessionTitleCorrected, withoutWithdrawn },
  AgendaRevised: { ...sessionEvents.AgendaRevised, withoutWithdrawn },
  PastSessionEntered: { ...minutesEvents.PastSessionEntered, withoutWithdrawn },
  ItemNoted: { ...minutesEvents.ItemNoted, withoutWithdrawn },
  AgreementRecorded: { ...minutesEvents.AgreementRecorded, withoutWithdrawn },
  AgreementCorrected: { ...minutesEvents.AgreementCorrected, withoutWithdrawn },
};
