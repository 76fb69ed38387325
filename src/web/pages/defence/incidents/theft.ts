// Loads what the pages for booking a theft offer: the lots, the thefts that are booked already, and the incidents.
import { findActiveHoldOnLot, heapsView, holdsView, listThefts, listTheftsOfLot, loansView, lotsAt } from '#custody';
import { materialCustodyView, searchLots, type CustodyTables, type LotRow, type Theft } from '#custody';
import { possibleChanges } from '#web/pages/custody/heaps/possible-changes.ts';
import type { Commands } from '#http';
import { searchQueryOf } from '#web/kit/find.tsx';
import type { Visit } from '#web/visit.ts';
import { incidentsView, listWholeIncidents, type IncidentRow } from '#defence/incidents';
import { mayLinkThefts } from './losses.tsx';
import { requireIncident } from './subject.ts';

const MAX_LOTS = 20;
const MAX_THEFTS = 10;
const MAX_INCIDENTS = 10;

async function findAskedIncident(visit: Visit) {
  const id = visit.query['incident'];
  return id ? requireIncident(visit, id) : undefined;
}

/** The lots at the incident's place come first. */
function* scanLots(visit: Visit, custody: CustodyTables, incident: IncidentRow | undefined): Generator<LotRow> {
  const search = searchQueryOf(visit) || undefined;
  const place = custody.place.get(incident?.place ?? '');
  if (place && !search) yield* lotsAt(custody, place);
  if (incident?.facility && !search) yield* custody.lot.scan({ custodian: incident.facility });
  // The newest lots may all have been sold, so our own are asked for by name too.
  for (const owner of [visit.community?.community, undefined])
    yield* searchLots(custody, visit.viewer, { owner, search, limit: 5 * MAX_LOTS }).rows;
}

async function listLotsToBook(visit: Visit, custody: CustodyTables, incident: IncidentRow | undefined) {
  const { loan } = await visit.read(loansView);
  const lots = new Map<string, LotRow>();
  for (const lot of scanLots(visit, custody, incident)) {
    if (possibleChanges(visit, lot, { isOnLoan: loan.get(lot.key) !== undefined }).includes('taken'))
      lots.set(lot.key, lot);
    if (lots.size > MAX_LOTS) break;
  }
  return { lots: [...lots.values()].slice(0, MAX_LOTS), hasMore: lots.size > MAX_LOTS };
}

/** Of the newest thefts, each lot's latest that belongs to no incident. */
async function listUnlinkedThefts(visit: Visit): Promise<Theft[]> {
  const heaps = await visit.read(heapsView);
  const { theft: links } = await visit.read(incidentsView);
  const lots = new Set(listThefts(heaps, visit.viewer, { limit: MAX_THEFTS }).rows.map(({ lot }) => lot));
  return [...lots].flatMap(
    (lot) => listTheftsOfLot(heaps, lot).findLast(({ position }) => !links.get(String(position))) ?? [],
  );
}

export async function loadTheftChoices(visit: Visit, commands: Commands) {
  const incident = await findAskedIncident(visit);
  const custody = await visit.read(materialCustodyView);
  const isKeeper = visit.actsAs('keeper');
  const mayLink = incident !== undefined && (await mayLinkThefts(visit, incident.row, commands));
  const booked = mayLink ? await listUnlinkedThefts(visit) : [];
  const isOver = incident !== undefined && incident.row.state !== 'open';
  return {
    visit,
    custody,
    incident,
    booked,
    toBook: isKeeper ? await listLotsToBook(visit, custody, incident?.row) : undefined,
    isOver,
    onlyReports: !isKeeper && booked.length === 0 && !isOver,
    reportPath: `/sabotage/new?stolen${incident && !isOver ? `&incident=${incident.row.key}` : ''}`,
  };
}

export type TheftChoices = Awaited<ReturnType<typeof loadTheftChoices>>;

export async function loadTheftForm(visit: Visit, lot: LotRow) {
  const asked = (await findAskedIncident(visit))?.row;
  const { rows } = listWholeIncidents(await visit.read(incidentsView), visit.viewer, {}, { limit: MAX_INCIDENTS });
  const recent = rows.filter(({ key, state }) => state !== 'false-alarm' && key !== asked?.key);
  const isOpenThere = ({ state, place, facility }: IncidentRow) =>
    state === 'open' && ((place !== null && place === lot.place) || facility === lot.custodian);
  return {
    visit,
    lot,
    custody: await visit.read(materialCustodyView),
    hold: findActiveHoldOnLot(await visit.read(holdsView), lot, visit.now),
    incidents: asked ? [asked, ...recent] : recent,
    chosen: asked ?? recent.find(isOpenThere),
  };
}

export type TheftForm = Awaited<ReturnType<typeof loadTheftForm>>;
