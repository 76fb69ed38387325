// Selects the log entries for a case file. The "story" entries show what happened, and the others are needed to
// recompute the outcome. Entries that the reader may not see are left out.
import type { LoadNow } from '#community';
import { caseStream } from '#custody';
import { isKeptToMembers } from '#governance';
import { defined, maySee, type EventCatalogue, type Recorded, type Viewer, readsCommunity } from '#kernel';
import { readStreamEvents, type Inquiry, type WholeLog } from '#runtime';
import { listCaseOpenings, readCaseEvents } from './cases.ts';
import { deriveFindings, subjectOfCase, type Findings } from './findings.ts';
import { filterLog, limitLog, ReadTooMuch } from './partial-log.ts';
import { chooseHandoverEntries, chooseLotEntries, chooseRefusalEntries } from './material.ts';
import type { SelectionContext, ChosenEntries, StatedFacts, Subject } from './subject.ts';
import { chooseMeetingEntries } from './meeting.ts';
import { caseFileRejections, MAX_ENTRIES } from './rejections.ts';
import { listRoster } from './roster.ts';
import { chooseVoteEntries } from './vote.ts';

export interface Selection {
  /** In log order. */
  readonly entries: readonly Recorded[];
  /**
   * The log positions of the entries that show what happened. The other entries are only needed to recompute the
   * outcome.
   */
  readonly story: readonly number[];
  /** How many entries about the subject are left out because the reader may not see them. */
  readonly hidden: number;
  readonly stated: StatedFacts;
  readonly findings: Findings;
}

interface CaseFileRequest {
  readonly subject: Subject;
  /** A function cannot be sent to a worker thread, so `isInvolved` gives its answer for the subject. */
  readonly viewer: Omit<Viewer, 'isInvolvedIn' | 'isKeptToMembers'>;
  readonly isInvolved: boolean;
}

const ANY_MEMBER: Viewer = { linked: true, member: true, roles: [], parties: [] };

/**
 * Case files get passed on, so the viewer's rights are capped at an ordinary member's. Entries for officers only, or
 * for this member only, are left out.
 */
function limitToMemberRights({ subject, viewer, isInvolved }: CaseFileRequest, whole: WholeLog): Viewer {
  const { person, linked, member, parties, decisionsArePublic, decisionsOpenedAt } = viewer;
  if (readsCommunity(viewer)) return ANY_MEMBER;
  const isInvolvedIn = (proposal: string): boolean => isInvolved && proposal === subject.id;
  const kept = new Map<string, boolean>();
  const load: LoadNow = (fold, stream) => readStreamEvents<never>(whole, stream).reduce(fold.evolve, fold.initial);
  const checks = {
    isInvolvedIn,
    isKeptToMembers: (id: string, part?: string) =>
      kept.getOrInsertComputed(`${id} ${part}`, () => isKeptToMembers(id, part, decisionsOpenedAt, load)),
  };
  return { ...defined({ person, decisionsArePublic }), linked, member, roles: [], parties, ...checks };
}

/**
 * Whether the reader may have this entry in a case file. An entry cannot be included in part, so one with a secret
 * (`withheld`) field is left out. A trustee's key, for example, could decrypt replaced ballots.
 */
function isShownTo(reader: Viewer, catalogue: EventCatalogue, event: Recorded): boolean {
  const { withheld = [] } = catalogue.describe(event.type);
  return maySee(reader, catalogue.audienceOf(event)) && !withheld.some((name) => name in (event.data as object));
}

function chooseEntries({ kind, id, lot = '' }: Subject, choosing: SelectionContext): ChosenEntries {
  switch (kind) {
    case 'vote':
      return chooseVoteEntries(id, choosing);
    case 'lot':
      return chooseLotEntries(id, choosing);
    case 'handover':
      return chooseHandoverEntries(id, lot, choosing);
    case 'refusal':
      return chooseRefusalEntries(id, choosing);
    case 'meeting':
      return chooseMeetingEntries(id, choosing);
    case 'case': {
      const subject = subjectOfCase(filterLog(choosing.whole, choosing.maySee), id);
      if (!subject) return { story: [] };
      const chosen = chooseEntries(subject, choosing);
      return { ...chosen, story: [...chosen.story, ...readStreamEvents(choosing.whole, caseStream(id))] };
    }
  }
}

