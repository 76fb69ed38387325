// Puts minutes into words. The page, the printout, Markdown, the workbook, a shared message and the case file only lay
// these lines out.
import { isForCouncil } from '#community';
import { tellApart } from '#engine/kernel/names';
import { localTimeOf, msOf } from '#kernel';
import { runoffOf } from '../../proposal-state/measure.ts';
import { itemOf } from '../../proposal-state/table-vote.ts';
import type { Minutes } from '../minutes/document.ts';
import { listShortfalls, type Shortfall } from '../minutes/shortfall.ts';
import { heldAtOf, itemsInMinutes, type Change, type MinutesItem, type MinutesText } from '../minutes/text.ts';
import type { MinutedVote, Wording } from '../minutes/votes.ts';
import { describeAnnex, type TermsOfVotes } from './annex.ts';
import { describeDecision } from './decision.ts';
import { createVoice, fact, type Line, type Passage, type Voice } from './line.ts';
import {
  describeChange,
  describeObjections,
  describeOutcome,
  isInMinutes,
  isMarkedInPlace,
  marksOn,
  wordsOfAgreed,
} from './outcomes.ts';
import { describeVote, withNames } from './results.ts';
import { describeSequels } from './sequels.ts';
import { describeVoteAtTable, isHiddenFrom } from './table.ts';
import { listTasksOf, withoutVoidDuties } from './tasks.ts';
import { isPrinted, listVotesAtTable, type ReadMinutes, type VoteAtTable } from './votes-at-table.ts';

export interface Part {
  /** `objections`, `since` and `annex` are no part of the approved text. */
  readonly kind:
    | 'course'
    | 'present'
    | 'last'
    | 'agenda'
    | 'besides'
    | 'approval'
    | 'corrections'
    | 'objections'
    | 'since'
    | 'annex';
  readonly heading: string;
  readonly passages: readonly Passage[];
}

export interface Paper {
  readonly title: string;
  /** When the meeting was held. */
  readonly held: string;
  readonly place: string;
  readonly parts: readonly Part[];
}

/** Minutes, with what the views add to them. */
export interface CountedMinutes extends ReadMinutes {
  /** How many the community had when the meeting began. It is unknown for one held without the service. */
  readonly members?: number | undefined;
  /** For a council's meeting, who sat on the council then. */
  readonly councillors?: readonly string[] | undefined;
  readonly terms?: TermsOfVotes | undefined;
}

/** A meeting that nobody closed has no end time: it only ran out. */
function describeHeld({ words, day, clock, when }: Voice, text: MinutesText): string {
  const { called, closed } = text;
  const start = heldAtOf(text);
  if (!called) return day(start);
  if (closed?.by === undefined) return when(start);
  return words.lasted({
    start: when(start),
    end: day(closed.time) === day(start) ? clock(closed.time) : when(closed.time),
  });
}

function describeCourse(voice: Voice, text: MinutesText): Line[] {
  const { words, when, day, mention, names } = voice;
  const { kind, reasons, called, moved, opened, closed, entered, takers, beginsAt } = text;
  const opener = opened && mention(opened.by);
  const closer = closed?.by && mention(closed.by);
  const written = names(takers);
  const { course } = words;
  const lines = [
    isForCouncil(text) && fact(words.council.met),
    called &&
      fact(
        course.called({
          isEmergency: kind === 'emergency',
          when: when(called.time),
          name: called.by && mention(called.by),
          begins: when(msOf(beginsAt)),
        }),
        called.position,
      ),
    moved && fact(course.moved({ day: day(moved.time) }), moved.position),
    reasons && fact(`${words.why}: ${reasons}`),
    opener && fact(course.opened({ name: opener }), opened?.position),
    closer && fact(course.closed({ name: closer }), closed?.position),
    entered && fact(course.entered({ day: day(entered.time), name: mention(entered.by) }), entered.position),
    written && fact(course.written({ names: written })),
    opened && !closed && fact(course.stillOpen),
  ];
  return [...lines.filter((line) => typeof line === 'object'), ...marksOn(voice, text, 'title', text.session)];
}

