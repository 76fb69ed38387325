// Adds to the events of sessions and minutes which of their words are left out once they are corrected or struck out.
import { reword, trackWords } from '#community';
import { defined, type EventDescriptions, type Fold, type LoadNow, type Placed } from '#kernel';
import { itemIdOf } from './agenda.ts';
import { keepsEarlierWords } from './minutes/earlier-words.ts';
import { minutesEvents, minutesStream, type MinutesEvent } from './minutes/minutes.events.ts';
import { sessionEvents, SESSIONS_STREAM, type AgendaItem, type SessionEvent } from './session.events.ts';
import { noteKey } from './sessions.tables.ts';

const keepHeadings = trackWords<SessionEvent>({
  name: 'session-words',
  evolve(state, { type, data, position }) {
    if (type === 'SessionTitleCorrected') return reword(state, position, data.session, [data.title]);
    if (type === 'AgendaRevised')
      return data.agenda
        .filter((item) => 'words' in item)
        .reduce((latest, item) => reword(latest, position, noteKey(data.session, item), [item.words]), state);
    return state;
  },
});

const keepListed = trackWords<SessionEvent>({
  name: 'agenda-words',
  evolve(state, { type, data, position }) {
    if (type === 'AgendaRevised')
      return reword(
        state,
        position,
        data.session,
        data.agenda.map((item) => ('words' in item ? item.words : undefined)),
      );
    return state;
  },
});

/** The ids of the items that have a note or an agreement. These stay in the minutes if they are taken off the agenda. */
const minutedItems: Fold<MinutesEvent, readonly string[]> = {
  name: 'minuted-items',
  initial: [],
  evolve(state, { type, data }) {
    if (type === 'ItemNoted' || type === 'AgreementRecorded')
      return data.item ? [...new Set([...state, itemIdOf(data.item)])] : state;
    return state;
  },
};

const keepOutcomes = trackWords<MinutesEvent>({
  name: 'minutes-words',
  evolve(state, { type, data, position }) {
    // Before 1.1, an item had no id, and a proposal had a note for each of its revisions.
    if (type === 'ItemNoted' && data.item.id !== undefined) return reword(state, position, data.item.id, [data.note]);
    if (type === 'AgreementCorrected') return reword(state, position, data.agreement, [data.text]);
    if (type === 'AgreementStruck') return reword(state, position, data.agreement, []);
    return state;
  },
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

function withoutWithdrawn({ data, position }: Placed<Worded>, load: LoadNow) {
  const { session, title, agenda, item, note, agreement, text } = data;
  if (load(approvedWithEarlierWords, minutesStream(session))) return {};
  const heading = (subject: string) => keepHeadings(load, SESSIONS_STREAM, subject, position);
  const outcome = (subject: string) => keepOutcomes(load, minutesStream(session), subject, position);
  function keepItem(listed: AgendaItem): AgendaItem {
    if (!('words' in listed)) return listed;
    const isMinuted = load(minutedItems, minutesStream(session)).includes(itemIdOf(listed));
    const keep = isMinuted ? heading(noteKey(session, listed)) : keepListed(load, SESSIONS_STREAM, session, position);
    const words = keep(listed.words);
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