/** Adds the cases about the subject. A lot's file also gets each disputed handover, which may be that of a part. */
function chooseEntriesWithCases(subject: Subject, choosing: SelectionContext): ChosenEntries {
  const { story, support = [], stated } = chooseEntries(subject, choosing);
  const cases = story.some(choosing.maySee) ? listCaseOpenings(choosing.whole, subject).filter(choosing.maySee) : [];
  const disputed = new Map(
    cases.filter(({ data }) => data.subject !== subject.id).map(({ data }) => [data.subject, data]),
  );
  const handovers = [...disputed].map(([id, { lot = '' }]) => ({ id, ...chooseHandoverEntries(id, lot, choosing) }));
  const offers = handovers.flatMap((one) => (one.stated?.offered ? [[one.id, one.stated.offered] as const] : []));
  return {
    story: [...story, ...handovers.flatMap((one) => one.story), ...readCaseEvents(choosing.whole, cases)],
    support,
    stated: { ...stated, ...(offers.length > 0 && { offers: Object.fromEntries(offers) }) },
  };
}

/** Selects a case file's entries. Returns undefined if the subject does not exist or the reader may see none of it. */
export const caseFileEntries: Inquiry<CaseFileRequest, Selection | undefined> = {
  name: 'case-file-entries',
  answer(whole, request) {
    const { subject } = request;
    const reader = limitToMemberRights(request, whole);
    const view = reader.member ? 'member' : 'limited';
    const isShown = (event: Recorded): boolean => isShownTo(reader, whole.catalogue, event);
    const taken = new Map<number, Recorded>();
    const cut = new Map<number, Recorded>();
    function includeIfVisible(event: Recorded): boolean {
      if (!isShown(event)) return false;
      const data = whole.catalogue.visibleDataOf(event, reader);
      if (whole.catalogue.internalNamesOf(event, reader).length > 0) {
        cut.set(event.position, { ...event, ...whole.catalogue.encode({ type: event.type, data }) });
        return false;
      }
      if (taken.set(event.position, event).size > MAX_ENTRIES) throw caseFileRejections.TooMuchForOneFile();
      return true;
    }
    const includeSupportingEntries: SelectionContext['support'] = (work, concerns) =>
      void work(filterLog(whole, (one) => concerns(one) && includeIfVisible(one)));

    const chosen = chooseEntriesWithCases(subject, { whole, view, maySee: isShown, support: includeSupportingEntries });
    const story = new Set(chosen.story.filter(includeIfVisible).map(({ position }) => position));
    if (story.size === 0) return undefined;
    for (const event of chosen.support ?? []) includeIfVisible(event);
    const entries = [...taken.values()].toSorted((a, b) => a.position - b.position);
    const stated: StatedFacts = { view, ...chosen.stated, ...(cut.size > 0 && { cut: [...cut.values()] }) };
    return {
      entries,
      story: [...story],
      hidden: new Set(chosen.story.map(({ position }) => position)).size - story.size,
      stated,
      findings: deriveFindings(whole.catalogue, entries, subject, stated),
    };
  },
};

/** A file that takes more reading than this is large. */
const MAX_SMALL_READ = 5_000;

/** Like `caseFileEntries`, but gives up early on a large file, which must wait for its turn. */
export const smallCaseFileEntries: Inquiry<CaseFileRequest, Selection | 'large' | undefined> = {
  name: 'small-case-file-entries',
  answer(whole, request) {
    try {
      return caseFileEntries.answer(limitLog(whole, MAX_SMALL_READ), request);
    } catch (error) {
      if (error instanceof ReadTooMuch) return 'large';
      throw error;
    }
  },
};

/** The ids in the history of the lot, refusal, vote or meeting, in an order that is the same for every reader and every copy. */
export const caseFileRoster: Inquiry<Subject, string[]> = {
  name: 'case-file-roster',
  answer(whole, subject) {
    const log = filterLog(whole, (event) => isShownTo(ANY_MEMBER, whole.catalogue, event));
    const matter = subject.kind === 'case' ? subjectOfCase(log, subject.id) : subject;
    return matter ? listRoster(log, matter) : [];
  },
};