/** Saving the list makes one change for each person, which read as one. */
function describeAttendanceChanges(voice: Voice, { changes }: MinutesText, isLate: boolean): Line[] {
  const own = changes.filter((one) => one.of === 'attendance' && one.isLate === isLate);
  const saves = Map.groupBy(own, ({ by, time, after }) => `${by} ${localTimeOf(time, 'UTC')} ${Boolean(after)}`);
  return [...saves.values()].flatMap((all) =>
    all.slice(0, 1).map(({ by, time, position, after }): Line => {
      const people = { count: all.length, names: voice.names(all.map(({ subject }) => subject)) };
      const text = voice.words.change[after ? 'listed' : 'unlisted']({
        ...people,
        when: voice.when(time),
        name: voice.name(by),
      });
      return { kind: 'change', text, position };
    }),
  );
}

function describePresent({ words, names }: Voice, minutes: CountedMinutes): string[] {
  const { present, members, votes } = minutes;
  // For a meeting that was entered afterwards, only the record of a vote says who sat on the council.
  const councillors = minutes.councillors ?? votes.find(({ table }) => table)?.table?.votes.map(({ person }) => person);
  const count = (people: readonly string[]) => ({ count: people.length, names: names(people) });
  if (councillors) {
    const { council = [], guests } = Object.groupBy(present, (one) =>
      councillors.includes(one) ? 'council' : 'guests',
    );
    const sat = words.council.present({ ...count(council), size: councillors.length });
    return guests ? [sat, words.council.guests(count(guests))] : [sat];
  }
  if (members === undefined) return present.length > 0 ? [words.present(count(present))] : [];
  return [words.presentOf({ ...count(present), members: Math.max(members, present.length) })];
}

function describeAttendance(voice: Voice, minutes: CountedMinutes): Line[] {
  const { words, names } = voice;
  const { text, excused, proxies } = minutes;
  const held = [...Map.groupBy(proxies, ({ to }) => to)].map(([to, some]) =>
    words.proxyFor({ name: voice.name(to), names: names(some.map(({ person }) => person)) }),
  );
  const lines = [
    ...describePresent(voice, minutes).map((sentence) => fact(sentence)),
    excused.length > 0 && fact(words.excused({ count: excused.length, names: names(excused) })),
    proxies.length > 0 && fact(words.proxies({ count: proxies.length, names: voice.isMember ? held.join('; ') : '' })),
  ];
  return [...lines.filter((line) => line !== false), ...describeAttendanceChanges(voice, text, true)];
}

export const describeShortfalls = ({ words }: Voice, shortfalls: readonly Shortfall[]): Line[] =>
  shortfalls.map((one) => ({ kind: 'change', text: words.shortfalls[one] }));

function describeApproval(voice: Voice, { text: { opened, closed }, approval }: Minutes): Line[] {
  const { words, day, mention, timeZone } = voice;
  if (!approval) return opened && !closed ? [] : [fact(words.unapproved)];
  const { title, laterAt, by, position } = approval;
  return [
    fact(words.approved({ title, day: day(laterAt), name: mention(by) }), position),
    ...describeShortfalls(voice, listShortfalls(approval, timeZone)),
  ];
}

function titleOfItem(voice: Voice, { titles }: Minutes, item: MinutesItem) {
  if ('words' in item) return { title: item.words };
  const known = titles[item.id];
  return known && (known.isPublic || voice.isMember)
    ? { title: withNames(voice, known).title, proposal: item.proposal, isForMembers: !known.isPublic }
    : { title: known?.isAccusation ? voice.words.forMembers : voice.words.unseen };
}

/** The id of the item under which a vote is told, if any. A second round stands under the first. */
function itemIdOfVote(text: MinutesText, { proposal, wording }: MinutedVote): string | undefined {
  const listed = itemsInMinutes(text).map(({ id }) => id);
  return [proposal, runoffOf(wording.measure)?.of].find((id) => id !== undefined && listed.includes(id));
}

const noteIfRenewal = ({ words }: Voice, text: MinutesText, wording?: Pick<Wording, 'isRenewal'>): Line[] =>
  wording?.isRenewal && text.edition >= 3 ? [fact(words.renewal)] : [];

