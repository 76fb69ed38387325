// The site's sections and their tabs: where each is, and who is offered it.
import { documentariesView } from '#chronicle/documentaries';
import { liveView } from '#chronicle/live';
import { neighboursView } from '#chronicle/neighbours';
import { storiesView } from '#chronicle/stories';
import { communityView, hasCouncil, readCommunity } from '#community';
import { broughtView, holdsView, loansView, materialCustodyView, salesView } from '#custody';
import { callsView } from '#defence/calls-for-help';
import { defenceLogView } from '#defence/defence-log';
import { gatheringsView } from '#defence/gatherings';
import { incidentsView } from '#defence/incidents';
import { disputesView, mandatesView, pollsView, protocolStatusView, sessionsView } from '#governance';
import { casesView } from '#history/cases';
import { maySee, type Role, type Viewer } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import type { Tab } from '#web/pages.ts';

export type ReadView = <T extends Tables>(view: View<T>) => Promise<ReaderOf<T>>;
type HasContent = (read: ReadView) => Promise<boolean>;

export interface TabSpec {
  readonly section: Section;
  readonly path: string;
  /** Other paths whose pages belong to it, by their first part. */
  readonly covers?: readonly string[];
  /** Who may open it. Everybody, by default. */
  readonly isFor?: (viewer: Viewer) => boolean;
  /** If given, the tab waits until one of these finds something. `starts.tsx` leads there before then. */
  readonly content?: readonly HasContent[];
}

const any =
  <T extends Tables>(view: View<T>, table: keyof T, where?: object): HasContent =>
  async (read) =>
    (await read(view))[table].list({ limit: 1, ...(where && { where }) }).rows.length > 0;

const isMember = (viewer: Viewer): boolean => maySee(viewer, ['community']);
const isKnown = (viewer: Viewer): boolean => viewer.linked;
const isMemberOrParty = (viewer: Viewer): boolean => isMember(viewer) || viewer.parties.length > 0;
const readsDecisions = (viewer: Viewer): boolean => maySee(viewer, [{ decision: '' }]);
/** Under private decisions, a former member still reads the proposals whose roll they were on. A buyer reads none. */
const readsSomeDecisions = (viewer: Viewer): boolean =>
  readsDecisions(viewer) || (isKnown(viewer) && viewer.parties.length === 0);
const holds = (role: Role) => (viewer: Viewer) => viewer.roles.includes(role);

const lots = any(materialCustodyView, 'lot');
const protocols = any(protocolStatusView, 'protocol');

const councilDecides: HasContent = async (read) => hasCouncil(readCommunity(await read(communityView))?.rules);

export const SECTIONS = ['today', 'yard', 'decisions', 'materials', 'defence', 'people', 'stories', 'record'] as const;
type Section = (typeof SECTIONS)[number];

