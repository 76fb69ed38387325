// Leaves out of minutes what their reader may not see: the notes, agreements and votes of a private item, and what
// they quote from a private session.
import { readsCommunity, seesDecision, type Viewer } from '#kernel';
import type { Minutes } from './document.ts';
import type { MinutesItem, MinutesText } from './text.ts';

const seesItem = (viewer: Viewer, session: string, item: MinutesItem): boolean =>
  !('proposal' in item) || seesDecision(viewer, session, item.proposal);

function withoutNotes(noted: MinutesItem): MinutesItem {
  const { note: _, earlierNotes: __, ...item } = noted;
  return item;
}

export function toReadableText(text: MinutesText, viewer: Viewer): MinutesText {
  if (readsCommunity(viewer)) return text;
  const { session, items, agreements, changes } = text;
  const hidden = new Set([
    ...items.filter((item) => !seesItem(viewer, session, item)).map(({ id }) => id),
    ...agreements.map(({ agreement }) => agreement).filter((id) => !seesDecision(viewer, session, id)),
  ]);
  return {
    ...text,
    items: items.map((item) => (hidden.has(item.id) ? withoutNotes(item) : item)),
    agreements: agreements.filter(({ agreement }) => !hidden.has(agreement)),
    changes: changes.filter(({ subject }) => !hidden.has(subject)),
  };
}

export function toReadableMinutes(minutes: Minutes, viewer: Viewer): Minutes {
  if (readsCommunity(viewer)) return minutes;
  const { text, titles, votes, approvedHere, approval, agreementOutcomes } = minutes;
  const readableTitles = Object.entries(titles).map(([proposal, title]) => [
    proposal,
    seesDecision(viewer, text.session, proposal) ? title : { ...title, isPublic: false, isWithheld: true },
  ]);
  return {
    ...minutes,
    text: toReadableText(text, viewer),
    titles: Object.fromEntries(readableTitles),
    votes: votes.filter(({ proposal }) => seesDecision(viewer, proposal)),
    approvedHere: approvedHere.filter(({ session }) => seesDecision(viewer, session)),
    ...(approval && !seesDecision(viewer, approval.approvedIn) && { approval: { ...approval, title: undefined } }),
    agreementOutcomes: agreementOutcomes.filter(
      ({ replacement }) => !replacement || seesDecision(viewer, replacement.session, replacement.agreement),
    ),
  };
}