/** Minutes that were approved before 2.0 tell a vote step by step. */
const describeVoteIn = (text: MinutesText) => (text.edition < 5 ? describeVote : describeDecision);

/** Also has the subjects that were taken off the agenda after a vote at the table. */
function listItems(text: MinutesText, atTable: readonly VoteAtTable[]): MinutesItem[] {
  const written = itemsInMinutes(text);
  const isVotedOn = ({ id }: MinutesItem) => atTable.some(({ table }) => table.item === id);
  return text.items.filter((item) => written.includes(item) || ('words' in item && isVotedOn(item)));
}

function describeAgenda(voice: Voice, minutes: CountedMinutes): Passage[] {
  const { text } = minutes;
  const atTable = listVotesAtTable(minutes).filter(isPrinted);
  const items = listItems(text, atTable);
  const atTableByItem = Map.groupBy(atTable, ({ table }) => items.find(({ id }) => id === itemOf(table)));
  const votes = minutes.votes.filter(({ table }) => !table || text.edition < 4);
  const votesByItem = Map.groupBy(votes, (vote) => itemIdOfVote(text, vote));
  // A decision's task is told with its vote, and hidden with it. By itself it would read as agreed.
  const tasks = new Set(atTable.flatMap((vote) => listTasksOf(text, vote, atTable)));
  const written = { ...minutes, text: { ...text, agreements: text.agreements.filter((one) => !tasks.has(one)) } };
  const listed = items.map((item, index): Passage => {
    const titled = titleOfItem(voice, minutes, item);
    const setting = { began: text.began ?? 0, heading: titled.title };
    const lines = [
      ...describeOutcome(voice, written, item),
      ...(votesByItem.get(item.id) ?? []).flatMap((vote) => describeVoteIn(text)(voice, vote, setting)),
      ...(atTableByItem.get(item) ?? []).flatMap((vote) =>
        describeVoteAtTable(voice, minutes, vote, atTable, titled.title),
      ),
    ];
    const known = minutes.titles[item.id];
    const isWithheld = known?.isWithheld || (!voice.isMember && known?.isAccusation);
    if (lines.length === 0 && text.closed && !isWithheld) lines.push(fact(voice.words.noOutcome));
    if (!isWithheld) lines.unshift(...noteIfRenewal(voice, text, known));
    return { ...titled, ...(!item.isTakenOff && { number: index + 1 }), lines };
  });
  const unlisted = (atTableByItem.get(undefined) ?? []).map((vote): Passage => {
    const { title } = withNames(voice, vote.wording);
    const lines = describeVoteAtTable(voice, minutes, vote, atTable, title);
    if (isHiddenFrom(voice, vote)) return { title: voice.words.unseen, lines };
    const isForMembers = !('span' in vote);
    return {
      title,
      proposal: vote.proposal,
      isForMembers,
      lines: [...noteIfRenewal(voice, text, vote.wording), ...lines],
    };
  });
  const other = describeOutcome(voice, written);
  const ofEarlierEdition = (votesByItem.get(undefined) ?? []).filter(({ table }) => table);
  const all = [...listed, ...unlisted, ...describeUnlistedVotes(voice, text, ofEarlierEdition)];
  if (other.length === 0) return all.length > 0 ? all : [{ lines: [fact(voice.words.emptyMinutes)] }];
  return [...all, { ...(all.length > 0 && { title: voice.words.other }), lines: other }];
}

const describeUnlistedVotes = (voice: Voice, text: MinutesText, votes: readonly MinutedVote[]): Passage[] =>
  votes.map((vote) => {
    const { title } = withNames(voice, vote.wording);
    const lines = describeVoteIn(text)(voice, vote, { began: text.began ?? 0, heading: title });
    return {
      title,
      proposal: vote.proposal,
      ...(vote.wording.isAccusation && { isForMembers: true }),
      lines: [...noteIfRenewal(voice, text, vote.wording), ...lines],
    };
  });

/** What the council decided at its table is the meeting's own business, even if no agenda lists it. */
function describeVotesBesides(voice: Voice, { text, votes }: Minutes): Passage[] {
  const besides = votes.filter((vote) => !vote.table && itemIdOfVote(text, vote) === undefined);
  return describeUnlistedVotes(voice, text, besides);
}

