// The founders' checklist: a new community's next steps, worked out from what it has done so far.
import { findEmergencyNumber, incidentsView } from '#defence/incidents';
import type { GovernanceTables } from '#governance';
import { after } from '#kernel';
import type { MyPageTables } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';

export interface NextStep {
  readonly step: 'rule' | 'keeper' | 'load' | 'handover' | 'invite' | 'emergency' | 'meeting';
  readonly isDone: boolean;
  readonly href: string;
  /** Who has to do it, if the reader cannot. */
  readonly needs?: 'keeper' | 'steward';
  /** Whether a proposal for it is on its way. */
  readonly isUnderWay?: true;
}

/** After this long, a community knows its way around, whatever it has left out. */
const NEW_FOR = { days: 60 };
/** To find out whether there is any row: a count would read them all. */
const ONE = { order: 'newest', limit: 1 } as const;
const UNDECIDED = ['draft', 'submitted', 'deliberation', 'frozen', 'voting', 'canvass', 'contestable', 'timelocked'];

function ruleStep({ protocol, proposal }: GovernanceTables): NextStep {
  const isDone = protocol.count() > 0;
  const rows = isDone ? [] : proposal.list({ order: 'newest', limit: 20 }).rows;
  const proposed = rows.find(({ measure, state }) => measure.kind === 'adopt-protocol' && UNDECIDED.includes(state));
  return proposed
    ? { step: 'rule', isDone, href: `/proposals/${proposed.key}`, isUnderWay: true }
    : { step: 'rule', isDone, href: '/proposals/new?rule=untouchable' };
}

/** Only for founders. Empty once everything is done, or the community is no longer new. */
export async function nextSteps(visit: Visit, { governance, custody, sessions }: MyPageTables): Promise<NextStep[]> {
  const { community, people, viewer, now } = visit;
  if (!community?.inForceSince || after(community.inForceSince, NEW_FOR) < now) return [];
  if (!community.founders.includes(viewer.person ?? '')) return [];
  const by = (role: 'keeper' | 'steward') => (viewer.roles.includes(role) ? {} : { needs: role });
  const hasKeeper = people.role.count({ role: 'keeper' }) > 0;
  const hasHandover = custody.transfer.list(ONE).rows.length > 0;
  const hasLoad = hasHandover || custody.lot.list(ONE).rows.length > 0;
  const handover: NextStep = { step: 'handover', isDone: hasHandover, href: '/lots', ...by('keeper') };
  const steps: NextStep[] = [
    ruleStep(governance),
    ...(hasKeeper ? [] : [{ step: 'keeper', isDone: false, href: '/proposals/new?kind=grant-role' } as const]),
    { step: 'load', isDone: hasLoad, href: '/lots/new', ...by('keeper') },
    ...(hasLoad ? [handover] : []),
    {
      step: 'invite',
      isDone: people.member.count({ status: 'member' }) > community.founders.length,
      href: '/invitations',
      ...by('steward'),
    },
    {
      step: 'emergency',
      isDone: findEmergencyNumber(await visit.read(incidentsView)) !== null,
      href: '/incidents/emergency-number',
      ...by('steward'),
    },
    { step: 'meeting', isDone: sessions.session.list(ONE).rows.length > 0, href: '/sessions/new', ...by('steward') },
  ];
  return steps.every(({ isDone }) => isDone) ? [] : steps;
}