export const TABS: Readonly<Record<Tab, TabSpec>> = {
  forYou: { section: 'today', path: '/' },
  dashboard: {
    section: 'today',
    path: '/dashboard',
    covers: ['access-keys', 'carbon-factors', 'tonnage'],
    content: [lots, protocols],
  },

  yard: { section: 'yard', path: '/yard', isFor: holds('keeper') },

  open: {
    section: 'decisions',
    path: '/proposals',
    covers: ['delegations', 'receipts'],
    isFor: readsSomeDecisions,
  },
  decided: {
    section: 'decisions',
    path: '/proposals?show=decided',
    covers: ['agreements'],
    isFor: readsSomeDecisions,
    content: [any(protocolStatusView, 'milestone', { what: 'vote-decided' }), any(sessionsView, 'agreement')],
  },
  rules: {
    section: 'decisions',
    path: '/protocols',
    covers: ['rules', 'adoption', 'resolutions'],
  },
  meetings: { section: 'decisions', path: '/sessions', isFor: readsDecisions, content: [any(sessionsView, 'session')] },
  council: { section: 'decisions', path: '/council', isFor: isMember, content: [councilDecides] },
  polls: { section: 'decisions', path: '/polls', isFor: isMember, content: [any(pollsView, 'poll')] },
  charter: { section: 'decisions', path: '/charter' },

  stock: {
    section: 'materials',
    path: '/lots',
    covers: ['stock', 'materials', 'labels', 'containers', 'open-matters', 'breaches', 'tares', 'ticket-files'],
    isFor: isKnown,
  },
  brought: {
    section: 'materials',
    path: '/brought',
    covers: ['paydays', 'debt-settlements'],
    isFor: isMember,
    content: [any(broughtView, 'bringer')],
  },
  handovers: {
    section: 'materials',
    path: '/transfers',
    covers: ['requests', 'denied-offers', 'refusals'],
    isFor: isKnown,
    content: [lots],
  },
  sales: { section: 'materials', path: '/sales', isFor: isMember, content: [any(salesView, 'month')] },
  loans: { section: 'materials', path: '/loans', isFor: isKnown, content: [any(loansView, 'loan')] },
  places: {
    section: 'materials',
    path: '/places',
    covers: ['counts'],
    isFor: isMember,
    content: [any(materialCustodyView, 'place')],
  },
  facilities: {
    section: 'materials',
    path: '/facilities',
    covers: ['runs', 'yields'],
    isFor: isMember,
    content: [any(communityView, 'party', { kind: 'facility' })],
  },
  books: {
    section: 'materials',
    path: '/ledger',
    covers: ['movements', 'corrections', 'balances', 'reports'],
    isFor: isMember,
    content: [lots],
  },

  overview: { section: 'defence', path: '/defence', covers: ['alarm', 'devices'], isFor: isMemberOrParty },
  incidents: {
    section: 'defence',
    path: '/incidents',
    covers: ['sabotage', 'plans', 'alerts'],
    isFor: isMember,
    content: [any(incidentsView, 'incident'), any(defenceLogView, 'sabotage')],
  },
  attempts: {
    section: 'defence',
    path: '/refused-requests',
    covers: ['reported-attempts', 'thefts'],
    isFor: isMember,
    content: [any(defenceLogView, 'attempt')],
  },
  calls: {
    section: 'defence',
    path: '/calls-for-help',
    covers: ['help', 'pledges'],
    isFor: isMember,
    content: [any(callsView, 'call'), any(mandatesView, 'rally')],
  },
  barriers: {
    section: 'defence',
    path: '/barriers',
    covers: ['emergency-decisions', 'holds', 'gate', 'network'],
    content: [lots, any(mandatesView, 'barrier'), any(mandatesView, 'decision'), any(holdsView, 'hold')],
  },

  members: { section: 'people', path: '/members', covers: ['persons', 'roles', 'relinkings'], isFor: isMember },
  parties: {
    section: 'people',
    path: '/parties',
    isFor: isMember,
    content: [any(communityView, 'party', { kind: 'external' }), any(communityView, 'party', { kind: 'carrier' })],
  },
  invitations: { section: 'people', path: '/invitations', covers: ['register'], isFor: holds('steward') },

  stories: {
    section: 'stories',
    path: '/stories',
    covers: ['live', 'media', 'quote'],
    content: [any(storiesView, 'story'), any(liveView, 'page')],
  },
  gatherings: { section: 'stories', path: '/gatherings', content: [any(gatheringsView, 'gathering')] },
  reports: { section: 'stories', path: '/documentaries', content: [any(documentariesView, 'documentary')] },
  neighbours: { section: 'stories', path: '/neighbours', content: [any(neighboursView, 'neighbour')] },

  history: { section: 'record', path: '/record', covers: ['key'] },
  disputes: {
    section: 'record',
    path: '/cases',
    covers: ['case-files'],
    isFor: isKnown,
    content: [any(casesView, 'case'), any(disputesView, 'dispute')],
  },
  verify: { section: 'record', path: '/verify' },
};

export const TAB_NAMES = Object.keys(TABS) as Tab[];

/** The tab that a page belongs to, going by its path. */
export function tabOfPath(path: string): Tab | undefined {
  const first = path.split(/[/?]/, 2)[1] ?? '';
  return TAB_NAMES.find((tab) => TABS[tab].path === `/${first}` || TABS[tab].covers?.includes(first));
}