/** What was changed during the meeting, under the item that it concerns. */
function describeCorrections(voice: Voice, minutes: Minutes): Passage[] {
  const { text } = minutes;
  const itemOf = ({ of, subject }: Change): string | undefined =>
    of === 'note' ? subject : text.agreements.find(({ agreement }) => agreement === subject)?.item;
  const changes = text.changes.filter((one) => one.of !== 'attendance' && !isMarkedInPlace(one));
  const passages = [...Map.groupBy(changes, itemOf)].map(([id, own]) => {
    const item = text.items.find((one) => one.id === id);
    const title = item ? titleOfItem(voice, minutes, item).title : voice.words.other;
    return { title, lines: own.map((one) => describeChange(voice, text, one, false)) };
  });
  return [...passages, { title: voice.words.parts.present, lines: describeAttendanceChanges(voice, text, false) }];
}

/** The objections that have no place in the text: to the minutes as a whole, or to an agreement that they leave out. */
function describeOtherObjections(voice: Voice, { text, objections }: Minutes): Passage[] {
  const linesOn = (id?: string) =>
    describeObjections(
      voice,
      objections.filter(({ agreement }) => agreement === id),
    );
  const leftOut = text.agreements.filter((one) => !isInMinutes(text, one));
  return [
    { lines: linesOn() },
    ...leftOut.map((one) => ({
      title: `${voice.words.struck} ${wordsOfAgreed(text, one)}`,
      lines: linesOn(one.agreement),
    })),
  ];
}

/** Pages have told namesakes apart already, but the names in an older case file have no marks. */
function tellingNamesakesApart(voice: Voice, { text, present, excused, proxies }: Minutes): Voice {
  const people = new Set([...present, ...excused, ...proxies.map(({ person }) => person), ...text.writers]);
  const byName = Map.groupBy(people, (person) => voice.nameOf(person));
  function nameOf(person: string): string | undefined {
    const name = voice.nameOf(person);
    return name && tellApart(name, person, byName.get(name) ?? []);
  }
  return createVoice({ ...voice, nameOf });
}

/** Only a case file asks for the objections that were withdrawn. */
export function composePaper(reader: Voice, all: CountedMinutes, { withWithdrawn = false } = {}): Paper {
  const voice = tellingNamesakesApart(reader, all);
  const votes = all.votes.filter(({ wording }) => voice.isMember || !wording.isAccusation);
  const minutes = {
    ...all,
    text: withoutVoidDuties(all.text, listVotesAtTable(all)),
    votes,
    objections: all.objections.filter(({ withdrawn }) => withWithdrawn || !withdrawn),
  };
  const { text, approvedHere } = minutes;
  const { words, day, timeZone } = voice;
  const last = approvedHere.flatMap((one) => [
    fact(words.approvedHere({ title: one.title, day: day(one.heldAt) })),
    ...describeShortfalls(voice, listShortfalls(one, timeZone)),
  ]);
  const part = (kind: Part['kind'], passages: readonly Passage[]): Part => ({
    kind,
    heading: words.parts[kind],
    passages: passages.filter(({ lines }) => lines.length > 0 || kind === 'agenda'),
  });
  const parts = [
    part('course', [{ lines: describeCourse(voice, text) }]),
    part('present', [{ lines: describeAttendance(voice, minutes) }]),
    part('last', [{ lines: last }]),
    part('agenda', describeAgenda(voice, minutes)),
    part('besides', describeVotesBesides(voice, minutes)),
    part('approval', [{ lines: describeApproval(voice, minutes) }]),
    part('corrections', describeCorrections(voice, minutes)),
    part('objections', describeOtherObjections(voice, minutes)),
    part('since', describeSequels(voice, minutes)),
    part('annex', describeAnnex(voice, minutes, minutes.terms)),
  ];
  const { title, place } = text;
  return { title, held: describeHeld(voice, text), place, parts: parts.filter(({ passages }) => passages.length > 0) };
}

export const titleOfPassage = ({ number, title }: Passage): string | undefined =>
  number === undefined ? title : `${number}. ${title}`;
