// What a reader can start. A tab waits for its content, so these links are the way to the first of each kind.
import { mayWrite } from '#chronicle/media';
import { mayChooseNeighbours } from '#chronicle/neighbours';
import { ALARM_PLAN_ROLES } from '#defence/incidents';
import { sessionKindsCallableBy } from '#governance';
import type { Tab } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { TAB_NAMES, TABS } from './sections.ts';

type Start = readonly [tab: Tab, href: string, label: string, isOffered: boolean];

export function renderStarts(visit: Visit, isWanted: (tab: Tab) => boolean = () => true) {
  const { viewer, community, words } = visit;
  if (visit.isPast || !community?.inForceSince) return [];
  const calls = sessionKindsCallableBy(viewer, community.rules).length > 0;
  const writes = mayWrite(visit);
  const starts: readonly Start[] = [
    ['meetings', '/sessions/new', words.sessions.call, calls],
    ['meetings', '/sessions/past', words.minutes.enter.title, calls && viewer.roles.includes('steward')],
    ['polls', '/polls/new', words.polls.ask, viewer.member],
    ['gatherings', '/gatherings/new', words.gatherings.plan.title, viewer.member],
    ['stories', '/stories/new', words.stories.editing.new, writes],
    ['reports', '/documentaries/new', words.documentaries.publish.title, writes],
    ['places', '/places', words.custody.heaps.places.add, visit.actsAs('keeper')],
    ['facilities', '/parties/new-facility', words.custody.runs.facilities.add, visit.actsAs('steward')],
    ['parties', '/parties/new', words.parties.add, visit.actsAs('steward', 'keeper')],
    ['neighbours', '/neighbours', words.neighbours.add.title, mayChooseNeighbours(viewer)],
    ['incidents', '/incidents/plans', words.incidents.plans.title, visit.actsAs(...ALARM_PLAN_ROLES)],
  ];
  return starts.flatMap(([tab, href, label, isOffered]) =>
    isOffered && isWanted(tab) ? <a href={href}>{label}</a> : [],
  );
}

/** A section's first page offers the starts of the section's other tabs. */
export function renderStartsOfSection(visit: Visit, current: Tab | undefined) {
  const [first, ...others] = TAB_NAMES.filter((tab) => current && TABS[tab].section === TABS[current].section);
  const isFirstPage = first !== undefined && first === current && TABS[first].path === visit.path;
  return isFirstPage ? renderStarts(visit, (tab) => others.includes(tab)) : [];
}
