// The names and statements that a reader may put in a case file: those that the dispute's page, or the minutes, show them.
import { isOurPartyInView } from '#community';
import { caseById, casesView, findPartySpokenFor } from '#history/cases';
import {
  listIdsInMinutes,
  listPeopleHeard,
  type Disclosure,
  type Hearing,
  type OwnClaim,
  type Selection,
  type Subject,
} from '#history/case-files';
import { disputesView, listDisputeWordings, personsConcernedBy, protocolStatusView, sessionsView } from '#governance';
import { defined, msOf } from '#kernel';
import type { Visit } from '#web/visit.ts';

interface Part {
  /** The disputes in which the reader has a part. */
  readonly hearings: readonly Hearing[];
  /** Others whom the dispute's page names, such as the keeper who recorded the handover. */
  readonly others: readonly string[];
  readonly claims?: readonly OwnClaim[];
  /** Statements outside any hearing. */
  readonly objections?: readonly { readonly position: number }[];
  /** The encrypted texts that the reader's pages have. A file of the past can have others, which were taken back. */
  readonly shown: readonly string[];
}

const isHeardIn = ({ viewer }: Visit, hearing: Hearing): boolean =>
  listPeopleHeard(hearing).some((one) => one === viewer.person);

async function findPartInCase(visit: Visit, id: string, { findings }: Selection): Promise<Part | undefined> {
  const tables = await visit.read(casesView);
  const row = caseById(tables, visit.viewer, id);
  const hearing = findings.rulings?.[0]?.hearing;
  if (!row || !hearing) return undefined;
  const side = findPartySpokenFor(visit.viewer, row.parties, isOurPartyInView(visit.people));
  if (side === undefined && !isHeardIn(visit, hearing)) return undefined;
  const shown = Array.from(tables.statement.scan({ case: id }), ({ statement }) => statement);
  return { hearings: [hearing], others: [...row.parties, ...row.acted], shown };
}

async function findPartInVote(visit: Visit, proposal: string, { findings }: Selection): Promise<Part | undefined> {
  const { person, member } = visit.viewer;
  if (person === undefined) return undefined;
  const tables = await visit.read(disputesView);
  const own = [...tables.dispute.scan({ proposal, by: person })];
  if (!member) {
    const lastCorrectedAt = (claim: string): number | undefined => {
      const last = listDisputeWordings(tables, visit, claim).at(-1);
      return last && msOf(last.at);
    };
    const claims = own.map(({ key, heardIn, openedAt, irregularity, remedy, reasons }): OwnClaim => ({
      dispute: heardIn ?? key,
      by: person,
      time: msOf(openedAt),
      ground: irregularity,
      remedy,
      ...defined({ text: visit.open(reasons), correctedAt: lastCorrectedAt(key) }),
    }));
    return claims.length === 0 ? undefined : { hearings: [], others: [person], claims, shown: [] };
  }
  const hearings = (findings.rulings ?? []).flatMap(({ dispute, hearing }) =>
    hearing && (isHeardIn(visit, hearing) || own.some(({ heardIn }) => heardIn === dispute)) ? hearing : [],
  );
  const measure = (await visit.read(protocolStatusView)).proposal.get(proposal)?.measure;
  if (hearings.length === 0) return undefined;
  const shown = [...tables.dispute.scan({ proposal })].flatMap(({ reasons, answers }) => [
    reasons,
    ...answers.map(({ statement }) => statement),
  ]);
  return { hearings, others: measure ? personsConcernedBy(measure) : [], shown };
}

/** Every member reads these names and objections in the minutes, and only a member has the file at all. */
const findPartInMeeting = async (
  visit: Visit,
  session: string,
  { findings: { meeting }, entries }: Selection,
): Promise<Part> => ({
  hearings: [],
  others: [...listIdsInMinutes(meeting), ...entries.map(({ actor }) => actor)],
  objections: meeting?.objections.filter(({ withdrawn }) => !withdrawn) ?? [],
  shown: Array.from((await visit.read(sessionsView)).objection.scan({ session }), ({ statement }) => statement),
});

const FIND_PART = { case: findPartInCase, vote: findPartInVote, meeting: findPartInMeeting };

/** Returns undefined unless the reader has a part in the matter. Erased names and texts cannot be read, and so stay out. */
export async function collectDisclosure(
  visit: Visit,
  { kind, id }: Subject,
  selection: Selection,
): Promise<Disclosure | undefined> {
  if (kind !== 'case' && kind !== 'vote' && kind !== 'meeting') return undefined;
  const part = await FIND_PART[kind](visit, id, selection);
  if (!part) return undefined;
  const { hearings, others, claims, objections = [] } = part;
  const shown = new Set(part.shown);
  const entries = new Map(selection.entries.map(({ position, data }) => [position, data]));
  const statements = [
    ...hearings.flatMap(({ complaints, answers }) => [...complaints, ...answers]),
    ...objections,
  ].flatMap(({ position }) => {
    const { statement, reasons } = entries.get(position) as { statement?: string; reasons?: string };
    const sealed = statement ?? reasons ?? '';
    const text = shown.has(sealed) ? visit.open(sealed) : undefined;
    return text === undefined ? [] : [[position, text] as const];
  });
  const people = [...hearings.flatMap(listPeopleHeard), ...others].flatMap((person) => {
    const name = visit.people.person.get(person) && visit.nameOf(person);
    return name === undefined ? [] : [[person, name] as const];
  });
  return { people: Object.fromEntries(people), statements: Object.fromEntries(statements), ...defined({ claims }) };
}
