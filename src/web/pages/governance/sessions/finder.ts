// Finds meetings by their title, agenda and minutes, and their agreements.
import { seesDecision } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Candidate, Finder, Wanted } from '#web/finder.ts';
import type { Visit } from '#web/visit.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { mayReadAgreement } from '#governance/sessions/minutes/minutes.queries.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { showAgreement } from '#governance/sessions/records/tasks.queries.ts';
import { readRecordTables } from '../council-table/standing.ts';
import { findProposals, mayReadEveryDecision } from '../proposals/finder.ts';
import { describeOrigin, describeState } from './minutes/agreed.tsx';

/** How many meetings to look up for each proposal. Few are on an agenda more often. */
const MEETINGS_PER_PROPOSAL = 5;

function toCandidate({ words, say }: Visit, row: SessionRow, texts: readonly (string | null)[]): Candidate {
  const { key, state, title, place, beginsAt } = row;
  return {
    href: state === 'closed' ? `/sessions/${key}/minutes` : `/sessions/${key}`,
    title,
    texts: [...texts, place],
    at: beginsAt,
    describe: () => [words.search.meeting[state], say.day(beginsAt)],
  };
}

async function findMeetings(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  if (!mayReadEveryDecision(visit)) return [];
  const { session, item, note } = await visit.read(sessionsView);
  const { proposal } = await visit.read(protocolStatusView);
  const notes = note.find(wanted).rows.filter((row) => {
    const itemId = row.key.slice(`${row.session}/`.length);
    return seesDecision(visit.viewer, row.session, proposal.get(itemId)?.key);
  });
  const proposals = item.count() === 0 ? [] : await findProposals(visit, wanted);
  const passages = [
    ...notes.map((row) => ({ id: row.session, text: row.note })),
    ...item.find(wanted).rows.map((row) => ({ id: row.session, text: row.words })),
    ...proposals.flatMap(({ key, title }) =>
      item
        .list({ where: { proposal: key }, order: 'newest', limit: MEETINGS_PER_PROPOSAL })
        .rows.map((row) => ({ id: row.session, text: title })),
    ),
    ...session.find(wanted).rows.map(({ key }) => ({ id: key, text: null })),
  ].filter(({ id }) => seesDecision(visit.viewer, id));
  return [...Map.groupBy(passages, ({ id }) => id)].map(([id, own]) =>
    toCandidate(
      visit,
      session.require(id),
      own.map(({ text }) => text),
    ),
  );
}

async function findAgreements(visit: Visit, wanted: Wanted): Promise<Candidate[]> {
  if (!mayReadEveryDecision(visit)) return [];
  const tables = await readRecordTables(visit);
  const found = tables.sessions.agreement.find(wanted).rows.filter((row) => mayReadAgreement(visit.viewer, row));
  return found.map((row) => ({
    href: `/agreements/${row.key}`,
    title: shortenToExcerpt(row.text, 120),
    texts: [row.text],
    at: row.agreedAt,
    describe() {
      const shown = showAgreement(tables, row, visit.now);
      return [...describeOrigin(visit, tables.sessions, shown), describeState(visit, shown)];
    },
  }));
}

export const finder: Finder = { decisions: findAgreements, meetings: findMeetings };
